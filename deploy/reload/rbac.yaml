# Generated from the operator's RbacRules: RbacManifestsTest says how.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: kserf-reload
  labels: {app.kubernetes.io/part-of: kserf}
rules:
  # Annotate pods, so that their kubelets refresh changed ConfigMaps. The admission policy kserf-operator-pods allows only one annotation.
  - apiGroups: [""]
    resources: [pods]
    verbs: [patch]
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
