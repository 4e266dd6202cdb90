# Part of fetch: etcd, kubectl and the control plane. Ready binaries come first, because compiling takes many minutes.
# shellcheck shell=bash disable=SC2154 # fetch's variables

kubernetes() {
  local home missing
  why=
  if [[ -n ${KUBEBUILDER_ASSETS:-} ]]; then
    home=$(absolute "$KUBEBUILDER_ASSETS")
    # shellcheck disable=SC2086 # the set is a list of words
    missing=$(lacking "$home" $KUBERNETES_SET)
    if [[ -n $missing ]]; then
      say "kubernetes: KUBEBUILDER_ASSETS=$KUBEBUILDER_ASSETS lacks $missing: add them, or unset KUBEBUILDER_ASSETS to get them all"
      return 1
    fi
    say "kubernetes: from KUBEBUILDER_ASSETS, $home"
    echo "kubernetes=$home"
    return 0
  fi
  open_cache || return 1
  # shellcheck disable=SC2086 # the set is a list of words
  if ! find_release kubernetes $KUBERNETES_SET && ! fill_kubernetes; then
    say "kubernetes: unavailable: $why. $(kubernetes_advice), or set KUBEBUILDER_ASSETS to a folder with ${KUBERNETES_SET// /, }"
    return 1
  fi
  echo "kubernetes=$home"
}

kubernetes_advice() {
  if [[ -n ${KSERF_BINARIES_FROM:-} ]]; then
    advice
  elif [[ $why == *"cannot be downloaded"* ]]; then
    echo "Check the network connection and https_proxy"
  else
    echo "Install micromamba or Go 1.$GO_AT_LEAST or newer"
  fi
}

# find_release THING PROGRAM...: sets the caller's $home to the cached directory that has these programs, of the newer version if there are two.
find_release() {
  local thing=$1 version
  shift
  for version in "$KUBERNETES" "$CONDA_KUBERNETES"; do
    home=$cache/$thing-$version-$platform
    if [[ -z $(lacking "$home" "$@") ]]; then
      say "$thing $version: from cache $home"
      return 0
    fi
  done
  return 1
}

# fill_kubernetes: sets the caller's $home. Checks the cache again after it has the lock, as another run may have filled it.
fill_kubernetes() {
  local version=$KUBERNETES began=$SECONDS
  begin kubernetes || return 1
  # shellcheck disable=SC2086 # the set is a list of words
  find_release kubernetes $KUBERNETES_SET && return 0
  if source_allowed download && download_kubernetes && kubernetes_runs "$KUBERNETES" "$ETCD"; then
    :
  elif source_allowed conda && conda_kubernetes && kubernetes_runs "$CONDA_KUBERNETES" "$CONDA_ETCD"; then
    version=$CONDA_KUBERNETES
  else
    source_allowed go && has_go && build_kubernetes && kubernetes_runs "$KUBERNETES" "$ETCD" || return 1
  fi
  home=$cache/kubernetes-$version-$platform
  keep "$home" || return 1
  say "kubernetes $version: ready after $(format_seconds $((SECONDS - began)))"
}

conda_kubernetes() {
  from_conda_forge "kubernetes $CONDA_KUBERNETES" "$KUBERNETES_SET" \
    "kubernetes-server=${CONDA_KUBERNETES#v}" "kubernetes-client=${CONDA_KUBERNETES#v}" "etcd=${CONDA_ETCD#v}"
}

# from_conda_forge WHAT PROGRAMS PACKAGE...: copies the programs from a temporary environment to $work/out.
from_conda_forge() {
  local what=$1 programs=$2 conda name
  shift 2
  if ! conda=$(type -P micromamba || type -P mamba || type -P conda); then
    why=$(add_reason "micromamba, mamba and conda are not installed")
    return 1
  fi
  say "$what: getting conda-forge's packages with ${conda##*/}"
  # The settings keep the packages in $work, and limit the wait for a channel that cannot be reached.
  if ! attempt "$what" env CONDA_PKGS_DIRS="$work/packages" {CONDA,MAMBA}_REGISTER_ENVS=false \
    {CONDA,MAMBA}_REMOTE_CONNECT_TIMEOUT_SECS=5 {CONDA,MAMBA}_REMOTE_MAX_RETRIES=1 \
    "$conda" create --yes --quiet --prefix "$work/environment" --override-channels --channel conda-forge "$@"; then
    why=$(add_reason "${conda##*/} cannot get $* from conda-forge")
    return 1
  fi
  for name in $programs; do
    cp "$work/environment/bin/$name" "$work/out/" || { why=$(add_reason "conda-forge's packages contain no $name") && return 1; }
  done
}

build_kubernetes() {
  local name packages=''
  say "kubernetes $KUBERNETES: building with Go: first etcd $ETCD (about half a minute) …"
  go_build "etcd $ETCD" etcd '' "$work/out/etcd" go.etcd.io/etcd/server/v3 || return 1
  for name in $BUILT_FROM_KUBERNETES; do
    packages="$packages k8s.io/kubernetes/cmd/$name"
  done
  say "kubernetes $KUBERNETES: … now ${BUILT_FROM_KUBERNETES// /, } (5 to 10 minutes on 2 cores, the first time)"
  # shellcheck disable=SC2086 # packages is a list of words
  go_build "kubernetes $KUBERNETES" kubernetes "$(kubernetes_stamp)" "$work/out/" $packages
}

# Clients parse the version that the server reports, and fail on an unstamped one.
kubernetes_stamp() {
  local stamp=k8s.io/component-base/version version=${KUBERNETES#v} minor
  minor=${version#*.}
  printf '%s ' "-X $stamp.gitVersion=$KUBERNETES" "-X $stamp.gitMajor=${version%%.*}" "-X $stamp.gitMinor=${minor%%.*}" \
    "-X $stamp.gitTreeState=clean" "-X k8s.io/client-go/pkg/version.gitVersion=$KUBERNETES"
}

can_download_kubernetes() {
  if [[ $platform != linux-* ]]; then
    why=$(add_reason "Kubernetes publishes its server programs for Linux only")
    return 1
  fi
  if ! command -v curl >/dev/null; then
    why=$(add_reason "curl is not installed, so nothing can be downloaded")
    return 1
  fi
}

download_kubernetes() {
  local name sum archive=etcd-$ETCD-$platform
  can_download_kubernetes || return 1
  say "kubernetes $KUBERNETES: downloading the official binaries (about 350 MB)"
  for name in $BUILT_FROM_KUBERNETES; do
    download_from_kubernetes "$name" || return 1
  done
  local release=https://github.com/etcd-io/etcd/releases/download/$ETCD line
  download etcd "$release/SHA256SUMS" "$work/sums" && download etcd "$release/$archive.tar.gz" "$work/$archive.tar.gz" || return 1
  sum=
  while IFS= read -r line; do
    [[ $line != *" $archive.tar.gz" ]] || sum=${line%% *}
  done <"$work/sums"
  verify_sum "$work/$archive.tar.gz" "$sum" || return 1
  if ! tar -xzf "$work/$archive.tar.gz" -C "$work" "$archive/etcd" || ! mv "$work/$archive/etcd" "$work/out/etcd"; then
    why=$(add_reason "$archive.tar.gz contains no etcd")
    return 1
  fi
}

# download_from_kubernetes NAME: a program of the release.
download_from_kubernetes() {
  local name=$1 sum url
  url=https://dl.k8s.io/release/$KUBERNETES/bin/${platform/-//}/$name
  download "$name" "$url.sha256" "$work/sum" && download "$name" "$url" "$work/out/$name" || return 1
  read -r sum _ <"$work/sum" || true
  verify_sum "$work/out/$name" "$sum" && chmod +x "$work/out/$name"
}

# kubernetes_runs VERSION ETCD_VERSION
kubernetes_runs() {
  local version=$1 etcd=$2 name
  runs "$work/out/etcd" "${etcd#v}" --version || return 1
  for name in $BUILT_FROM_KUBERNETES; do
    if [[ $name == kubectl ]]; then
      runs "$work/out/$name" "$version" version --client || return 1
    else
      runs "$work/out/$name" "$version" --version || return 1
    fi
  done
}
