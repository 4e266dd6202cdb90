# Keeps new pods off a node that is down, and sends the cluster an event. If the node stays down for a minute, its pods are evicted: set "after"
# to longer than your nodes can pause or disconnect. The taint is removed when the node is back. The policy only records what it would do until
# mode is Enforce, which needs the permissions of kubectl apply -k deploy/healing. docs/concepts/healing.md explains the decisions.
apiVersion: kserf.io/v1alpha1
kind: SerfHealingPolicy
metadata:
  name: heal
spec:
  clusterRef: {namespace: kserf-system, name: fleet}
  steps:
    - taint: {}  # kserf.io/unreachable:NoSchedule
    - event: {name: node-lost, undoName: node-back}
    - after: 1m
      evict: {}
  mode: Observe
