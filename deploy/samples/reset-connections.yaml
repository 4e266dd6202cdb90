# Keeps new connections away from an unreachable node, and resets the existing ones once the node is down. The policy only counts the
# connections until mode is Enforce. Both modes need the permissions of kubectl apply -k deploy/healing. See docs/guides/reset-connections.md.
apiVersion: kserf.io/v1alpha1
kind: SerfHealingPolicy
metadata:
  name: connections
spec:
  clusterRef: {namespace: kserf-system, name: fleet}
  traffic:
    resetConnections: {enabled: true}
  mode: Observe
