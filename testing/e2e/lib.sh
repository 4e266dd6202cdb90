# Shared by cluster, database, store, machine, switch and node. Sourced, not run.
# shellcheck shell=bash disable=SC2034

HERE=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
ROOT=$(cd "$HERE/../.." && pwd)
RUN=$(realpath -m -- "${KSERF_E2E:-$HERE/run}") # kubelet wants a full path

MOST_NODES=20
CONTROL_PLANE=(node-1 node-2 node-3)
API_PORT=6443
ETCD=http://127.0.0.1:2379 # on each control plane node
SITE=10.78.0               # the other site's machines are .2 and .3
IMAGE=localhost/kserf-e2e:1 # contains only the helper: holds pods' namespaces, and answers requests

say() { printf '%s\n' "$*" >&2; }

die() {
  say "$*"
  exit 1
}

# --- addresses: they exist only inside the cluster's network namespaces, so any number of clusters may use them at once ---

is_ipv6() { [[ -e $RUN/ipv6 ]]; }

# The switch is host 1 of NETWORK, and node-1 is host 11.
choose_addresses() {
  local services
  if is_ipv6; then
    NETWORK=fd77:: PREFIX_LENGTH=64 DEFAULT_ROUTE=::/0 POD_NETWORK=fd44::/32 NODE_POD_NETWORK=fd44:0:N::/64
    services=fd96:: SERVICE_NETWORK=fd96::/120
  else
    NETWORK=10.77.0. PREFIX_LENGTH=24 DEFAULT_ROUTE=0.0.0.0/0 POD_NETWORK=10.244.0.0/16 NODE_POD_NETWORK=10.244.N.0/24
    services=10.96.0. SERVICE_NETWORK=10.96.0.0/24
  fi
  SWITCH=${NETWORK}1 API_SERVICE=${services}1 DNS_SERVICE=${services}10
}
choose_addresses

address_of() { if [[ $1 == switch ]]; then printf '%s\n' "$SWITCH"; else printf '%s\n' "$NETWORK$((10 + ${1#node-}))"; fi; }
pod_network_of() { printf '%s\n' "${NODE_POD_NETWORK/N/${1#node-}}"; }

# host_of NAME: the machine's address as it is written before a port.
host_of() { if is_ipv6; then printf '[%s]\n' "$(address_of "$1")"; else address_of "$1"; fi; }

is_control_plane() { [[ " ${CONTROL_PLANE[*]} " == *" $1 "* ]]; }

# api_server_of NODE: the node's own API server, or the load balancer if it has none.
api_server_of() { if is_control_plane "$1"; then echo "$(host_of "$1"):$API_PORT"; else echo "$(host_of switch):$API_PORT"; fi; }

# Duplicate address detection would make each new IPv6 address unusable for a second.
enable_forwarding() {
  if is_ipv6; then
    echo 0 >/proc/sys/net/ipv6/conf/default/accept_dad
    echo 1 >/proc/sys/net/ipv6/conf/all/forwarding
  else
    echo 1 >/proc/sys/net/ipv4/ip_forward
  fi
}

# --- programs ----------------------------------------------------------------------------------------------------------

# fetch NAME: prints the file or directory that testing/binaries provides.
fetch() {
  local found
  found=$("$ROOT/testing/binaries/fetch" "$1") || exit 1
  printf '%s\n' "${found#*=}"
}

# await SECONDS WHAT COMMAND...: waits until COMMAND succeeds, and prints a line every 5 s.
await() {
  local deadline=$((SECONDS + $1)) next=$((SECONDS + 5)) what=$2
  shift 2
  until "$@" >/dev/null 2>&1; do
    if ((SECONDS >= deadline)); then return 1; fi
    if ((SECONDS >= next)); then
      say "      still waiting for $what"
      next=$((SECONDS + 5))
    fi
    sleep 0.1
  done
}

# install_disk_driver DIRECTORY: installs the driver for disks that attach to one node at a time, with their files under $RUN/data. The
# kubelet and the controller-manager run a driver as soon as its file exists, so the file must appear atomically.
install_disk_driver() {
  local driver=$1/kserf.test~disk
  mkdir -p "$driver"
  sed "s|^disks=DISKS.*|disks=$RUN/data|" "$HERE/disk" >"$driver/.disk"
  chmod +x "$driver/.disk"
  mv "$driver/.disk" "$driver/disk"
}

# --- machines: identified by pid and start time, because pids are reused ---

# started PID: prints the process's start time in ticks since boot, or nothing if it has exited or is a zombie.
started() {
  local fields
  read -ra fields 2>/dev/null <"/proc/$1/stat" || return 0
  [[ ${fields[2]} == Z ]] || printf '%s\n' "${fields[21]}"
}

# keeper_of NAME: prints the pid of the process whose exit stops the machine, or nothing if the machine is not running.
keeper_of() {
  local pid since
  read -r pid since 2>/dev/null <"$RUN/machines/$1" || return 0
  [[ $(started "$pid") != "$since" ]] || printf '%s\n' "$pid"
}

# first_process_of NAME: prints the host pid of the machine's PID 1. Until the keeper has executed `unshare`, its children are still in the
# host's namespaces, to which no link may be attached.
first_process_of() {
  local keeper program=
  keeper=$(keeper_of "$1")
  [[ -n $keeper ]] || return 0
  read -r program 2>/dev/null <"/proc/$keeper/comm" || true
  [[ $program != unshare ]] || pgrep -P "$keeper" || true
}

runs() { [[ -n $(first_process_of "$1") ]]; }

# on_network_of NAME COMMAND...: runs COMMAND in the machine's network, with the host's files and processes.
on_network_of() {
  local pid
  pid=$(first_process_of "$1")
  [[ -n $pid ]] || die "$1 is not running"
  shift
  nsenter --net="/proc/$pid/ns/net" "$@"
}

# keep NAME COMMAND...: runs a machine's program and restarts it when it exits, like systemd, except while /run/NAME.hold exists.
keep() {
  local name=$1
  shift
  while :; do
    "$@" </dev/null >>"/var/log/$name.log" 2>&1 3<&- 4<&- || true
    say "$(date +%T) $name exited, restarting in 1 s"
    sleep 1
    while [[ -e /run/$name.hold ]]; do sleep 0.2; done
  done &
}
