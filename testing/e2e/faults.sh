# Part of cluster: the faults of a node that are not a plain loss of its power or its link. Sourced, not run.
# shellcheck shell=bash

# signal_program NODE SIGNAL NAME...: signals these programs of a node.
signal_program() {
  local first signal=$2 program
  first=$(first_process_of "$1")
  for program in "${@:3}"; do kill "-$signal" "$(pgrep --ns "$first" --nslist pid --oldest --exact "$program")"; done
}

# set_frozen NODE 1|0: stops or continues all processes of the node, with control groups of either version.
set_frozen() {
  local group states=(THAWED FROZEN)
  [[ -e $RUN/cgroups/$1 ]] || return 0
  while read -r group; do
    [[ ! -e $group/freezer.state ]] || echo "${states[$2]}" >"$group/freezer.state"
    [[ ! -e $group/cgroup.freeze ]] || echo "$2" >"$group/cgroup.freeze"
  done <"$RUN/cgroups/$1"
}

# The kernel of a paused virtual machine does not answer either, so the link goes down, too.
pause_node() { switch_link "$1" down && set_frozen "$1" 1; }

resume_node() { set_frozen "$1" 0 && switch_link "$1" up; }

# interrupt NODE link|pause SECONDS: the program that ends the fault starts in advance. It would start late while replacement pods keep the
# machine busy, and the fault would then last longer with Kserf than without.
interrupt() {
  [[ $3 =~ ^[0-9]+$ ]] || wrong_usage "'$3' is not a number of seconds"
  case $2 in
    link) switch_link "$1" down ;;
    pause) pause_node "$1" ;;
    *) wrong_usage "the usage is: interrupt NAME link|pause SECONDS" ;;
  esac
  { sleep "$3" && echo "link set $1 up" && set_frozen "$1" 0; } | on_network_of switch ip -batch -
}

# Shuts down as systemd does if the kubelet does not delay it: the kubelet stops first, so Kubernetes learns nothing about the pods.
shut_down_node() {
  local containers
  runs "$1" || die "$1 is off"
  : >"/proc/$(first_process_of "$1")/root/run/kubelet.hold"
  signal_program "$1" TERM kubelet
  mapfile -t containers < <(containerd "$1" tasks list | awk '$3 == "RUNNING" { print $2 }')
  nsenter --target "$(first_process_of "$1")" --pid kill -TERM "${containers[@]}" || true
  await 10 "the containers of $1 to stop" has_no_containers "$1" || true
  stop_machine "$1"
}

has_no_containers() { [[ $(containerd "$1" tasks list) != *RUNNING* ]]; }

# degrade NODE KIND [PEER]: replaces the node's gray failure by this one. The node's kubelet keeps its connection to the API server.
degrade() {
  local ip=ip kubelet=CONT runtime=CONT incoming='' outgoing='' forwarded='' hold
  runs "$1" || die "$1 is off"
  ! is_ipv6 || ip=ip6
  case $2 in
    no-forwarding) forwarded=drop ;;
    no-new-pod-connections) forwarded='iifname != pods ct state new drop' ;;
    firewall) forwarded='oifname pods tcp dport < 1024 drop' ;;
    host-firewall) forwarded="oifname pods $ip saddr { $(for node in $(node_names); do printf '%s,' "$(address_of "$node")"; done) } ct state new drop" ;;
    light-loss) incoming='iifname eth0 numgen random mod 100 < 1 drop' ;;
    cut-from) known_node "${3-}" && incoming="$ip saddr { $(address_of "$3"), $(pod_network_of "$3") } drop" ;;
    packet-loss) incoming='iifname eth0 numgen random mod 100 < 40 drop' outgoing='oifname eth0 numgen random mod 100 < 40 drop' ;;
    no-new-connections) incoming='iifname eth0 ct state new drop' outgoing='oifname eth0 ct state new drop' ;;
    only-api-server) incoming="iifname eth0 meta l4proto != ipv6-icmp $ip saddr != $SWITCH drop" ;;
    large-packets) forwarded='meta length > 1400 drop' ;;
    hung-kubelet) kubelet=STOP runtime=STOP ;;
    hung-runtime) runtime=STOP ;;
    stopped-kube-proxy | none) ;;
    *) wrong_usage "there is no gray failure '$2'" ;;
  esac
  signal_program "$1" "$kubelet" kubelet
  signal_program "$1" "$runtime" containerd
  hold=/proc/$(first_process_of "$1")/root/run/kube-proxy.hold
  if [[ $2 != stopped-kube-proxy ]]; then
    rm -f "$hold"
  elif [[ ! -e $hold ]]; then
    : >"$hold"
    signal_program "$1" KILL kube-proxy
  fi
  on_network_of "$1" "$RUN/nft/nft" -f - <<RULES
add table inet fault
delete table inet fault
table inet fault {
  chain incoming { type filter hook prerouting priority -150; $incoming
  }
  chain forwarded { type filter hook forward priority 0; $forwarded
  }
  chain outgoing { type filter hook postrouting priority 0; $outgoing
  }
}
RULES
}
