#!/usr/bin/env bash
# Kubernetes 1.34: the taint eviction controller does not come back to a pod whose deletion has failed for a moment.
#
# The deletion fails here because an admission webhook is down, as it is when its pod ran on the node that has died. After the webhook is
# removed, the pod is still not deleted, although its node has the taint out-of-service. Only the next change of the taints evicts it. Output:
#
#   60 s after deletions work again: not deleted
#   after another taint: deleted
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
# Taint eviction relies on an index of pods that another controller adds.
start kube-controller-manager --kubeconfig kubeconfig --secure-port 0 --leader-elect=false --controllers taint-eviction-controller,daemonset
kube-controller-manager --version

kubectl create -f - >/dev/null <<'YAML'
apiVersion: v1
kind: List
items:
  - {apiVersion: v1, kind: Node, metadata: {name: a}}
  - {apiVersion: v1, kind: Pod, metadata: {name: app}, spec: {nodeName: a, containers: [{name: app, image: app}]}}
  - apiVersion: admissionregistration.k8s.io/v1
    kind: ValidatingWebhookConfiguration
    metadata: {name: down}
    webhooks:
      - name: down.example.org
        clientConfig: {url: "https://127.0.0.1:1"}
        rules: [{apiGroups: [""], apiVersions: [v1], operations: [DELETE], resources: [pods]}]
        sideEffects: None
        admissionReviewVersions: [v1]
YAML

can_delete() { kubectl delete pod/app --dry-run=server; }
cannot_delete() { ! can_delete; }
outcome() {
  if kubectl wait --for='jsonpath={.metadata.deletionTimestamp}' --timeout=60s pod/app >/dev/null 2>&1; then echo deleted; else echo not deleted; fi
}

eventually cannot_delete || exit 2
kubectl taint node a node.kubernetes.io/out-of-service=nodeshutdown:NoExecute >/dev/null
kubectl wait --for=condition=DisruptionTarget --timeout=90s pod/app >/dev/null
sleep 2 # the rest of the webhook's outage
kubectl delete validatingwebhookconfiguration/down >/dev/null
eventually can_delete || exit 2
first=$(outcome)
echo "60 s after deletions work again: $first"
kubectl taint node a example.org/other:NoExecute >/dev/null
second=$(outcome)
echo "after another taint: $second"
[[ $first == 'not deleted' && $second == deleted ]]
