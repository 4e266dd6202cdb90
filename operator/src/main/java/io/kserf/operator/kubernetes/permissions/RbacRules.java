package io.kserf.operator.kubernetes.permissions;

import io.kserf.api.v1alpha1.healing.Fence;
import io.kserf.api.v1alpha1.healing.HealingJob;
import io.kserf.api.v1alpha1.healing.HealingStep;
import io.kserf.api.v1alpha1.healing.HealingWebhook;
import io.kserf.operator.common.resources.ResourceNames;
import java.util.List;
import java.util.stream.Stream;

/**
 * All RBAC permissions of the operator. The roles in the manifests are generated from these rules,
 * tests run the operator with exactly these permissions, and an operator that lacks one reports it
 * at startup.
 */
final class RbacRules {
  private static final String KSERF = "kserf.io";

  /** The kinds that any namespace may use. */
  private static final List<String> TENANT_KINDS =
      List.of("serfevents", "serfqueries", "serfhandlers", "serfservices");

  /** The namespaced kinds that users write. */
  private static final List<String> USER_KINDS = plus(TENANT_KINDS, "serfclusters");

  private static final List<String> READ = List.of("get", "list", "watch");
  private static final List<String> MANAGE = plus(READ, "create", "patch");

  private RbacRules() {}

  private static List<String> plus(List<String> list, String... more) {
    return Stream.concat(list.stream(), Stream.of(more)).toList();
  }

  /** The rules for every namespace whose resources the operator manages. */
  static List<RbacRule> inEachNamespace() {
    return List.of(
        new RbacRule(
            "Read the custom resources.", KSERF, plus(USER_KINDS, "serfmemberslices"), READ),
        RbacRule.to(
            "Write their status.",
            KSERF,
            USER_KINDS.stream().map(kind -> kind + "/status").toList(),
            "patch"),
        RbacRule.to(
            "Annotate events and queries, so that restored copies are not sent, and delete them after their ttlAfterFinished.",
            KSERF,
            List.of("serfevents", "serfqueries"),
            "patch",
            "delete"),
        RbacRule.to(
            "Write the lists of members.",
            KSERF,
            List.of("serfmemberslices"),
            "create",
            "patch",
            "delete"),
        new RbacRule(
            "Manage the objects of SerfClusters. The operator never deletes them: garbage"
                + " collection does.",
            "apps",
            List.of("daemonsets"),
            MANAGE),
        new RbacRule(
            "Manage the objects of SerfClusters and SerfServices, and read the ConfigMaps and Services that the custom resources name.",
            "",
            List.of("configmaps", "services", "serviceaccounts"),
            MANAGE),
        RbacRule.to(
            "The operator's own Secrets, and those that a SerfCluster, SerfEvent,"
                + " SerfQuery, SerfHandler or SerfHealingPolicy names. The operator reads them by name: it"
                + " cannot list or watch Secrets.",
            "",
            List.of("secrets"),
            "get",
            "create",
            "patch"),
        new RbacRule(
            "Manage the endpoints of SerfServices. Empty slices are deleted.",
            "discovery.k8s.io",
            List.of("endpointslices"),
            plus(MANAGE, "delete")),
        RbacRule.to(
            "Watch the agents, and the pods that SerfHandlers select. To update an agent, the operator deletes its pod, and the"
                + " DaemonSet creates a new one.",
            "",
            List.of("pods"),
            "get",
            "list",
            "watch",
            "delete"),
        RbacRule.to("Record Kubernetes Events.", "events.k8s.io", List.of("events"), "create"));
  }

  /** Like {@link #inEachNamespace}, but for optional features. */
  static List<RbacRule> inEachNamespaceIfUsed() {
    return List.of(
        new RbacRule(
            "Let Prometheus find the agents' metrics, if the Prometheus Operator is"
                + " installed.",
            "monitoring.coreos.com",
            List.of("podmonitors"),
            MANAGE),
        RbacRule.to(
            "Request certificates for SerfClusters with spec.agent.tls.issuerRef.",
            "cert-manager.io",
            List.of("certificates"),
            "create",
            "patch",
            "delete"));
  }

  /** The rules that are aggregated to the built-in view role. */
  static List<RbacRule> ofViewers() {
    return List.of(
        new RbacRule(
            "Users with role view may read the custom resources.",
            KSERF,
            plus(
                USER_KINDS,
                "serfmemberslices",
                "serfhealingpolicies",
                "serfhealings",
                "serffences"),
            READ));
  }

  /**
   * The rules that are aggregated to the built-in edit role, which can already write Secrets and
   * DaemonSets.
   */
  static List<RbacRule> ofEditors() {
    return List.of(
        RbacRule.to(
            "Users with role edit or admin may write these kinds. A SerfCluster runs pods on the host network, so it is for administrators.",
            KSERF,
            TENANT_KINDS,
            "create",
            "update",
            "patch",
            "delete",
            "deletecollection"));
  }

  /** The rules for cluster-scoped resources. */
  static List<RbacRule> clusterWide() {
    return List.of(
        new RbacRule("Read the labels, taints and addresses of nodes.", "", List.of("nodes"), READ),
        RbacRule.to(
            "Read the labels of a namespace, for a SerfCluster's spec.allowedNamespaces.",
            "",
            List.of("namespaces"),
            "get"),
        new RbacRule(
            "Read the healing policies, the healings and the fences.",
            KSERF,
            List.of("serfhealingpolicies", "serfhealings", "serffences"),
            READ),
        RbacRule.to(
            "Write the status of the policies whose SerfCluster this operator manages.",
            KSERF,
            List.of("serfhealingpolicies/status"),
            "patch"),
        RbacRule.to(
            "Record Kubernetes Events of nodes and policies, which are in namespace default.",
            "events.k8s.io",
            List.of("events"),
            "create"));
  }

  /**
   * The rules for every SerfHealingPolicy. An operator with watchNamespaces gets them only if
   * healing is enabled, because a team may control its token.
   */
  static List<RbacRule> healingRecords() {
    return List.of(
        RbacRule.to(
            "Manage a SerfHealing for each node that is down, also in mode Observe.",
            KSERF,
            List.of("serfhealings"),
            "create",
            "patch",
            "delete"),
        RbacRule.to("Write its status.", KSERF, List.of("serfhealings/status"), "patch"));
  }

  /**
   * The optional rules for SerfHandlers with {@code reload}. The operator's admission policy checks
   * the verb {@code run-reloader}.
   */
  static List<RbacRule> reload() {
    return List.of(
        RbacRule.to(
            "Annotate pods, so that their kubelets refresh volumes, and to record reloads. The admission policy kserf-operator-pods refuses other changes.",
            "",
            List.of("pods"),
            "patch"),
        RbacRule.to(
            "Run a DaemonSet with the kubelet's pods directory, hostPID and KILL, and delete it when the reloader is turned off.",
            "apps",
            List.of("daemonsets"),
            "delete",
            "run-reloader"));
  }

  /**
   * The rules that let SerfHealingPolicies change nodes. They are installed only if healing is
   * enabled.
   */
  static List<RbacRule> healing() {
    return List.of(
        RbacRule.to(
            "Set conditions and taints, cordon nodes, and record in an annotation which"
                + " policy did it.",
            "",
            List.of("nodes", "nodes/status"),
            "patch"),
        RbacRule.to(
            "Send user events about nodes that are lost or cordoned.",
            KSERF,
            List.of("serfevents"),
            "create"));
  }

  /** The additional rules for one step; empty if {@link #healing} is enough. */
  static List<RbacRule> healing(HealingStep.Action action) {
    return switch (action) {
      case HealingStep.ReplacePods _ -> healingByReplacement();
      case HealingStep.Eviction _ -> healingByEviction();

      case HealingJob _ -> healingByJobs();
      case HealingStep.DeleteMachine _ -> healingByMachines();

      case Fence fence ->
          fence.runsJobs()
              ? Stream.concat(healingByFences().stream(), healingByJobs().stream()).toList()
              : healingByFences();
      case HealingStep.NodeTaint _,
          HealingStep.Cordon _,
          HealingStep.UserEventStep _,
          HealingWebhook _ ->
          List.of();
    };
  }

  /** The rules for SerfHealingPolicies with {@code markPodsNotReady}. */
  static List<RbacRule> podReadiness() {
    return List.of(
        RbacRule.to("markPodsNotReady: list the pods of a node.", "", List.of("pods"), "list"),
        RbacRule.to(
            "markPodsNotReady: find out how Services route their requests.",
            "",
            List.of("services"),
            "get",
            "list"),
        RbacRule.to(
            "markPodsNotReady: find the last endpoints of Services, which are not marked early.",
            "discovery.k8s.io",
            List.of("endpointslices"),
            "list"),
        RbacRule.to(
            "markPodsNotReady: find rollouts that a mark would advance.",
            "apps",
            List.of("daemonsets"),
            "list"),
        RbacRule.to(
            "markPodsNotReady: mark the pods of a lost node not ready.",
            "",
            List.of("pods/status"),
            "patch"));
  }

  /**
   * Optional rules for {@code markPodsNotReady}. The operator's admission policy checks the verb
   * {@code set-readiness}.
   */
  static List<RbacRule> endpointReadiness() {
    return List.of(
        RbacRule.to(
            "markPodsNotReady, optional: mark the pods' endpoints not ready while no"
                + " controller-manager leads. Their addresses cannot be changed.",
            "discovery.k8s.io",
            List.of("endpointslices"),
            "patch",
            "set-readiness"));
  }

  /** The operator's admission policy checks the verb {@code detach}. */
  static List<RbacRule> healingByReplacement() {
    return List.of(
        RbacRule.to(
            "Step replacePods: check whether a Deployment allows an additional pod.",
            "apps",
            List.of("replicasets", "deployments"),
            "get"),
        RbacRule.to(
            "Step replacePods: find Services that a detached pod would leave.",
            "",
            List.of("services"),
            "list"),
        RbacRule.to(
            "Step replacePods: detach pods from their ReplicaSets. The admission policy kserf-operator-pods refuses other changes.",
            "",
            List.of("pods"),
            "list",
            "patch",
            "detach"),
        RbacRule.to(
            "Step replacePods: delete the old pod or its replacement, once the other pod works.",
            "",
            List.of("pods"),
            "delete"));
  }

  static List<RbacRule> healingByEviction() {
    return List.of(
        RbacRule.to("Step evict: list the pods of a node.", "", List.of("pods"), "list"),
        RbacRule.to(
            "Step evict: check whether a Deployment allows an additional pod.",
            "apps",
            List.of("replicasets", "deployments"),
            "get"),
        RbacRule.to(
            "Step evict: evict pods, within their PodDisruptionBudgets.",
            "",
            List.of("pods/eviction"),
            "create"));
  }

  static List<RbacRule> healingByFences() {
    return List.of(
        RbacRule.to(
            "Step fence: manage a SerfFence for each node that is to be turned off.",
            KSERF,
            List.of("serffences"),
            "create",
            "patch",
            "delete"),
        RbacRule.to("Step fence: write its status.", KSERF, List.of("serffences/status"), "patch"),
        RbacRule.to(
            "Step fence: find the API servers before a control plane node is turned off.",
            "discovery.k8s.io",
            List.of("endpointslices"),
            "get"),
        RbacRule.to(
            "Step fence: find and release the Leases that the machine held.",
            "coordination.k8s.io",
            List.of("leases"),
            "list",
            "patch"),
        RbacRule.to(
            "Step fence: delete the pods of a machine that is off, without waiting for its kubelet.",
            "",
            List.of("pods"),
            "list",
            "delete"),
        RbacRule.to(
            "Step fence: mark these pods failed, so that they are replaced.",
            "",
            List.of("pods/status"),
            "patch"));
  }

  /** For {@code resetConnections}. The operator's admission policy checks the last verb. */
  static List<RbacRule> connectionResets() {
    return List.of(
        RbacRule.to("resetConnections: find the addresses of pods.", "", List.of("pods"), "list"),
        RbacRule.to(
            "resetConnections: run a DaemonSet with NET_ADMIN and NET_RAW, and delete it when no policy needs it.",
            "apps",
            List.of("daemonsets"),
            "delete",
            "add-capabilities"));
  }

  /** The permissions for {@code grayFailures}, in either mode. */
  static List<RbacRule> grayFailures() {
    return List.of(
        RbacRule.to(
            "grayFailures: find the addresses of a suspect node's pods.",
            "",
            List.of("pods"),
            "list"),
        RbacRule.to(
            "grayFailures: set the condition SerfDegraded.", "", List.of("nodes/status"), "patch"),
        RbacRule.to(
            "grayFailures: delete the canaries when they are turned off.",
            "apps",
            List.of("daemonsets"),
            "delete"));
  }

  static List<RbacRule> healingByJobs() {
    return List.of(
        RbacRule.to(
            "Step job: run Jobs, and delete those that still run when their node is back.",
            "batch",
            List.of("jobs"),
            "get",
            "list",
            "create",
            "delete"));
  }

  static List<RbacRule> healingByMachines() {
    return List.of(
        RbacRule.to(
            "Step deleteMachine: delete the node's Machine, if Cluster API is installed.",
            "cluster.x-k8s.io",
            List.of("machines"),
            "get",
            "delete"),
        RbacRule.to(
            "Step deleteMachine: check whether these are paused.",
            "cluster.x-k8s.io",
            List.of("machinesets", "clusters"),
            "get"),
        RbacRule.to(
            "Step deleteMachine after a fence: check whether volumes are still attached to"
                + " the node.",
            "storage.k8s.io",
            List.of("volumeattachments"),
            "list"));
  }

  /** The rules in {@link ResourceNames#NODE_LEASES}, which every SerfHealingPolicy needs. */
  static List<RbacRule> kubeletLeases() {
    return List.of(
        new RbacRule(
            "Read the Leases that kubelets renew.",
            "coordination.k8s.io",
            List.of("leases"),
            READ));
  }

  /** The rules for the namespace that the operator runs in. */
  static List<RbacRule> inOperatorNamespace() {
    return List.of(
        RbacRule.to(
            "The Lease with which operators elect their leader.",
            "coordination.k8s.io",
            List.of("leases"),
            "get",
            "create",
            "update",
            "patch"),
        RbacRule.to(
            "Delete a standby's pod if it shares the leader's node, so that it moves to another.",
            "",
            List.of("pods"),
            "list",
            "delete"));
  }
}
