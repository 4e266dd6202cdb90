# The policy of deploy/local/drill. It taints a node that is down, and evicts its pods when it has been down for 10 s.
# For a real cluster, start from deploy/samples/serfhealingpolicy.yaml.
apiVersion: kserf.io/v1alpha1
kind: SerfHealingPolicy
metadata:
  name: drill
spec:
  clusterRef: {namespace: kserf-system, name: fleet}
  limits: {maxUnhealthy: 1, cooldown: 0s}
  recovery: {stableFor: 5s}
  steps:
    - taint: {}
    - event: {name: node-lost, undoName: node-back}
    - after: 10s
      evict: {}
  mode: Enforce
