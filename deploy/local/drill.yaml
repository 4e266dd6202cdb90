# The policy of deploy/local/drill. It cordons a node as soon as its Lease is overdue, and evicts its pods when it has been down for 10 s. It probes no
# port, because all nodes are this machine. For a real cluster, start from deploy/samples/serfhealingpolicy.yaml.
apiVersion: kserf.io/v1alpha1
kind: SerfHealingPolicy
metadata:
  name: drill
spec:
  clusterRef: {namespace: kserf-system, name: fleet}
  evidence: {probePort: 0}
  limits: {maxUnhealthy: 1, cooldown: 0s}
  recovery: {stableFor: 5s}
  steps:
    - cordon: {}
    - event: {name: node-lost, undoName: node-back}
    - after: 10s
      taint: {key: kserf.io/unreachable, effect: NoExecute}
  mode: Enforce
