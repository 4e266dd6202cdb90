# Keeps new pods off a node that is down, replaces the pods of its Deployments if they consent, and sends the cluster an event. Only Kubernetes
# moves the other pods. The policy needs no credentials. It only records what it would do until mode is Enforce, which needs the permissions of
# kubectl apply -k deploy/healing. docs/concepts/healing.md explains the decisions and their prices.
apiVersion: kserf.io/v1alpha1
kind: SerfHealingPolicy
metadata:
  name: heal
spec:
  clusterRef: {namespace: kserf-system, name: fleet}
  steps:
    - taint: {}  # status-taint.cluster-autoscaler.kubernetes.io/kserf-unreachable:NoSchedule
    - replacePods: {}  # at once if a Deployment has no working pod left, and otherwise after a minute
      timeout: 5s  # so that a refused request does not delay the next steps
    - event: {name: node-lost, undoName: node-back}
  mode: Observe
