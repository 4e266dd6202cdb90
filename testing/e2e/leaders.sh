# Part of cluster: finds and moves the leaders of etcd, the controller-manager and the scheduler.
# shellcheck shell=bash

readonly CONTROLLERS=(kube-controller-manager kube-scheduler)

# etcd_request NODE PATH BODY: sends a request to the JSON API of the node's etcd member.
etcd_request() { on_network_of "$1" curl -fsS --noproxy '*' --max-time 10 --data "$3" "$ETCD/v3/$2"; }

# etcd_status NODE FIELD: prints a number from the member's status.
etcd_status() { [[ $(etcd_request "$1" maintenance/status '{}') =~ \"$2\":\"([0-9]+)\" ]] && printf '%s\n' "${BASH_REMATCH[1]}"; }

etcd_leader() {
  local node leader
  for node in "${CONTROL_PLANE[@]}"; do
    if runs "$node" && leader=$(etcd_status "$node" leader) && [[ $leader == "$(etcd_status "$node" member_id)" ]]; then
      printf '%s\n' "$node"
      return
    fi
  done
}

# leader_of COMPONENT: prints the node, or nothing during an election. A dead node holds a Lease until another one takes it.
leader_of() {
  local holder
  if [[ $1 == etcd ]]; then
    etcd_leader
  else
    holder=$(kubectl get lease "$1" --namespace kube-system --ignore-not-found -o 'jsonpath={.spec.holderIdentity}')
    printf '%s\n' "${holder%%_*}"
  fi
}

leads() { [[ $(leader_of "$2") == "$1" ]]; }

print_leaders() {
  local component leader
  for component in etcd "${CONTROLLERS[@]}"; do
    leader=$(leader_of "$component")
    printf '%s %s\n' "$component" "${leader:-none}"
  done
}

move_etcd_leader() {
  leads "$1" etcd || etcd_request "$(etcd_leader)" maintenance/transfer-leadership "{\"targetID\": \"$(etcd_status "$1" member_id)\"}"
}

# hold_others NODE PROGRAM: stops the program on all other nodes, until release_all.
hold_others() {
  local node first pid
  for node in "${CONTROL_PLANE[@]}"; do
    if [[ $node == "$1" ]] || ! runs "$node"; then continue; fi
    first=$(first_process_of "$node")
    : >"/proc/$first/root/run/$2.hold"
    # The kernel keeps 15 characters of a program's name.
    if pid=$(pgrep --ns "$first" --nslist pid --oldest --exact "${2:0:15}"); then kill -KILL "$pid"; fi
  done
}

release_all() {
  local node
  for node in "${CONTROL_PLANE[@]}"; do
    ! runs "$node" || rm -f "/proc/$(first_process_of "$node")/root/run/"*.hold
  done
}

# Kubernetes cannot hand a Lease to a chosen candidate, so the other candidates are stopped and the Lease is released on their behalf.
move_leaders() {
  local node=$1 program moved=()
  is_control_plane "$node" || die "$node is not a control plane node: these are ${CONTROL_PLANE[*]}"
  runs "$node" || die "$node is off"
  trap release_all EXIT
  for program in "${CONTROLLERS[@]}"; do
    leads "$node" "$program" && continue
    moved+=("$program")
    hold_others "$node" "$program"
    kubectl patch lease "$program" --namespace kube-system --type merge --patch '{"spec": {"holderIdentity": ""}}' >/dev/null
  done
  for program in "${moved[@]}"; do
    await 60 "$program on $node" leads "$node" "$program" || die "$program on $node did not take the Lease: see $RUN/logs/$node"
  done
  release_all
  await 30 "etcd on $node" move_etcd_leader "$node" || die "etcd on $node did not become the leader: see $RUN/logs/$node"
  await_control_plane
}

# Whether the API server is ready, and the controller-manager, the scheduler and kube-proxy are healthy.
has_healthy_control_plane() {
  on_network_of "$1" curl -fsk --noproxy '*' --max-time 2 --fail-early https://127.0.0.1:{10257,10259}/healthz \
    "https://127.0.0.1:$API_PORT/readyz" "http://localhost:10256/healthz"
}

await_control_plane() {
  local node
  for node in "${CONTROL_PLANE[@]}"; do
    ! runs "$node" || await 180 "the control plane on $node" has_healthy_control_plane "$node" ||
      die "the control plane on $node is not healthy: see $RUN/logs/$node"
  done
}
