# Part of fetch: servers that reload their configuration, as layers of container images.
# shellcheck shell=bash disable=SC2154 # the variables are defined in fetch

servers() {
  local entry
  open_cache || return 1
  entry=$cache/servers-$(maven_version spring-boot)-$(maven_version spring-cloud)-$platform
  entry=$entry-$(cache_key servers.sh spring-boot/{pom.xml,Application.java})
  cached servers "$entry" . build_servers || unavailable servers "Run this on Debian" || return 1
  echo "servers=$entry"
}

maven_version() { sed -n "s|.*<$1.version>\(.*\)</.*|\1|p" "$here/../../pom.xml"; }

build_servers() {
  local root=$work/out/root name
  unpack_with_dependencies --reinstall nginx haproxy prometheus prometheus-alertmanager &&
    add_program nginx "$root/usr/sbin/nginx" nginx &&
    add_program haproxy "$root/usr/sbin/haproxy" haproxy &&
    add_program prometheus "$root/usr/bin/prometheus" prometheus &&
    add_program alertmanager "$root/usr/bin/prometheus-alertmanager" alertmanager &&
    (cd "$root" && cp -R --parents usr/share/prometheus/alertmanager "$work/alertmanager") &&
    mkdir -p "$work/nginx"/{etc,run,var/lib/nginx} &&
    echo 'nobody:x:65534:65534::/:' >"$work/nginx/etc/passwd" && echo 'nogroup:x:65534:' >"$work/nginx/etc/group" &&
    build_spring_boot || return 1
  # Tests read the files of a pod with cat.
  for name in nginx haproxy prometheus alertmanager spring; do
    add_program "$name" /bin/cat cat && tar -C "$work/$name" -I 'gzip -1' -cf "$work/out/$name.tar.gz" . || return 1
  done
  rm -rf "$root"
}

# add_program LAYER FILE NAME
add_program() { install -D "$2" "$work/$1/bin/$3" && add_libraries "$1" "$2"; }

# add_libraries LAYER FILE...: a library comes from the unpacked packages, or else from this machine.
add_libraries() {
  local root=$work/out/root directory library
  directory=lib/$(uname -m)-linux-gnu
  for library in $(LD_LIBRARY_PATH=$root/usr/$directory:$root/$directory ldd "${@:2}" | grep -o '/[^ ]* ' | sort -u); do
    [[ $library == "$work/$1"/* ]] || install -D "$library" "$work/$1${library#"$root"}" || return 1
  done
}

build_spring_boot() {
  local layer=$work/spring jdk
  jdk=$("$here/../../agent/bin/java-home" --jdk) || because "there is no JDK" || return 1
  say "servers: building the Spring Boot application"
  {
    attempt Maven "$here/../../mvnw" -B -q -f "$here/spring-boot/pom.xml" -DoutputDirectory="$layer/application" \
      -Dspring-boot.version="$(maven_version spring-boot)" -Dspring-cloud.version="$(maven_version spring-cloud)" \
      "org.apache.maven.plugins:maven-dependency-plugin:$(maven_version dependency-plugin):copy-dependencies" &&
      attempt javac "$jdk/bin/javac" -cp "$layer/application/*" -d "$layer/application" "$here/spring-boot/Application.java" &&
      attempt jlink "$jdk/bin/jlink" --output "$layer/java" \
        --add-modules java.desktop,java.instrument,java.naming,java.security.jgss,java.sql,jdk.management,jdk.unsupported
  } || because "the Spring Boot application cannot be built ($(last_line))" || return 1
  mkdir -m 1777 "$layer/tmp" && add_libraries spring "$layer/java/bin/java" "$layer/java/lib/server/libjvm.so"
}
