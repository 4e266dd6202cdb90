# Generated from the operator's RbacRules: RbacManifestsTest says how.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: kserf-reload
  labels: {app.kubernetes.io/part-of: kserf}
rules:
  # Annotate pods, so that their kubelets refresh volumes, and to record reloads. The admission policy kserf-operator-pods refuses other changes.
  - apiGroups: [""]
    resources: [pods]
    verbs: [patch]
  # Run a DaemonSet with the kubelet's pods directory, hostPID and KILL, and delete it when the reloader is turned off.
  - apiGroups: [apps]
    resources: [daemonsets]
    verbs: [delete, run-reloader]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: kserf-reload
  labels: {app.kubernetes.io/part-of: kserf}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: kserf-reload
subjects:
  - kind: ServiceAccount
    name: kserf-operator
    namespace: kserf-system
