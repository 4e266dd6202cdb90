# Part of test: fake tools, so that fetch finds only what a test provides, and assertions.
# shellcheck shell=bash disable=SC2016,SC2034,SC2154 # the fake tools expand their variables when they run; test shares the others

passed=0
failed=0

readonly SMALL_COMMANDS="bash sh env cat chmod cp dirname flock mkdir mktemp mv rm sha256sum shasum sleep tail tar gzip touch"

# world: creates an empty cache, and a PATH with basic commands and a fake uname, but without go, curl, apt-get and serf.
world() {
  local name file
  rm -rf "$scratch/world"
  bin=$scratch/world/bin
  cache=$scratch/world/cache/kserf
  log=$scratch/world/log
  mkdir -p "$bin" "$scratch/world/site"
  : >"$log"
  for name in $SMALL_COMMANDS; do
    file=$(type -P "$name") || continue
    ln -s "$file" "$bin/$name"
  done
  tool uname 'case $1 in -s) echo Linux ;; *) echo x86_64 ;; esac'
}

# tool NAME BODY: creates a fake command.
tool() {
  printf '#!/usr/bin/env bash\n%s\n' "$2" >"$bin/$1"
  chmod +x "$bin/$1"
}

# binary FILE: creates a fake binary that prints every expected version.
readonly STAND_IN='#!/usr/bin/env bash
echo "v1.35.4 3.6.16 v1.34.3 3.4.16 v1.37.3 3.7.0 CoreDNS-1.14.3 Agent Protocol"'
binary() {
  mkdir -p "${1%/*}"
  printf '%s\n' "$STAND_IN" >"$1"
  chmod +x "$1"
}

# go_tool [VERSION]: a fake go that logs its arguments and "builds" fake binaries. If $scratch/world/hold
# exists, it blocks until $scratch/world/release exists.
go_tool() {
  tool go '
if [[ $1 == env ]]; then echo '"${1:-go1.26.8}"'; exit; fi
echo "go ${PWD##*/} $GOFLAGS $GOTOOLCHAIN $CGO_ENABLED $*" >>"'"$log"'"
out= packages=()
while (($#)); do
  case $1 in
    -o) out=$2; shift ;;
    -ldflags) shift ;;
    -* | build) ;;
    *) packages+=("$1") ;;
  esac
  shift
done
for package in "${packages[@]}"; do
  file=$out
  [[ $out != */ ]] || file=$out${package##*/}
  cp "'"$scratch/stand-in"'" "$file"
  chmod +x "$file"
  if [[ -e "'"$scratch/world/hold"'" ]]; then
    echo $$ >"'"$scratch/world/building"'"
    while [[ ! -e "'"$scratch/world/release"'" && -e "'"$scratch/world/building"'" ]]; do sleep 0.05; done
  fi
done'
}

# curl_tool: a fake curl that serves files from $scratch/world/site, and otherwise fails to resolve the host.
curl_tool() {
  tool curl '
while (($#)); do
  case $1 in -o) out=$2; shift ;; https://*) url=$1 ;; esac
  shift
done
echo "curl $url" >>"'"$log"'"
file="'"$scratch/world/site"'"/${url##*/}
[[ -f $file ]] && exec cp "$file" "$out"
echo "curl: (6) Could not resolve host" >&2
exit 6'
}

# conda_tool NAME: a fake conda that logs its arguments and "installs" fake binaries.
conda_tool() {
  tool "$1" '
echo "conda $*" >>"'"$log"'"
while [[ $1 != --prefix ]]; do shift; done
mkdir -p "$2/bin"
for name in etcd kube-apiserver kubectl kube-controller-manager kube-scheduler kubelet kube-proxy; do
  cp "'"$scratch/stand-in"'" "$2/bin/$name"
  chmod +x "$2/bin/$name"
done'
}

# site: creates the files that the official download sites offer.
site() {
  local site=$scratch/world/site name sum etcd=etcd-v3.6.16-linux-amd64
  for name in kube-apiserver kubectl kube-controller-manager kube-scheduler; do
    binary "$site/$name"
    sha256 "$site/$name" >"$site/$name.sha256"
  done
  binary "$scratch/world/$etcd/etcd"
  tar -czf "$site/$etcd.tar.gz" -C "$scratch/world" "$etcd"
  sum=$(sha256 "$site/$etcd.tar.gz")
  printf '%s  %s\n' 0000 other.tar.gz "$sum" "$etcd.tar.gz" >"$site/SHA256SUMS"
}

sha256() {
  local sum
  sum=$({ sha256sum || shasum -a 256; } <"$1" 2>/dev/null)
  echo "${sum%% *}"
}

# debian_tools VERSION: a fake apt-get and dpkg-deb that provide the package serf.
debian_tools() {
  tool apt-get '
echo "apt-get ${*: -2}" >>"'"$log"'"
[[ $* != *download* ]] || touch serf_1_amd64.deb'
  tool dpkg-deb '
case $1 in
  -f) echo '"$1"' ;;
  -x) mkdir -p "$3/usr/bin" && cp "'"$scratch/stand-in"'" "$3/usr/bin/serf" && chmod +x "$3/usr/bin/serf" ;;
esac'
}

# fetch [NAME=VALUE]... [--] ARGUMENT...: sets $out, $err and $status.
fetch() {
  local settings=()
  while [[ ${1:-} == *=* ]]; do
    settings+=("$1")
    shift
  done
  status=0
  env -i PATH="$bin" XDG_CACHE_HOME="${cache%/kserf}" "${settings[@]+"${settings[@]}"}" \
    bash "$here/fetch" "$@" >"$scratch/out" 2>"$scratch/err" </dev/null || status=$?
  out=$(cat "$scratch/out")
  err=$(cat "$scratch/err")
}

broken=
expect() { # WHAT CONDITION...
  local what=$1
  shift
  "$@" || broken="$broken
    expected $what"
}
is() { [[ $1 == "$2" ]]; }
has() { [[ $1 == *"$2"* ]]; }
lacks() { [[ $1 != *"$2"* ]]; }
lines() { [[ $(printf '%s' "$1" | grep -c '') == "$2" ]]; }
is_gone() { ! kill -0 "$1" 2>/dev/null; }
no_leftovers() { ! compgen -G "$cache/.partial*" >/dev/null; }
until_true() {
  local turn
  for ((turn = 0; turn < 100; turn++)); do
    "$@" && return 0
    sleep 0.05
  done
  return 1
}

check() { # FUNCTION: the name of the function states the rule
  local name=${1#rule_}
  name=${name//_/ }
  broken='' out='' err=''
  world
  "$1"
  if [[ -z $broken ]]; then
    passed=$((passed + 1))
  else
    failed=$((failed + 1))
    printf 'FAILED %s%s\n  out: %s\n  err: %s\n' "$name" "$broken" "${out:-}" "${err:-}"
  fi
}
