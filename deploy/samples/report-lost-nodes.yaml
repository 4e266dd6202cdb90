# Only reports: marks the pods of a lost node not ready, and sets the node's condition SerfReachable to False for other tools that act on it.
# docs/concepts/healing.md explains when the condition is set.
apiVersion: kserf.io/v1alpha1
kind: SerfHealingPolicy
metadata:
  name: report
spec:
  clusterRef: {namespace: kserf-system, name: fleet}
  mode: Enforce
