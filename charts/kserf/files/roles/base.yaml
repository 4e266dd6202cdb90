# Generated from the operator's RbacRules: RbacManifestsTest says how.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: kserf-operator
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
  # Manage a SerfHealing for each node that is down, also in mode Observe.
  - apiGroups: [kserf.io]
    resources: [serfhealings]
    verbs: [create, patch, delete]
  # Write its status.
  - apiGroups: [kserf.io]
    resources: [serfhealings/status]
    verbs: [patch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: kserf-operator
  labels: {app.kubernetes.io/part-of: kserf}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: kserf-operator
subjects:
  - kind: ServiceAccount
    name: kserf-operator
    namespace: kserf-system
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: kserf-operator-nodes
  labels: {app.kubernetes.io/part-of: kserf}
rules:
  # Read the labels, taints and addresses of nodes.
  - apiGroups: [""]
    resources: [nodes]
    verbs: [get, list, watch]
  # Read the labels of a namespace, for a SerfCluster's spec.allowedNamespaces.
  - apiGroups: [""]
    resources: [namespaces]
    verbs: [get]
  # Read the healing policies, the healings and the fences.
  - apiGroups: [kserf.io]
    resources: [serfhealingpolicies, serfhealings, serffences]
    verbs: [get, list, watch]
  # Write the status of the policies whose SerfCluster this operator manages.
  - apiGroups: [kserf.io]
    resources: [serfhealingpolicies/status]
    verbs: [patch]
  # Record Kubernetes Events of nodes and policies, which are in namespace default.
  - apiGroups: [events.k8s.io]
    resources: [events]
    verbs: [create]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: kserf-operator-nodes
  labels: {app.kubernetes.io/part-of: kserf}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: kserf-operator-nodes
subjects:
  - kind: ServiceAccount
    name: kserf-operator
    namespace: kserf-system
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: kserf-operator
  namespace: kserf-system
  labels: {app.kubernetes.io/part-of: kserf}
rules:
  # The Lease with which operators elect their leader.
  - apiGroups: [coordination.k8s.io]
    resources: [leases]
    verbs: [get, create, update, patch]
  # Delete a standby's pod if it shares the leader's node, so that it moves to another.
  - apiGroups: [""]
    resources: [pods]
    verbs: [list, delete]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: kserf-operator
  namespace: kserf-system
  labels: {app.kubernetes.io/part-of: kserf}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: kserf-operator
subjects:
  - kind: ServiceAccount
    name: kserf-operator
    namespace: kserf-system
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: kserf-node-leases
  namespace: kube-node-lease
  labels: {app.kubernetes.io/part-of: kserf}
rules:
  # Read the Leases that kubelets renew.
  - apiGroups: [coordination.k8s.io]
    resources: [leases]
    verbs: [get, list, watch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: kserf-node-leases
  namespace: kube-node-lease
  labels: {app.kubernetes.io/part-of: kserf}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: kserf-node-leases
subjects:
  - kind: ServiceAccount
    name: kserf-operator
    namespace: kserf-system
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: kserf-view
  labels: {rbac.authorization.k8s.io/aggregate-to-view: "true", app.kubernetes.io/part-of: kserf}
rules:
  # Users with role view may read the custom resources.
  - apiGroups: [kserf.io]
    resources: [serfevents, serfqueries, serfhandlers, serfservices, serfclusters, serfmemberslices, serfhealingpolicies, serfhealings, serffences]
    verbs: [get, list, watch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: kserf-edit
  labels: {rbac.authorization.k8s.io/aggregate-to-edit: "true", app.kubernetes.io/part-of: kserf}
rules:
  # Users with role edit or admin may write these kinds. A SerfCluster runs pods on the host network, so it is for administrators.
  - apiGroups: [kserf.io]
    resources: [serfevents, serfqueries, serfhandlers, serfservices]
    verbs: [create, update, patch, delete, deletecollection]
---
# Limits a permission, so that its holder cannot use it to gain more.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: kserf-operator-writes
  labels: {app.kubernetes.io/part-of: kserf}
spec:
  matchConstraints: # With the defaults, so that kubectl apply finds no difference.
    matchPolicy: Equivalent
    namespaceSelector: {}
    objectSelector: {}
    resourceRules:
      - apiGroups: ["", apps, cert-manager.io, discovery.k8s.io, monitoring.coreos.com]
        apiVersions: ["*"]
        operations: [CREATE, UPDATE, DELETE]
        scope: "*"
        resources: [certificates, configmaps, daemonsets, endpointslices, podmonitors, secrets, serviceaccounts, services]
  matchConditions:
    - name: by-the-operator
      expression: request.userInfo.username == "system:serviceaccount:kserf-system:kserf-operator"
  variables:
    - name: pod
      expression: dyn(object).spec.template.spec
    - name: mayRunReloader
      expression: authorizer.requestResource.check("run-reloader").allowed()
  validations:
    - message: the operator may change only its own objects
      expression: >-
        oldObject == null
        || oldObject.metadata.?labels["app.kubernetes.io/managed-by"].orValue("") == "kserf-operator"
        || oldObject.metadata.?ownerReferences.orValue([]).exists(owner, owner.apiVersion.startsWith("kserf.io/"))
        || request.kind.kind == "EndpointSlice" && request.operation == "UPDATE"
        && authorizer.requestResource.check("set-readiness").allowed()
        && object.metadata.?labels == oldObject.metadata.?labels
        && object.metadata.?ownerReferences == oldObject.metadata.?ownerReferences
        && dyn(object).?ports == dyn(oldObject).?ports
        && dyn(object).endpoints.map(endpoint, endpoint.addresses)
        == dyn(oldObject).endpoints.map(endpoint, endpoint.addresses)
    - message: the operator may not create tokens of ServiceAccounts
      expression: request.kind.kind != "Secret" || dyn(object).type == "Opaque"
    - message: the operator may run only pods without privileges, tokens and files of the host
      expression: >-
        request.kind.kind != "DaemonSet" || request.operation == "DELETE"
        || !variables.pod.automountServiceAccountToken
        && variables.pod.?volumes.orValue([]).all(volume, has(volume.configMap) || has(volume.secret) || has(volume.emptyDir)
        || has(volume.hostPath) && variables.mayRunReloader
        && volume.hostPath.path.endsWith("/pods") && volume.hostPath.type == "DirectoryOrCreate"
        && variables.pod.containers.all(container, container.?volumeMounts.orValue([]).all(mount, mount.name != volume.name
        || mount.?readOnly.orValue(false) && mount.?mountPropagation.orValue("") != "Bidirectional"
        && !has(mount.subPath) && !has(mount.subPathExpr))))
        && !has(variables.pod.initContainers) && (!has(variables.pod.hostPID) || variables.mayRunReloader) && !has(variables.pod.hostIPC)
        && !has(variables.pod.securityContext.windowsOptions)
        && variables.pod.containers.map(container, container.securityContext).all(context,
        !context.allowPrivilegeEscalation && !has(context.windowsOptions)
        && context.capabilities.drop == ["ALL"] && (!has(context.capabilities.add)
        || context.capabilities.add == ["KILL"] && variables.mayRunReloader
        || context.capabilities.add == ["NET_ADMIN", "NET_RAW"] && authorizer.requestResource.check("add-capabilities").allowed()))
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: kserf-operator-writes
  labels: {app.kubernetes.io/part-of: kserf}
spec:
  policyName: kserf-operator-writes
  validationActions: [Deny]
---
# Limits a permission, so that its holder cannot use it to gain more.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: kserf-operator-healings
  labels: {app.kubernetes.io/part-of: kserf}
spec:
  matchConstraints: # With the defaults, so that kubectl apply finds no difference.
    matchPolicy: Equivalent
    namespaceSelector: {}
    objectSelector: {}
    resourceRules:
      - apiGroups: [kserf.io]
        apiVersions: ["*"]
        operations: [CREATE, UPDATE, DELETE]
        scope: "*"
        resources: [serfhealings, serfhealings/status, serffences, serffences/status, serfhealingpolicies/status]
  matchConditions:
    - name: by-the-operator
      expression: request.userInfo.username == "system:serviceaccount:kserf-system:kserf-operator"
  validations:
    - message: the operator may write only for the SerfClusters that it manages
      expression: >-
        authorizer.group("kserf.io").resource("serfclusters").subresource("status")
        .namespace(dyn(oldObject == null ? object : oldObject).spec.clusterRef.namespace).check("patch").allowed()
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: kserf-operator-healings
  labels: {app.kubernetes.io/part-of: kserf}
spec:
  policyName: kserf-operator-healings
  validationActions: [Deny]
---
# Limits a permission, so that its holder cannot use it to gain more.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: kserf-operator-pods
  labels: {app.kubernetes.io/part-of: kserf}
spec:
  matchConstraints: # With the defaults, so that kubectl apply finds no difference.
    matchPolicy: Equivalent
    namespaceSelector: {}
    objectSelector: {}
    resourceRules:
      - apiGroups: [""]
        apiVersions: ["*"]
        operations: [UPDATE]
        scope: "*"
        resources: [pods]
  matchConditions:
    - name: by-the-operator
      expression: request.userInfo.username == "system:serviceaccount:kserf-system:kserf-operator"
  variables:
    - name: after
      expression: object.metadata.?annotations.orValue({})
    - name: before
      expression: oldObject.metadata.?annotations.orValue({})
    - name: labelsAfter
      expression: object.metadata.?labels.orValue({})
    - name: labelsBefore
      expression: oldObject.metadata.?labels.orValue({})
    - name: mayDetach
      expression: authorizer.requestResource.check("detach").allowed()
    - name: writable
      expression: >-
        ["kserf.io/refresh-time"] + (variables.mayDetach ? ["kserf.io/pod-template-hash", "kserf.io/detached-by"] : [])
  validations:
    - message: the operator may change only its own annotations of a pod
      expression: >-
        object.spec == oldObject.spec
        && object.metadata.?finalizers == oldObject.metadata.?finalizers
        && object.metadata.?generateName == oldObject.metadata.?generateName
        && [variables.before, variables.after].all(keys, keys.all(key, key in variables.writable
        || key.startsWith("reload.kserf.io/") || variables.after[?key] == variables.before[?key]))
    - message: the operator may change only the label pod-template-hash of a pod, by moving its value to an annotation and back
      expression: >-
        [variables.labelsBefore, variables.labelsAfter].all(keys, keys.all(key,
        (variables.mayDetach && key == "pod-template-hash") || variables.labelsAfter[?key] == variables.labelsBefore[?key]))
        && [variables.labelsAfter[?"pod-template-hash"], variables.after[?"kserf.io/pod-template-hash"]].all(hash,
        !hash.hasValue() || hash == variables.labelsBefore[?"pod-template-hash"] || hash == variables.before[?"kserf.io/pod-template-hash"])
    - message: the operator may change only whether a ReplicaSet or a Deployment controls a pod
      expression: >-
        object.metadata.?ownerReferences == oldObject.metadata.?ownerReferences
        || (variables.mayDetach && has(object.metadata.ownerReferences) && has(oldObject.metadata.ownerReferences)
        && [[object, oldObject], [oldObject, object]].all(pair, pair[0].metadata.ownerReferences.all(owner,
        pair[1].metadata.ownerReferences.exists(other, owner == other || (other.kind == "ReplicaSet" && (owner.kind == "Deployment"
        || [owner.apiVersion, owner.kind, owner.name, owner.uid] == [other.apiVersion, other.kind, other.name, other.uid]))))))
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: kserf-operator-pods
  labels: {app.kubernetes.io/part-of: kserf}
spec:
  policyName: kserf-operator-pods
  validationActions: [Deny]
---
# Limits a permission, so that its holder cannot use it to gain more.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: kserf-pod-templates
  labels: {app.kubernetes.io/part-of: kserf}
spec:
  matchConstraints: # With the defaults, so that kubectl apply finds no difference.
    matchPolicy: Equivalent
    namespaceSelector: {}
    objectSelector: {}
    resourceRules:
      - apiGroups: [kserf.io]
        apiVersions: ["*"]
        operations: [CREATE, UPDATE]
        scope: "*"
        resources: [serfclusters]
  validations:
    - message: only users who may create pods in this namespace can change a spec that has a podTemplate or enables the reloader
      expression: >-
        !has(object.spec.agent.podTemplate) && !object.spec.?reloader.?enabled.orValue(false)
        || oldObject != null && object.spec == oldObject.spec
        || authorizer.group("").resource("pods").namespace(request.namespace).check("create").allowed()
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: kserf-pod-templates
  labels: {app.kubernetes.io/part-of: kserf}
spec:
  policyName: kserf-pod-templates
  validationActions: [Deny]
