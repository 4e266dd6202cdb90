# Shared by the playground's scripts. Sourced, not run.
# shellcheck shell=bash disable=SC2034

HERE=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
ROOT=$(cd "$HERE/../.." && pwd)
RUN=${KSERF_PLAYGROUND:-$HERE/run}
NETWORK=${KSERF_PLAYGROUND_NETWORK:-127.0.10}

# Prints the address of machine number $1, with the optional port $2.
address() {
  local ip=$NETWORK.$1
  case $NETWORK in *:) ip=$NETWORK$1 ;; esac
  case $#$ip in 2*:*) ip="[$ip]" ;; esac
  printf '%s\n' "$ip${2:+:$2}"
}

NODES=("node-1=$(address 1)" "node-2=$(address 2)" "node-3=$(address 3)")
# Pods get the addresses .100 to .249 of the nodes' network. IPv6 has only one loopback address, so with IPv6 nodes, pods get IPv4 addresses
# from a network that is derived from the playground's network.
POD_NETWORK=$NETWORK
case $NETWORK in 127.*) ;; *) POD_NETWORK=127.6.$(($(cksum <<<"$NETWORK" | cut -d' ' -f1) % 256)) ;; esac
NAMESPACE=kserf-system
CLUSTER=fleet

say() { printf '%s\n' "$*" >&2; }

die() {
  say "$*"
  exit 1
}

# Whether a process listens on $1 (address) at $2 (port).
listens() { (exec 3<>"/dev/tcp/$1/$2") 2>/dev/null; }

# Prints the first free port on 127.0.0.1, starting from $1.
free_port() {
  local port=$1
  while listens 127.0.0.1 "$port"; do port=$((port + 1)); done
  printf '%s\n' "$port"
}

kubectl() { "$RUN/bin/kubectl" --kubeconfig "$RUN/kubeconfig" "$@"; }

# Prints the command line of process $1, if it is running. Slim images have no ps, and macOS has no /proc.
command_line() {
  if [ -r "/proc/$1/cmdline" ]; then
    tr '\0' ' ' <"/proc/$1/cmdline"
  else
    ps -o args= -p "$1" 2>/dev/null
  fi
}

# Prints the pid in file $1, if that process is running and its command line contains $2.
running_pid() {
  local pid
  [ -r "$1" ] || return 0
  read -r pid _ <"$1" || [ -n "$pid" ] || return 0
  if command_line "$pid" | grep -qF -- "$2"; then
    printf '%s\n' "$pid"
  fi
}

# Prints the pid in file $1 of kubelet/pids, if that container is running.
container_pid() { [ ! -s "$1" ] || running_pid "$1" "$(cut -d' ' -f3- "$1")"; }

# Whether pid files of a playground are left.
has_left_overs() {
  local file
  for file in "$RUN"/pids/* "$RUN"/kubelet/pids/*; do
    [ ! -e "$file" ] || return 0
  done
  return 1
}

supervisor_pid() { running_pid "$RUN/supervisor.pid" deploy/local/supervisor; }

require_playground() { [ -n "$(supervisor_pid)" ] || die "no playground is running: start one with deploy/local/up --detach"; }

# Cuts the power of node $1: its pods are killed, and its kubelet neither reports nor answers until turn_on.
turn_off() {
  local file pid
  mkdir -p "$RUN/kubelet/off"
  : >"$RUN/kubelet/off/$1"
  for file in "$RUN/kubelet/pids/${1}_"*; do
    pid=$(container_pid "$file")
    [ -z "$pid" ] || kill -KILL "$pid"
  done
}

turn_on() { rm -f "$RUN/kubelet/off/$1"; }

# Stops the playground, and waits until all its processes have exited.
stop_playground() {
  local pid waited=0
  pid=$(supervisor_pid)
  if [ -n "$pid" ]; then
    kill -TERM "$pid" 2>/dev/null || true
    while kill -0 "$pid" 2>/dev/null; do
      sleep 0.2
      waited=$((waited + 1))
      [ "$waited" -lt 300 ] || die "the playground's supervisor (process $pid) does not stop: see $RUN/logs/supervisor.log"
    done
  fi
  end_left_overs
}

# Stops the processes that a killed supervisor left behind. Each pid file also contains the command, because pids are reused.
end_left_overs() {
  local file pid
  for file in "$RUN"/pids/*; do
    [ -e "$file" ] || continue
    pid=$(running_pid "$file" "$(sed -n 2p "$file")")
    [ -z "$pid" ] || end_process "$pid" "${file##*/}"
    rm -f "$file"
  done
  for file in "$RUN"/kubelet/pids/*; do
    [ -e "$file" ] || continue
    pid=$(container_pid "$file")
    [ -z "$pid" ] || end_process "$pid" "${file##*/}"
    rm -f "$file"
  done
}

# Sends SIGTERM to process $1, whose name is $2, and SIGKILL if it is still running after 15 s.
end_process() {
  local tries=0
  kill -TERM "$1" 2>/dev/null || return 0
  while kill -0 "$1" 2>/dev/null; do
    tries=$((tries + 1))
    if [ "$tries" -gt 150 ]; then
      say "$2 (process $1) did not stop within 15 s: killed"
      kill -KILL "$1" 2>/dev/null || true
    fi
    sleep 0.1
  done
}
