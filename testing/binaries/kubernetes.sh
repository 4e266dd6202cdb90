# Part of fetch: the control plane and the node programs, from the official downloads or conda-forge.
# shellcheck shell=bash disable=SC2154 # the variables are defined in fetch

readonly CONTROL_PLANE=(etcd kube-apiserver kubectl kube-controller-manager kube-scheduler)

kubernetes() {
  local home missing
  if [[ -n ${KUBEBUILDER_ASSETS:-} ]]; then
    home=$(absolute "$KUBEBUILDER_ASSETS")
    missing=$(lacking "$home" "${CONTROL_PLANE[@]}")
    if [[ -n $missing ]]; then
      because "KUBEBUILDER_ASSETS=$KUBEBUILDER_ASSETS lacks $missing" || unavailable kubernetes "Add them, or unset KUBEBUILDER_ASSETS"
      return 1
    fi
    [[ -z ${KSERF_KUBERNETES:-} ]] || runs "$home/kube-apiserver" "v$KSERF_KUBERNETES." --version ||
      unavailable kubernetes "Unset KUBEBUILDER_ASSETS or KSERF_KUBERNETES" || return 1
  else
    open_cache || return 1
    cached_release kubernetes get_control_plane "${CONTROL_PLANE[@]}" ||
      unavailable kubernetes "Check the network connection and https_proxy, or set KUBEBUILDER_ASSETS to a directory with ${CONTROL_PLANE[*]}" || return 1
  fi
  echo "kubernetes=$home"
}

kubelet() {
  local home
  open_cache || return 1
  cached_release kubelet get_node_programs kubelet kube-proxy containerd runc ||
    unavailable kubelet "It needs Linux with apt-get and libseccomp2, and either dl.k8s.io or micromamba" || return 1
  echo "kubelet=$home"
}

# lacking DIR NAME...: prints the names that are not programs in DIR, separated by commas.
lacking() {
  local directory=$1 name missing=
  shift
  for name in "$@"; do
    is_program "$directory/$name" || missing=${missing:+$missing, }$name
  done
  printf '%s\n' "$missing"
}

# cached_release NAME COMMAND PROGRAM...: sets the caller's $home to a cache entry with these programs.
# If there is none, COMMAND must fill $work/out and set $version.
cached_release() {
  local name=$1 command=$2 version started_at=$SECONDS
  shift 2
  find_release "$name" "$@" && return 0
  begin "$name" || return 1
  # Another run may have filled the cache while this run waited for the lock.
  find_release "$name" "$@" && return 0
  "$command" || return 1
  home=$cache/$name-$version-$platform
  keep "$home" && say "$name $version: ready after $((SECONDS - started_at)) s"
}

# find_release NAME PROGRAM...: sets the caller's $home to the newest cache entry that has these programs.
find_release() {
  local thing=$1 version
  shift
  for version in "$KUBERNETES" "$CONDA_KUBERNETES"; do
    home=$cache/$thing-$version-$platform
    [[ -n $(lacking "$home" "$@") ]] || return 0
    [[ -z ${KSERF_KUBERNETES:-} ]] || break # an older version must not replace the requested version
  done
  return 1
}

get_control_plane() {
  get_programs "kubernetes-server=${CONDA_KUBERNETES#v} kubernetes-client=${CONDA_KUBERNETES#v} etcd=${CONDA_ETCD#v}" "${CONTROL_PLANE[@]}"
}

get_node_programs() { unpack_containerd && get_programs "kubernetes-node=${CONDA_KUBERNETES#v}" kubelet kube-proxy; }

# get_programs CONDA_PACKAGES PROGRAM...: tries each source, and sets the caller's $version.
# The control plane and the nodes try the same order, because a kubelet must not be newer than its API server.
get_programs() {
  local packages=$1
  shift
  version=$KUBERNETES
  download_programs "$@" && programs_run "$ETCD" "$@" && return 0
  version=$CONDA_KUBERNETES
  from_conda_forge "$packages" "$@" && programs_run "$CONDA_ETCD" "$@"
}

# programs_run ETCD_VERSION PROGRAM...
programs_run() {
  local name
  for name in "${@:2}"; do
    case $name in
      etcd) runs "$work/out/etcd" "${1#v}" --version ;;
      kubectl) runs "$work/out/kubectl" "$version" version --client ;;
      *) runs "$work/out/$name" "$version" --version ;;
    esac || return 1
  done
}

download_programs() {
  local name url
  [[ $platform == linux-* ]] || because "Kubernetes publishes its server programs for Linux only" || return 1
  command -v curl >/dev/null || because "curl is not installed, so nothing can be downloaded" || return 1
  say "kubernetes $KUBERNETES: downloading the official binaries: $*"
  for name in "$@"; do
    if [[ $name == etcd ]]; then
      download_etcd
    else
      url=https://dl.k8s.io/release/$KUBERNETES/bin/${platform/-//}/$name
      download_verified "$url" "$url.sha256" "$work/out/$name" && chmod +x "$work/out/$name"
    fi || return 1
  done
}

download_etcd() {
  local archive=etcd-$ETCD-$platform release=https://github.com/etcd-io/etcd/releases/download/$ETCD
  download_verified "$release/$archive.tar.gz" "$release/SHA256SUMS" "$work/$archive.tar.gz" || return 1
  { tar -xzf "$work/$archive.tar.gz" -C "$work" "$archive/etcd" && mv "$work/$archive/etcd" "$work/out/etcd"; } ||
    because "$archive.tar.gz contains no etcd"
}

# download_verified URL SUMS_URL FILE: SUMS_URL holds either a single SHA-256 sum, or lines of a sum and a file name.
download_verified() {
  local file=${3##*/} sum name published='' found
  download "$2" "$work/sums" && download "$1" "$3" || return 1
  while read -r sum name || [[ -n $sum ]]; do
    if [[ -n $sum && ${name:-$file} == "$file" ]]; then published=$sum; fi
  done <"$work/sums"
  found=$(sha256 <"$3") || return 1
  [[ $found == "$published" ]] || because "$file has the SHA-256 sum $found, but the published one is ${published:-missing}"
}

# download URL FILE
download() {
  attempt "${1##*/}" curl -fsSL --retry 2 --retry-max-time 5 --connect-timeout 5 --speed-limit 1000 --speed-time 30 -o "$2" "$1" ||
    because "$1 cannot be downloaded ($(last_line))"
}

# from_conda_forge PACKAGES PROGRAM...: installs the packages into a temporary environment, and copies the programs to $work/out.
from_conda_forge() {
  local packages=$1 conda name
  shift
  [[ -z ${KSERF_KUBERNETES:-} ]] || because "conda-forge's packages are older than $KUBERNETES" || return 1
  conda=$(type -P micromamba || type -P mamba || type -P conda) || because "micromamba, mamba and conda are not installed" || return 1
  say "kubernetes $CONDA_KUBERNETES: getting conda-forge's packages with ${conda##*/}"
  # These settings keep the packages in $work, and limit the wait for an unreachable channel.
  # shellcheck disable=SC2086 # $packages is a list of words
  attempt conda-forge env CONDA_PKGS_DIRS="$work/packages" {CONDA,MAMBA}_REGISTER_ENVS=false \
    {CONDA,MAMBA}_REMOTE_CONNECT_TIMEOUT_SECS=5 {CONDA,MAMBA}_REMOTE_MAX_RETRIES=1 \
    "$conda" create --yes --quiet --prefix "$work/environment" --override-channels --channel conda-forge $packages ||
    because "${conda##*/} cannot get $packages from conda-forge" || return 1
  for name in "$@"; do
    cp "$work/environment/bin/$name" "$work/out/" || because "conda-forge's packages contain no $name" || return 1
  done
}
