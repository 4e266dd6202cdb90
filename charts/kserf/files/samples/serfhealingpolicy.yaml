# Keeps new pods off a node that is down, starts replacements for its Deployments' pods, and sends the cluster an event. All of this is undone when
# the node is back. If the node stays down for a minute, its pods are evicted. The policy needs no credentials. It only records what it would do
# until mode is Enforce, which needs the permissions of kubectl apply -k deploy/healing. docs/concepts/healing.md explains the decisions.
apiVersion: kserf.io/v1alpha1
kind: SerfHealingPolicy
metadata:
  name: heal
spec:
  clusterRef: {namespace: kserf-system, name: fleet}
  steps:
    - taint: {}  # kserf.io/unreachable:NoSchedule
    - replacePods: {}  # keeps the old pods
      timeout: 5s  # so that a refused request does not delay the next steps
    - event: {name: node-lost, undoName: node-back}
    - after: 1m  # longer than your nodes can pause or disconnect
      evict: {}
  mode: Observe
