# Part of node: etcd, the API server, the controller-manager and the scheduler, with kubeadm's topology and timings.
# shellcheck shell=bash disable=SC2154 # node's variables

start_etcd() {
  local member members=
  for member in "${CONTROL_PLANE[@]}"; do members=${members:+$members,}$member=$(etcd_peer_of "$member"); done
  keep etcd etcd --name "$name" --data-dir "$disk/etcd" --unsafe-no-fsync --log-level warn --initial-cluster "$members" \
    --listen-client-urls "$ETCD" --advertise-client-urls "$ETCD" \
    --listen-peer-urls "$(etcd_peer_of "$name")" --initial-advertise-peer-urls "$(etcd_peer_of "$name")"
}

etcd_peer_of() { printf 'http://%s:2380\n' "$(host_of "$1")"; }

# The API server uses only the etcd member on its own node.
start_api_server() {
  local etcd_flag
  etcd_flag=$("$ROOT/testing/binaries/api-server-flags" "$RUN/kubernetes")
  keep kube-apiserver kube-apiserver ${etcd_flag:+"$etcd_flag"} --etcd-servers "$ETCD" --secure-port "$API_PORT" --advertise-address "$(address_of "$name")" \
    --tls-cert-file "$RUN/certificates/$name.crt" --tls-private-key-file "$RUN/certificates/$name.key" \
    --service-cluster-ip-range "$SERVICE_NETWORK" --authorization-mode Node,RBAC --token-auth-file "$RUN/tokens.csv" \
    --allow-privileged=true --kubelet-preferred-address-types InternalIP --service-account-issuer https://kubernetes.default.svc \
    --service-account-key-file "$RUN/service-account.pem" --service-account-signing-key-file "$RUN/service-account.pem"
}

start_controllers() {
  local failure_settings=()
  [[ ! -e $RUN/fast ]] || failure_settings=(--node-monitor-grace-period=6s --node-monitor-period=1s)
  keep kube-controller-manager kube-controller-manager --kubeconfig "$RUN/users/controller-manager" --bind-address 127.0.0.1 \
    --use-service-account-credentials=true --service-account-private-key-file "$RUN/service-account.pem" \
    --root-ca-file "$RUN/certificates/ca.crt" --flex-volume-plugin-dir "$disk/plugins" "${failure_settings[@]}"
  keep kube-scheduler kube-scheduler --kubeconfig "$RUN/users/scheduler" --bind-address 127.0.0.1
}
