# Part of fetch: the programs of a node, for clusters in tests: kubelet, kube-proxy, containerd, runc, network plugins and CoreDNS.
# shellcheck shell=bash disable=SC2154 # fetch's variables

readonly NODE_PACKAGES="containerd runc containernetworking-plugins"
readonly FROM_NODE_PACKAGES="bin/containerd bin/containerd-shim-runc-v2 bin/ctr sbin/runc"
readonly BUILT_FOR_NODES="kubelet kube-proxy"
readonly COREDNS=1.14.3 # also in coredns/go.mod

kubelet() {
  local home
  why=
  open_cache || return 1
  home=$cache/kubelet-$KUBERNETES-$platform
  if ! kubelet_in_cache "$home" && ! fill_kubelet "$home"; then
    say "kubelet $KUBERNETES: unavailable: $why. It needs Linux with apt-get, the package libseccomp2, and Go 1.$GO_AT_LEAST or newer"
    return 1
  fi
  echo "kubelet=$home"
}

kubelet_in_cache() {
  [[ -z $(lacking "$1" kubelet kube-proxy containerd runc) ]] || return 1
  say "kubelet $KUBERNETES: from cache $1"
}

fill_kubelet() {
  local home=$1 began=$SECONDS name
  if [[ $platform != linux-* ]] || ! command -v apt-get >/dev/null || ! command -v dpkg-deb >/dev/null; then
    why=$(add_reason "there is no apt-get here for Debian's containerd")
    return 1
  fi
  begin kubelet || return 1
  kubelet_in_cache "$home" && return 0
  get_containerd || return 1
  for name in $BUILT_FOR_NODES; do
    get_node_program "$name" || return 1
  done
  keep "$home" || return 1
  say "kubelet $KUBERNETES: ready after $(format_seconds $((SECONDS - began)))"
}

get_containerd() {
  local file
  say "kubelet $KUBERNETES: downloading Debian's containerd, runc and network plugins (40 MB) …"
  # shellcheck disable=SC2086 # the packages are a list of words
  unpack_packages containerd $NODE_PACKAGES || return 1
  for file in $FROM_NODE_PACKAGES lib/cni; do
    mv "$work/out/root/usr/$file" "$work/out/" || { why=$(add_reason "Debian's packages contain no /usr/$file") && return 1; }
  done
  rm -rf "$work/out/root"
  runs "$work/out/containerd" containerd --version && runs "$work/out/runc" runc --version
}

get_node_program() {
  local name=$1
  if source_allowed go && has_go; then
    say "kubelet $KUBERNETES: … now building $name with Go (up to 2 minutes on 2 cores, if Kubernetes was built before)"
    go_build "$name $KUBERNETES" kubernetes "$(kubernetes_stamp)" "$work/out/" "k8s.io/kubernetes/cmd/$name" &&
      runs "$work/out/$name" "$KUBERNETES" --version && return 0
  fi
  source_allowed download && download_from_kubernetes "$name" && runs "$work/out/$name" "$KUBERNETES" --version
}

coredns() {
  local home
  why=
  open_cache || return 1
  home=$cache/coredns-$platform-$(cat "$here/coredns/go.mod" "$here/coredns/main.go" | short_sum)
  if ! is_program "$home/coredns" && ! fill_coredns "$home"; then
    say "coredns $COREDNS: unavailable: $why. $(advice)"
    return 1
  fi
  say "coredns $COREDNS: from cache $home"
  echo "coredns=$home/coredns"
}

fill_coredns() {
  local home=$1
  source_allowed go && has_go && begin coredns || return 1
  is_program "$home/coredns" && return 0
  say "coredns $COREDNS: building with Go (about 2 minutes on 2 cores)"
  go_build "coredns $COREDNS" coredns '' "$work/out/coredns" . && runs "$work/out/coredns" "CoreDNS-$COREDNS" -version && keep "$home"
}
