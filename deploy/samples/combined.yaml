# One policy for dead nodes, half-dead nodes and databases: it combines serfhealingpolicy.yaml, gray-failures.yaml and failover.yaml. Each node
# needs a Secret bmc-NODE in kserf-system; docs/guides/fail-over-a-database.md shows that Secret, and the fences for clouds. The policy needs the
# permissions of kubectl apply -k deploy/healing, and only records what it would do until mode is Enforce.
apiVersion: kserf.io/v1alpha1
kind: SerfHealingPolicy
metadata:
  name: combined
spec:
  clusterRef: {namespace: kserf-system, name: fleet}
  traffic:
    resetConnections: {enabled: true}
  grayFailures:  # for a node that works only in part, which is never fenced
    enabled: true
    nodeConditions:  # node-problem-detector sets these conditions
      - {type: KernelDeadlock}
      - {type: ReadonlyFilesystem}
    steps:
      - taint: {key: status-taint.cluster-autoscaler.kubernetes.io/kserf-degraded}
      - replacePods: {}
        timeout: 5s
  steps:  # for a node that is down
    - taint: {}
    - replacePods: {}
      timeout: 5s
    - event: {name: node-lost, undoName: node-back}
      timeout: 5s  # so that the event does not delay the fence
    - after: 30s  # longer than your nodes can pause or disconnect, because a node that is silent for this long is turned off
      fence:
        methods:
          - redfish: {secretRef: {name: bmc-$(KSERF_NODE)}}
      timeout: 1m
  mode: Observe
