# Finds nodes that are Ready but work only in part, steers new connections away from their pods, and starts replacement pods. Nodes that are down
# are treated as in serfhealingpolicy.yaml, and combined.yaml adds a fence. It needs the permissions of kubectl apply -k deploy/healing,
# and only reports until mode is Enforce. docs/guides/gray-failures.md explains it.
apiVersion: kserf.io/v1alpha1
kind: SerfHealingPolicy
metadata:
  name: gray-failures
spec:
  clusterRef: {namespace: kserf-system, name: fleet}
  traffic:
    resetConnections: {enabled: true}  # steers new connections; nothing else needs kube-proxy or capabilities
  grayFailures:
    enabled: true
    steps:
      - taint: {key: status-taint.cluster-autoscaler.kubernetes.io/kserf-degraded}
      - replacePods: {}  # at once if a Deployment has no working pod left, and otherwise after a minute
        timeout: 5s
  steps:
    - taint: {}
    - replacePods: {}
      timeout: 5s
    - event: {name: node-lost, undoName: node-back}
  mode: Observe
