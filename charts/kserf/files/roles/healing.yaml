# Generated from the operator's RbacRules: RbacManifestsTest says how.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: kserf-healing
  labels: {app.kubernetes.io/part-of: kserf}
rules:
  # Manage a SerfHealing for each node that is down, also in mode Observe.
  - apiGroups: [kserf.io]
    resources: [serfhealings]
    verbs: [create, patch, delete]
  # Write its status.
  - apiGroups: [kserf.io]
    resources: [serfhealings/status]
    verbs: [patch]
  # Set conditions and taints, cordon nodes, and record in an annotation which policy did it.
  - apiGroups: [""]
    resources: [nodes, nodes/status]
    verbs: [patch]
  # Send user events about nodes that are lost or cordoned.
  - apiGroups: [kserf.io]
    resources: [serfevents]
    verbs: [create]
  # markPodsNotReady: list the pods of a node.
  - apiGroups: [""]
    resources: [pods]
    verbs: [list]
  # markPodsNotReady: find out how Services route their requests.
  - apiGroups: [""]
    resources: [services]
    verbs: [get, list]
  # markPodsNotReady: find the last endpoints of Services, which are not marked early.
  - apiGroups: [discovery.k8s.io]
    resources: [endpointslices]
    verbs: [list]
  # markPodsNotReady: find rollouts that a mark would advance.
  - apiGroups: [apps]
    resources: [daemonsets]
    verbs: [list]
  # markPodsNotReady: mark the pods of a lost node not ready.
  - apiGroups: [""]
    resources: [pods/status]
    verbs: [patch]
  # markPodsNotReady, optional: mark the pods' endpoints not ready while no controller-manager leads. Their addresses cannot be changed.
  - apiGroups: [discovery.k8s.io]
    resources: [endpointslices]
    verbs: [patch, set-readiness]
  # resetConnections: find the addresses of pods.
  - apiGroups: [""]
    resources: [pods]
    verbs: [list]
  # resetConnections: run a DaemonSet with NET_ADMIN and NET_RAW, and delete it when no policy needs it.
  - apiGroups: [apps]
    resources: [daemonsets]
    verbs: [delete, add-capabilities]
  # grayFailures: find the addresses of a suspect node's pods.
  - apiGroups: [""]
    resources: [pods]
    verbs: [list]
  # grayFailures: set the condition SerfDegraded.
  - apiGroups: [""]
    resources: [nodes/status]
    verbs: [patch]
  # grayFailures: delete the canaries when they are turned off.
  - apiGroups: [apps]
    resources: [daemonsets]
    verbs: [delete]
  # Step replacePods: check whether a Deployment allows an additional pod.
  - apiGroups: [apps]
    resources: [replicasets, deployments]
    verbs: [get]
  # Step replacePods: find Services that a detached pod would leave.
  - apiGroups: [""]
    resources: [services]
    verbs: [list]
  # Step replacePods: detach pods from their ReplicaSets. The admission policy kserf-operator-pods refuses other changes.
  - apiGroups: [""]
    resources: [pods]
    verbs: [list, patch, detach]
  # Step replacePods: delete the old pod or its replacement, once the other pod works.
  - apiGroups: [""]
    resources: [pods]
    verbs: [delete]
  # Step evict: list the pods of a node.
  - apiGroups: [""]
    resources: [pods]
    verbs: [list]
  # Step evict: check whether a Deployment allows an additional pod.
  - apiGroups: [apps]
    resources: [replicasets, deployments]
    verbs: [get]
  # Step evict: evict pods, within their PodDisruptionBudgets.
  - apiGroups: [""]
    resources: [pods/eviction]
    verbs: [create]
  # Step fence: manage a SerfFence for each node that is to be turned off.
  - apiGroups: [kserf.io]
    resources: [serffences]
    verbs: [create, patch, delete]
  # Step fence: write its status.
  - apiGroups: [kserf.io]
    resources: [serffences/status]
    verbs: [patch]
  # Step fence: find the API servers before a control plane node is turned off.
  - apiGroups: [discovery.k8s.io]
    resources: [endpointslices]
    verbs: [get]
  # Step fence: find and release the Leases that the machine held.
  - apiGroups: [coordination.k8s.io]
    resources: [leases]
    verbs: [list, patch]
  # Step fence: delete the pods of a machine that is off, without waiting for its kubelet.
  - apiGroups: [""]
    resources: [pods]
    verbs: [list, delete]
  # Step fence: mark these pods failed, so that they are replaced.
  - apiGroups: [""]
    resources: [pods/status]
    verbs: [patch]
  # Step job: run Jobs, and delete those that still run when their node is back.
  - apiGroups: [batch]
    resources: [jobs]
    verbs: [get, list, create, delete]
  # Step deleteMachine: delete the node's Machine, if Cluster API is installed.
  - apiGroups: [cluster.x-k8s.io]
    resources: [machines]
    verbs: [get, delete]
  # Step deleteMachine: check whether these are paused.
  - apiGroups: [cluster.x-k8s.io]
    resources: [machinesets, clusters]
    verbs: [get]
  # Step deleteMachine after a fence: check whether volumes are still attached to the node.
  - apiGroups: [storage.k8s.io]
    resources: [volumeattachments]
    verbs: [list]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: kserf-healing
  labels: {app.kubernetes.io/part-of: kserf}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: kserf-healing
subjects:
  - kind: ServiceAccount
    name: kserf-operator
    namespace: kserf-system
