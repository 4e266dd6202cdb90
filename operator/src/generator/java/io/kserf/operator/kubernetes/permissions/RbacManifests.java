package io.kserf.operator.kubernetes.permissions;

import io.kserf.operator.common.resources.ResourceNames;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The roles of the operator as they follow from its {@link RbacRules}. */
final class RbacManifests {
  private static final String API = "rbac.authorization.k8s.io";
  private static final String HOME = "kserf-system";

  private static final String GENERATED =
      "# Generated from the operator's RbacRules: RbacManifestsTest says how.\n";

  private static final String BY_THE_OPERATOR =
      """
      matchConditions:
        - name: by-the-operator
          expression: request.userInfo.username == "system:serviceaccount:kserf-system:kserf-operator"
      """;

  /**
   * A pod template can mount any Secret, which the image or a handler could then read. The
   * reloader's image can read the Secrets of all pods on its node.
   */
  private static final String TEMPLATE_POLICY =
      admissionPolicy(
          "kserf-pod-templates",
          "kserf.io",
          "CREATE, UPDATE",
          "serfclusters",
          """
      validations:
        - message: only users who may create pods in this namespace can change a spec that has a podTemplate or enables the reloader
          expression: >-
            !has(object.spec.agent.podTemplate) && !object.spec.?reloader.?enabled.orValue(false)
            || oldObject != null && object.spec == oldObject.spec
            || authorizer.group("").resource("pods").namespace(request.namespace).check("create").allowed()
      """);

  /**
   * Roles cannot tell the operator's objects from others, as users choose their names. If a field
   * that an expression reads is missing, the write is refused, too.
   */
  private static final String WRITE_POLICY =
      admissionPolicy(
          "kserf-operator-writes",
          "\"\", apps, cert-manager.io, discovery.k8s.io, monitoring.coreos.com",
          "CREATE, UPDATE, DELETE",
          "certificates, configmaps, daemonsets, endpointslices, podmonitors, secrets, serviceaccounts, services",
          BY_THE_OPERATOR
              + """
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
      """);

  /** These kinds are cluster-scoped, so a role cannot tie an operator to its own namespaces. */
  private static final String HEALING_POLICY =
      admissionPolicy(
          "kserf-operator-healings",
          "kserf.io",
          "CREATE, UPDATE, DELETE",
          "serfhealings, serfhealings/status, serffences, serffences/status, serfhealingpolicies/status",
          BY_THE_OPERATOR
              + """
      validations:
        - message: the operator may write only for the SerfClusters that it manages
          expression: >-
            authorizer.group("kserf.io").resource("serfclusters").subresource("status")
            .namespace(dyn(oldObject == null ? object : oldObject).spec.clusterRef.namespace).check("patch").allowed()
      """);

  private static final String POD_POLICY =
      admissionPolicy(
          "kserf-operator-pods",
          "\"\"",
          "UPDATE",
          "pods",
          BY_THE_OPERATOR
              + """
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
      """);

  private RbacManifests() {}

  /**
   * The chart's role files by path. KustomizeFilesTest copies them to the kustomize directories.
   */
  static Map<String, String> generate() {
    return Map.of(
        "charts/kserf/files/roles/base.yaml",
        GENERATED + base(),
        "charts/kserf/files/roles/namespaced.yaml",
        namespaced(),
        "charts/kserf/files/roles/healing.yaml",
        healing(),
        "charts/kserf/files/roles/reload.yaml",
        reload());
  }

  private static String admissionPolicy(
      String name, String groups, String operations, String resources, String rules) {
    return """
    # Limits a permission, so that its holder cannot use it to gain more.
    apiVersion: admissionregistration.k8s.io/v1
    kind: ValidatingAdmissionPolicy
    metadata:
      name: %1$s
      labels: {app.kubernetes.io/part-of: kserf}
    spec:
      matchConstraints: # With the defaults, so that kubectl apply finds no difference.
        matchPolicy: Equivalent
        namespaceSelector: {}
        objectSelector: {}
        resourceRules:
          - apiGroups: [%2$s]
            apiVersions: ["*"]
            operations: [%3$s]
            scope: "*"
            resources: [%4$s]
    %5$s---
    apiVersion: admissionregistration.k8s.io/v1
    kind: ValidatingAdmissionPolicyBinding
    metadata:
      name: %1$s
      labels: {app.kubernetes.io/part-of: kserf}
    spec:
      policyName: %1$s
      validationActions: [Deny]
    """
        .formatted(name, groups, operations, resources, rules.indent(2));
  }

  /** The chart binds this role in each of its watchNamespaces instead, if it has any. */
  private static String reload() {
    var name = "kserf-reload";
    return String.join(
        "---\n",
        GENERATED + role("ClusterRole", name, null, RbacRules.reload()),
        binding("ClusterRole", name, null));
  }

  private static String base() {
    return String.join(
        "---\n",
        role(
            "ClusterRole",
            "kserf-operator",
            null,
            RbacRules.inEachNamespace(),
            RbacRules.inEachNamespaceIfUsed(),
            RbacRules.healingRecords()),
        binding("ClusterRole", "kserf-operator", null),
        role("ClusterRole", "kserf-operator-nodes", null, RbacRules.clusterWide()),
        binding("ClusterRole", "kserf-operator-nodes", null),
        role("Role", "kserf-operator", HOME, RbacRules.inOperatorNamespace()),
        binding("Role", "kserf-operator", HOME),
        role("Role", "kserf-node-leases", ResourceNames.NODE_LEASES, RbacRules.kubeletLeases()),
        binding("Role", "kserf-node-leases", ResourceNames.NODE_LEASES),
        aggregated(role("ClusterRole", "kserf-view", null, RbacRules.ofViewers()), "view"),
        aggregated(role("ClusterRole", "kserf-edit", null, RbacRules.ofEditors()), "edit"),
        WRITE_POLICY,
        HEALING_POLICY,
        POD_POLICY,
        TEMPLATE_POLICY);
  }

  /** Aggregates a role to a built-in role. The admin role includes edit, and edit includes view. */
  private static String aggregated(String role, String part) {
    return role.replace(
        "labels: {",
        "labels: {rbac.authorization.k8s.io/aggregate-to-%s: \"true\", ".formatted(part));
  }

  private static String namespaced() {
    return String.join(
        "---\n",
        GENERATED
            + """
        # For more namespaces: this once in each, and all of them in KSERF_WATCH_NAMESPACES.
        """
            + role(
                "Role",
                "kserf-operator-clusters",
                HOME,
                RbacRules.inEachNamespace(),
                RbacRules.inEachNamespaceIfUsed()),
        binding("Role", "kserf-operator-clusters", HOME));
  }

  private static String healing() {
    return String.join(
        "---\n",
        GENERATED
            + role(
                "ClusterRole",
                "kserf-healing",
                null,
                RbacRules.healingRecords(),
                RbacRules.healing(),
                RbacRules.podReadiness(),
                RbacRules.endpointReadiness(),
                RbacRules.connectionResets(),
                RbacRules.grayFailures(),
                RbacRules.healingByReplacement(),
                RbacRules.healingByEviction(),
                RbacRules.healingByFences(),
                RbacRules.healingByJobs(),
                RbacRules.healingByMachines()),
        binding("ClusterRole", "kserf-healing", null));
  }

  @SafeVarargs
  private static String role(
      String kind, String name, @Nullable String namespace, List<RbacRule>... permissions) {
    var text = new StringBuilder(head(kind, name, namespace)).append("rules:\n");
    for (var part : permissions) {
      for (var rule : part) {
        text.append("  # ").append(rule.why()).append('\n');
        text.append(
            "  - apiGroups: [%s]%n".formatted(rule.group().isEmpty() ? "\"\"" : rule.group()));
        text.append("    resources: [%s]%n".formatted(String.join(", ", rule.resources())));

        text.append("    verbs: [%s]%n".formatted(String.join(", ", rule.verbs())));
      }
    }
    return text.toString();
  }

  private static String binding(String role, String name, @Nullable String namespace) {
    return head(role + "Binding", name, namespace)
        + """
        roleRef:
          apiGroup: %s
          kind: %s
          name: %s
        subjects:
          - kind: ServiceAccount
            name: kserf-operator
            namespace: %s
        """
            .formatted(API, role, name, HOME);
  }

  private static String head(String kind, String name, @Nullable String namespace) {
    return """
        apiVersion: %s/v1
        kind: %s
        metadata:
          name: %s
        %s  labels: {app.kubernetes.io/part-of: kserf}
        """
        .formatted(API, kind, name, namespace == null ? "" : "  namespace: " + namespace + "\n");
  }
}
