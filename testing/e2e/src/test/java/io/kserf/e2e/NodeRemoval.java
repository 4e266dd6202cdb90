package io.kserf.e2e;

import static io.kserf.e2e.RunningShapes.awaitThat;

import java.time.Instant;

/**
 * The ways in which a node is removed on purpose. The autoscalers do not cordon the node, and its
 * agent gets no time to leave, so that only their markers distinguish the removal from a failure.
 */
enum NodeRemoval {
  CLUSTER_AUTOSCALER,
  KARPENTER,
  PERSON;

  /** Marks the node for removal, and evicts its pods. */
  void drain(Fleet fleet, String node) {
    switch (this) {
      case CLUSTER_AUTOSCALER -> {
        long now = Instant.now().getEpochSecond();
        fleet.kubectl(
            "taint", "node", node, "ToBeDeletedByClusterAutoscaler=%d:NoSchedule".formatted(now));
      }
      case KARPENTER -> {
        fleet.patch("node/" + node, "metadata: {finalizers: [karpenter.sh/termination]}");
        fleet.api.nodes().withName(node).delete();
        fleet.kubectl("taint", "node", node, "karpenter.sh/disrupted:NoSchedule");
      }
      case PERSON -> fleet.kubectl("cordon", node);
    }
    awaitThat(node + " is drained").until(() -> evictPods(fleet, node));
  }

  /** The Node object remains. */
  void turnOff(Fleet fleet, String node) {
    fleet.cluster.command("node", this == PERSON ? "shutdown" : "kill", node);
  }

  /** Deletes the Node object. */
  static void finish(Fleet fleet, String node) {
    fleet.patch("node/" + node, "metadata: {finalizers: null}");
    fleet.api.nodes().withName(node).delete();
  }

  /** Returns whether only the pods of DaemonSets were left. */
  private static boolean evictPods(Fleet fleet, String node) {
    var pods =
        fleet
            .api
            .pods()
            .inAnyNamespace()
            .withField("spec.nodeName", node)
            .list()
            .getItems()
            .stream()
            .filter(
                pod ->
                    pod.getMetadata().getOwnerReferences().stream()
                        .noneMatch(owner -> owner.getKind().equals("DaemonSet")))
            .toList();
    for (var pod : pods) {
      if (!pod.isMarkedForDeletion()) {
        fleet.api.pods().resource(pod).evict();
      }
    }
    return pods.isEmpty();
  }
}
