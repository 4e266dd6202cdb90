# Finds nodes that are Ready but work only in part, steers new connections away from their pods, and starts replacement pods. Nodes that are down
# are treated as in serfhealingpolicy.yaml, so use this policy instead of that one. It needs the permissions of kubectl apply -k deploy/healing,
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
      - taint: {key: kserf.io/degraded}
      - replacePods: {}  # keeps the old pods
        timeout: 5s
      # Add eviction only if no firewall or NetworkPolicy can block the probes of a node whose applications work.
      # - after: 3m  # longer than a restart of your network plugin or of a kubelet
      #   evict: {}
  steps:
    - taint: {}
    - replacePods: {}
      timeout: 5s
    - event: {name: node-lost, undoName: node-back}
    - after: 1m  # longer than your nodes can pause or disconnect
      evict: {}
  mode: Observe
