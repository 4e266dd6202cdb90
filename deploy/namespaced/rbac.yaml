# Generated from the operator's RbacRules: RbacManifestsTest says how.
# For more namespaces: this once in each, and all of them in KSERF_WATCH_NAMESPACES.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: kserf-operator-clusters
  namespace: kserf-system
  labels: {app.kubernetes.io/part-of: kserf}
rules:
  # Read the custom resources.
  - apiGroups: [kserf.io]
    resources: [serfevents, serfqueries, serfhandlers, serfservices, serfclusters, serfmemberslices]
    verbs: [get, list, watch]
  # Write their status.
  - apiGroups: [kserf.io]
    resources: [serfevents/status, serfqueries/status, serfhandlers/status, serfservices/status, serfclusters/status]
    verbs: [patch]
  # Annotate events and queries, so that restored copies are not sent, and delete them after their ttlAfterFinished.
  - apiGroups: [kserf.io]
    resources: [serfevents, serfqueries]
    verbs: [patch, delete]
  # Write the lists of members.
  - apiGroups: [kserf.io]
    resources: [serfmemberslices]
    verbs: [create, patch, delete]
  # Manage the objects of SerfClusters. The operator never deletes them: garbage collection does.
  - apiGroups: [apps]
    resources: [daemonsets]
    verbs: [get, list, watch, create, patch]
  # Manage the objects of SerfClusters and SerfServices, and read the ConfigMaps and Services that the custom resources name.
  - apiGroups: [""]
    resources: [configmaps, services, serviceaccounts]
    verbs: [get, list, watch, create, patch]
  # The operator's own Secrets, and those that a SerfCluster, SerfEvent, SerfQuery, SerfHandler or SerfHealingPolicy names. The operator reads them by name: it cannot list or watch Secrets.
  - apiGroups: [""]
    resources: [secrets]
    verbs: [get, create, patch]
  # Manage the endpoints of SerfServices. Empty slices are deleted.
  - apiGroups: [discovery.k8s.io]
    resources: [endpointslices]
    verbs: [get, list, watch, create, patch, delete]
  # Watch the agents, and the pods that SerfHandlers select. To update an agent, the operator deletes its pod, and the DaemonSet creates a new one.
  - apiGroups: [""]
    resources: [pods]
    verbs: [get, list, watch, delete]
  # Record Kubernetes Events.
  - apiGroups: [events.k8s.io]
    resources: [events]
    verbs: [create]
  # Let Prometheus find the agents' metrics, if the Prometheus Operator is installed.
  - apiGroups: [monitoring.coreos.com]
    resources: [podmonitors]
    verbs: [get, list, watch, create, patch]
  # Request certificates for SerfClusters with spec.agent.tls.issuerRef.
  - apiGroups: [cert-manager.io]
    resources: [certificates]
    verbs: [create, patch, delete]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: kserf-operator-clusters
  namespace: kserf-system
  labels: {app.kubernetes.io/part-of: kserf}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: kserf-operator-clusters
subjects:
  - kind: ServiceAccount
    name: kserf-operator
    namespace: kserf-system
