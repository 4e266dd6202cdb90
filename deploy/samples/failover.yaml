# Moves a database off a node that is down: resets the connections to the node, turns the machine off, releases its Leases, pods and volumes, and
# turns it on again. combined.yaml adds half-dead nodes. Each node needs a Secret bmc-NODE in kserf-system, with the keys url, username and
# password. The policy needs the permissions of kubectl apply -k deploy/healing, and only records what it would do until mode is Enforce.
# docs/guides/fail-over-a-database.md explains each step.
apiVersion: kserf.io/v1alpha1
kind: SerfHealingPolicy
metadata:
  name: failover
spec:
  clusterRef: {namespace: kserf-system, name: fleet}
  traffic:
    resetConnections: {enabled: true}
  steps:
    - taint: {}  # keeps new pods away until the node has been back for a minute
    - replacePods: {}  # replaces the pods of Deployments that consent; the fence releases all others
      timeout: 5s
    - after: 30s  # longer than your nodes can pause or disconnect, because a node that is silent for this long is turned off
      fence:
        methods:
          - redfish: {secretRef: {name: bmc-$(KSERF_NODE)}}
      timeout: 1m  # for one request to take effect
  mode: Observe
