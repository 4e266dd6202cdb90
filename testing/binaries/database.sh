# Part of fetch: CloudNativePG's operator and Debian's PostgreSQL, as layers of container images.
# shellcheck shell=bash disable=SC2154 # the variables are defined in fetch

cloudnative_pg() {
  local entry
  open_cache || return 1
  entry=$cache/cloudnative-pg-$CLOUDNATIVE_PG-$platform-$(cache_key database.sh)
  cached cloudnative-pg "$entry" . build_cloudnative_pg ||
    unavailable "cloudnative-pg $CLOUDNATIVE_PG" "Run this on Debian, with Go 1.$GO_AT_LEAST or newer" || return 1
  echo "cloudnative-pg=$entry"
}

build_cloudnative_pg() { build_database_operator && unpack_database; }

# The operator expects its program at a path that names the architecture. Its Go module also holds the manifest of the release.
build_database_operator() {
  local module=github.com/cloudnative-pg/cloudnative-pg root=$work/operator
  has_go || return 1
  say "cloudnative-pg $CLOUDNATIVE_PG: building with Go"
  attempt cloudnative-pg env GOBIN="$root/operator" GOTOOLCHAIN=local CGO_ENABLED=0 \
    go install -trimpath -ldflags '-s -w' "$module/cmd/manager@v$CLOUDNATIVE_PG" ||
    because "go build of cloudnative-pg failed ($(last_line))" || return 1
  mv "$root/operator/manager" "$root/operator/manager_${platform#*-}" && ln -s "operator/manager_${platform#*-}" "$root/manager" &&
    tar -C "$root" -czf "$work/out/operator.tar.gz" . &&
    cat "$(go env GOMODCACHE)/$module@v$CLOUDNATIVE_PG/releases/cnpg-$CLOUDNATIVE_PG.yaml" >"$work/out/manifest.yaml"
}

# CloudNativePG runs PostgreSQL as user 26. The JIT compiler is left out, because it would double the size.
unpack_database() {
  local root=$work/out/root
  unpack_system postgresql && echo 'postgres:x:26:26::/var/lib/postgresql:/bin/sh' >"$root/etc/passwd" &&
    ls "$root/usr/lib/postgresql" >"$work/out/postgres-version" &&
    tar -C "$root" -czf "$work/out/postgres.tar.gz" --exclude '*llvm*' --exclude '*LLVM*' --exclude 'libz3*' --exclude bitcode \
      --exclude doc --exclude man --exclude ./usr/share/locale . && rm -rf "$root"
}
