#!/usr/bin/env bash
# Kubernetes 1.34: a NoSchedule taint, which is meant to leave running pods alone, advances a DaemonSet's rollout that has stopped.
#
# Each of two DaemonSets runs on three nodes, and its bad release has stopped on the first. With maxSurge, a taint on another node makes the
# controller delete that node's ready pod, and the node gets only the bad release when the taint is removed. With maxUnavailable, a tainted
# node that loses its bad pod no longer counts as unavailable, so the controller takes a ready pod from an untainted node. Output:
#
#   surge, stopped:                       bad good good good
#   surge, after a brief taint:           bad bad good good
#   unavailable, stopped:                 bad good good
#   unavailable, after a brief taint:     bad bad good
#
# Needs micromamba and free ports 23790, 23800 and 26443 on 127.0.0.1. Exit status: 0 as described, 1 it behaves differently now,
# 2 it could not be tried.
set -euo pipefail

readonly KUBERNETES=1.34.3 ETCD=3.4.16
directory=$(mktemp -d)
processes=()
trap 'kill -9 "${processes[@]}" 2>/dev/null || true; wait 2>/dev/null; rm -rf "$directory"' EXIT
cd "$directory"
micromamba create -y -q -p "$directory/env" --override-channels -c conda-forge \
  "kubernetes-server=$KUBERNETES" "kubernetes-client=$KUBERNETES" "etcd=$ETCD" >/dev/null || exit 2
export PATH=$directory/env/bin:$PATH KUBECONFIG=$directory/kubeconfig

start() {
  "$@" >"$1.log" 2>&1 &
  processes+=($!)
}
eventually() {
  local deadline=$((SECONDS + 90))
  until "$@" >/dev/null 2>&1; do
    ((SECONDS < deadline)) || { echo "this has not happened: $*" >&2 && return 1; }
    sleep 0.5
  done
}

openssl genrsa -out key.pem 2048 2>/dev/null
echo 'secret,admin,admin,system:masters' >tokens.csv
cat >kubeconfig <<'YAML'
clusters: [{name: a, cluster: {server: "https://127.0.0.1:26443", insecure-skip-tls-verify: true}}]
users: [{name: a, user: {token: secret}}]
contexts: [{name: a, context: {cluster: a, user: a}}]
current-context: a
YAML
start etcd --listen-client-urls http://127.0.0.1:23790 --advertise-client-urls http://127.0.0.1:23790 --listen-peer-urls http://127.0.0.1:23800
start kube-apiserver --etcd-servers http://127.0.0.1:23790 --bind-address 127.0.0.1 --secure-port 26443 --cert-dir certs \
  --token-auth-file tokens.csv --disable-admission-plugins ServiceAccount,TaintNodesByCondition \
  --service-account-issuer https://example.org --service-account-key-file key.pem --service-account-signing-key-file key.pem
eventually kubectl get namespace default || exit 2
start kube-controller-manager --kubeconfig kubeconfig --secure-port 0 --leader-elect=false --controllers daemonset
kube-controller-manager --version

for node in a b c; do
  kubectl create -f - <<<"{\"apiVersion\": \"v1\", \"kind\": \"Node\", \"metadata\": {\"name\": \"$node\"}}" >/dev/null
done

images() { kubectl get pods -l "app=$name" -o 'jsonpath={..image}' | xargs -n1 | sort | xargs; }
has() { [[ $(images) == "$1" ]]; }
show() { printf '%-38s%s\n' "$name, $1:" "$(images)"; }

# No scheduler runs, so a pod's node is only in its affinity. No kubelet runs, so the script reports the good pods as ready.
# $1: the settings of the rolling update, $2: the images once it has stopped
stop_rollout() {
  kubectl create -f - <<YAML
apiVersion: apps/v1
kind: DaemonSet
metadata: {name: $name}
spec:
  updateStrategy: {rollingUpdate: {$1}}
  selector: {matchLabels: {app: $name}}
  template: {metadata: {labels: {app: $name}}, spec: {containers: [{name: app, image: good}]}}
YAML
  eventually has 'good good good'
  kubectl get pods -l "app=$name" -o name |
    xargs -n1 kubectl patch --subresource=status -p 'status: {phase: Running, conditions: [{type: Ready, status: "True"}]}'
  kubectl wait --for='jsonpath={.status.numberAvailable}=3' "daemonset/$name"
  kubectl set image "daemonset/$name" app=bad
  eventually has "$2"
  bad_node=$(kubectl get pods -l "app=$name,pod-template-generation=2" -o 'jsonpath={..matchFields[0].values[0]}')
} >/dev/null

# The controller notices the taint at the next change of any of its pods, such as a restart of the bad one.
taint() {
  kubectl taint node "$1" example.org/away:NoSchedule
  kubectl annotate pods -l "app=$name,pod-template-generation=2" example.org/changed=true
} >/dev/null

name=surge
stop_rollout 'maxSurge: 1, maxUnavailable: 0' 'bad good good good'
show stopped
good_node=$(tr abc bca <<<"$bad_node")
taint "$good_node"
eventually has 'bad good good'
kubectl taint node "$good_node" example.org/away- >/dev/null
eventually has 'bad bad good good'
show 'after a brief taint'

name=unavailable
stop_rollout 'maxUnavailable: 1' 'bad good good'
show stopped
taint "$bad_node"
kubectl delete pods -l "app=$name,pod-template-generation=2" >/dev/null
eventually has 'bad good'
kubectl taint node "$bad_node" example.org/away- >/dev/null
eventually has 'bad bad good'
show 'after a brief taint'
