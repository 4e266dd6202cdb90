package io.kserf.operator.healing.diagnosis;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeCondition;
import io.fabric8.kubernetes.api.model.Taint;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The signs on a Node that another tool or a user maintains it. While there is one, no healing of
 * the node begins or goes on. Executed steps are still undone, since some tools wait for that
 * before they remove their sign; only a cordon stays if the owner of the sign relies on it. Pure.
 *
 * <p>A cordon alone is no such sign, nor is a condition that Kubernetes sets by itself, nor the
 * taint of a tool that repairs the node because of a condition or taint of ours.
 */
public final class NodeExemption {
  /** kured leaves its sign on a machine that does not come back from its reboot. */
  private static final Duration LONGEST_REBOOT = Duration.ofMinutes(30);

  private static final String DRAIN_IN_PROGRESS = "DrainInProgress";

  /**
   * A kubelet whose machine shuts down sets both conditions, and never removes them if it is dead.
   */
  private static final String SHUTDOWN_IN_PROGRESS = "GracefulNodeShutdownInProgress";

  private static final List<Sign> SIGNS =
      List.of(
          // Kubernetes 1.37: kubectl drain, Cluster API and others write them.
          condition("MaintenancePlanned", "maintenance is planned"),
          condition("MaintenanceInProgress", "it is being maintained"),
          condition(DRAIN_IN_PROGRESS, "it is being drained"),
          condition("Drained", "it was drained"),
          // medik8s; its Node Maintenance Operator sets both.
          label("remediation.medik8s.io/exclude-from-remediation", "it is not to be healed"),
          taint("medik8s.io/drain", "the Node Maintenance Operator has it").withCordon(),
          taint("kubevirt.io/drain", "the Node Maintenance Operator has it").withCordon(),
          // Cluster API. MachineHealthCheck respects them on Machines, as step machine does.
          annotation("cluster.x-k8s.io/skip-remediation", "it is not to be healed"),
          annotation("cluster.x-k8s.io/paused", "it is to be left alone"),
          // These need no cordon: they only taint a node, and remove the taint if the node is to
          // stay.
          taint("ToBeDeletedByClusterAutoscaler", "the Cluster Autoscaler is removing it"),
          taint("karpenter.sh/disrupted", "Karpenter is removing it"),
          taint("karpenter.sh/disruption", "Karpenter is removing it"),
          taint("karpenter.sh/rebooting", "Karpenter is rebooting it"),
          taint("aws-node-termination-handler/scheduled-maintenance", "AWS is maintaining it")
              .withCordon(),
          taint("aws-node-termination-handler/asg-lifecycle-termination", "AWS is removing it")
              .withCordon(),
          taint("baremetal.cluster.gke.io/maintenance", "it is in maintenance mode").withCordon(),
          annotation("weave.works/kured-reboot-in-progress", "kured is rebooting it")
              .countingFor(LONGEST_REBOOT),
          // Uncordoning a node ends its quarantine.
          annotation("quarantineHealthEventIsCordoned", "NVSentinel has quarantined it")
              .withCordon());

  /** Users set this annotation to {@code true} on a node or on a policy. */
  public static final String PAUSED_ANNOTATION = "kserf.io/paused";

  private NodeExemption() {}

  /** Whether a user has paused the healing of this node or policy. */
  public static boolean isPaused(HasMetadata object) {
    return "true".equals(object.getMetadata().getAnnotations().get(PAUSED_ANNOTATION));
  }

  private enum Kind {
    LABEL,
    ANNOTATION,
    TAINT,
    CONDITION
  }

  /**
   * One sign. A label or condition has to be true, an annotation or taint only has to exist.
   *
   * @param meaning as status and Events show it
   * @param countsFor how long it counts after the node's member has failed
   * @param needsCordon whether its owner relies on the node being cordoned
   */
  private record Sign(
      Kind kind, String name, String meaning, Duration countsFor, boolean needsCordon) {
    Sign countingFor(Duration longest) {
      return new Sign(kind, name, meaning, longest, needsCordon);
    }

    Sign withCordon() {
      return new Sign(kind, name, meaning, countsFor, true);
    }

    boolean isOn(Node node) {
      return switch (kind) {
        case LABEL -> "true".equals(orEmpty(node.getMetadata().getLabels()).get(name));
        case ANNOTATION -> orEmpty(node.getMetadata().getAnnotations()).containsKey(name);
        case TAINT -> node.getSpec().getTaints().stream().map(Taint::getKey).anyMatch(name::equals);
        case CONDITION ->
            isTrue(name, node)
                && !(name.equals(DRAIN_IN_PROGRESS) && isTrue(SHUTDOWN_IN_PROGRESS, node));
      };
    }

    private static Map<String, String> orEmpty(Map<String, String> map) {
      return Optional.ofNullable(map).orElse(Map.of());
    }

    private static boolean isTrue(String condition, Node node) {
      return node.getStatus().getConditions().stream()
          .filter(nodeCondition -> condition.equals(nodeCondition.getType()))
          .map(NodeCondition::getStatus)
          .anyMatch("True"::equals);
    }

    @Override
    public String toString() {
      return "%s %s says: %s".formatted(kind.name().toLowerCase(Locale.ROOT), name, meaning);
    }
  }

  private static Sign label(String name, String meaning) {
    return new Sign(Kind.LABEL, name, meaning, ChronoUnit.FOREVER.getDuration(), false);
  }

  private static Sign annotation(String name, String meaning) {
    return new Sign(Kind.ANNOTATION, name, meaning, ChronoUnit.FOREVER.getDuration(), false);
  }

  private static Sign taint(String key, String meaning) {
    return new Sign(Kind.TAINT, key, meaning, ChronoUnit.FOREVER.getDuration(), false);
  }

  private static Sign condition(String type, String meaning) {
    return new Sign(Kind.CONDITION, type, meaning, ChronoUnit.FOREVER.getDuration(), true);
  }

  /** Annotations that a watch of nodes has to keep. */
  public static Set<String> annotations() {
    return names(Kind.ANNOTATION).collect(Collectors.toUnmodifiableSet());
  }

  /** Types of conditions that a watch of nodes has to keep. */
  public static Set<String> conditions() {
    return Stream.concat(names(Kind.CONDITION), Stream.of(SHUTDOWN_IN_PROGRESS))
        .collect(Collectors.toUnmodifiableSet());
  }

  private static Stream<String> names(Kind kind) {
    return SIGNS.stream().filter(sign -> sign.kind() == kind).map(Sign::name);
  }

  /**
   * Which sign forbids a healing of the node, in one line; empty if none does.
   *
   * @param failedFor how long its member has been failed
   */
  public static Optional<String> of(Node node, Duration failedFor) {
    if (node.getMetadata().getDeletionTimestamp() != null) {
      return Optional.of("the Node is being deleted");
    }
    return SIGNS.stream()
        .filter(sign -> sign.isOn(node) && failedFor.compareTo(sign.countsFor()) <= 0)
        .findFirst()
        .map(Sign::toString);
  }

  /** The sign whose owner relies on the node being cordoned; empty if there is none. */
  public static Optional<String> requiringCordon(Node node) {
    return SIGNS.stream()
        .filter(sign -> sign.needsCordon() && sign.isOn(node))
        .findFirst()
        .map(Sign::toString);
  }
}
