# Part of cluster: certificates, users and their kubeconfigs.
# shellcheck shell=bash

# create_certificate NAME OPTION...: creates a certificate with a new key. The options are passed to `openssl req`.
create_certificate() {
  local file=$RUN/certificates/$1 output
  output=$(openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -noenc -days 365 -subj "/CN=$1" \
    -keyout "$file.key" -out "$file.crt" "${@:2}" 2>&1) || die "cluster: openssl cannot create the certificate of $1: $output"
}

# As with kubeadm, an API server's certificate has the address of its own node, and not those of the others.
create_certificates() {
  local node names=DNS:localhost,DNS:kubernetes,DNS:kubernetes.default,DNS:kubernetes.default.svc,DNS:kubernetes.default.svc.cluster.local
  mkdir "$RUN/certificates"
  create_certificate ca
  for node in "${CONTROL_PLANE[@]}"; do
    create_certificate "$node" -CA "$RUN/certificates/ca.crt" -CAkey "$RUN/certificates/ca.key" -addext basicConstraints=CA:FALSE \
      -addext "subjectAltName=$names,IP:127.0.0.1,IP:$API_SERVICE,IP:$SWITCH,IP:$(address_of "$node")"
  done
  openssl genrsa -out "$RUN/service-account.pem" 2048 2>/dev/null
}

# create_user NAME GROUPS FILE SERVER: creates a user with a token, and the kubeconfig FILE with it.
create_user() {
  local token
  token=$(od -An -N16 -tx1 /dev/urandom | tr -d ' \n')
  printf '%s,%s,%s,"%s"\n' "$token" "$1" "$1" "$2" >>"$RUN/tokens.csv"
  cat >"$RUN/$3" <<EOF
apiVersion: v1
kind: Config
current-context: kserf-e2e
clusters:
- name: kserf-e2e
  cluster: {server: "https://$4", certificate-authority: $RUN/certificates/ca.crt}
users:
- name: $1
  user: {token: $token}
contexts:
- name: kserf-e2e
  context: {cluster: kserf-e2e, user: "$1"}
EOF
}

# create_users PORT: the administrator connects to this port of the host.
create_users() {
  local number node
  mkdir "$RUN/users"
  create_user admin system:masters kubeconfig "localhost:$1"
  create_user system:kube-controller-manager '' users/controller-manager "127.0.0.1:$API_PORT"
  create_user system:kube-scheduler '' users/scheduler "127.0.0.1:$API_PORT"
  for ((number = 1; number <= MOST_NODES; number++)); do
    node=node-$number
    create_user "system:node:$node" system:nodes "users/kubelet-$node" "$(api_server_of "$node")"
    create_user system:kube-proxy '' "users/kube-proxy-$node" "$(api_server_of "$node")"
  done
}
