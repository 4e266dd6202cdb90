package io.kserf.healing.permission;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeCondition;
import io.fabric8.kubernetes.api.model.Taint;
import io.kserf.api.v1alpha1.healing.HealingStep;
import io.kserf.healing.diagnosis.NodeHealth;
import io.kserf.healing.evidence.Evidence;
import io.kserf.healing.evidence.Timings;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The markers on a Node which show that another tool or a user is maintaining it. While a node has
 * such a marker, no healing of the node starts or continues. Executed steps are still undone,
 * because some tools wait for that before they remove their marker. Only a cordon stays, if the
 * marker's owner relies on it. Pure.
 *
 * <p>A cordon alone is not a marker. Neither is a condition that Kubernetes sets by itself, or the
 * taint of a tool that repairs the node in response to one of Kserf's conditions or taints.
 */
public final class NodeExemption {

  private static final String DRAIN_IN_PROGRESS = "DrainInProgress";
  private static final String DRAINED = "Drained";

  /** Kubernetes adds this taint to a cordoned node, and records the time in it. */
  private static final String CORDON_TAINT = "node.kubernetes.io/unschedulable";

  /**
   * A kubelet sets this condition together with DrainInProgress when its machine shuts down. If the
   * machine stays off, nothing removes them.
   */
  private static final String SHUTDOWN_IN_PROGRESS = "GracefulNodeShutdownInProgress";

  /**
   * These markers forbid a healing, but do not explain why a node is away. MachineHealthCheck
   * respects the annotations on Machines, and so does the step {@code deleteMachine}.
   */
  private static final List<Marker> EXCLUSIONS =
      List.of(
          label(
              "remediation.medik8s.io/exclude-from-remediation",
              "the node is excluded from healing"),
          annotation("cluster.x-k8s.io/skip-remediation", "the node is excluded from healing"),
          annotation("cluster.x-k8s.io/paused", "the node is paused"));

  /** A node with one of these markers is expected to go away. */
  private static final List<Marker> MAINTENANCE =
      List.of(
          // Kubernetes 1.37 defines these conditions, and leaves it to administrators to set them.
          // MaintenancePlanned is not a marker, because the node runs pods until the maintenance.
          condition("MaintenanceInProgress", "maintenance is in progress"),
          condition(DRAIN_IN_PROGRESS, "it is being drained"),
          condition(DRAINED, "it was drained"),
          // The Node Maintenance Operator of medik8s sets both taints.

          taint("medik8s.io/drain", "the Node Maintenance Operator is maintaining it").withCordon(),
          taint("kubevirt.io/drain", "the Node Maintenance Operator is maintaining it")
              .withCordon(),
          // These tools need no cordon. They only taint a node, and remove the taint if they decide
          // to keep the node.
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
              .countingFor(Timings.LONGEST_REBOOT),
          // Uncordoning a node ends its quarantine.
          annotation("quarantineHealthEventIsCordoned", "NVSentinel has quarantined it")
              .withCordon());

  /** Users set this annotation to {@code true} on a node. */
  public static final String PAUSED_ANNOTATION = "kserf.io/paused";

  /** The prefix of the annotation in which a healing lists the steps that it applied to a node. */
  public static final String APPLIED_STEPS_PREFIX = "healing.kserf.io/";

  private NodeExemption() {}

  /** Whether a user has paused the healing of this node. */
  static boolean isPaused(Node node) {
    return "true".equals(node.getMetadata().getAnnotations().get(PAUSED_ANNOTATION));
  }

  /** Whether the node is cordoned, and no healing has done that. */
  static boolean isCordonedByOthers(Node node) {
    return Boolean.TRUE.equals(node.getSpec().getUnschedulable()) && !isCordonedByHealing(node);
  }

  private static boolean isCordonedByHealing(Node node) {
    var cordon = new HealingStep.Cordon().title();
    return node.getMetadata().getAnnotations().entrySet().stream()
        .filter(annotation -> annotation.getKey().startsWith(APPLIED_STEPS_PREFIX))
        .anyMatch(annotation -> List.of(annotation.getValue().split(",", -1)).contains(cordon));
  }

  private enum Kind {
    LABEL,
    ANNOTATION,
    TAINT,
    CONDITION
  }

  /**
   * One marker. A label or condition must be true; an annotation or taint only has to exist.
   *
   * @param meaning the text for status and Events
   * @param countsFor how long the marker applies after the node's member has failed
   * @param needsCordon whether the marker's owner relies on the node being cordoned
   */
  private record Marker(
      Kind kind, String name, String meaning, Duration countsFor, boolean needsCordon) {
    Marker countingFor(Duration longest) {
      return new Marker(kind, name, meaning, longest, needsCordon);
    }

    Marker withCordon() {
      return new Marker(kind, name, meaning, countsFor, true);
    }

    boolean isOn(Node node) {
      return switch (kind) {
        case LABEL -> "true".equals(orEmpty(node.getMetadata().getLabels()).get(name));
        case ANNOTATION -> orEmpty(node.getMetadata().getAnnotations()).containsKey(name);
        case TAINT -> node.getSpec().getTaints().stream().map(Taint::getKey).anyMatch(name::equals);
        case CONDITION ->
            switch (name) {
              case DRAIN_IN_PROGRESS ->
                  isCurrent(name, node) && !isTrue(SHUTDOWN_IN_PROGRESS, node);
              case DRAINED -> isCurrent(name, node);
              default -> isTrue(name, node);
            };
      };
    }

    /**
     * The conditions of a drain can stay true after a node was uncordoned and has pods again, so
     * they count only while the node is cordoned. A healing's own cordon must not revive an old
     * condition, because the healing would then block itself and never uncordon the node.
     */
    private static boolean isCurrent(String type, Node node) {
      return isTrue(type, node)
          && Boolean.TRUE.equals(node.getSpec().getUnschedulable())
          && (!isCordonedByHealing(node) || wasSetAfterCordon(type, node));
    }

    private static boolean wasSetAfterCordon(String type, Node node) {
      var cordonedAt =
          node.getSpec().getTaints().stream()
              .filter(taint -> CORDON_TAINT.equals(taint.getKey()))
              .findFirst()
              .map(Taint::getTimeAdded)
              .map(Instant::parse);
      var drainedAt =
          node.getStatus().getConditions().stream()
              .filter(condition -> type.equals(condition.getType()))
              .findFirst()
              .map(NodeCondition::getLastTransitionTime)
              .map(Instant::parse);
      return cordonedAt.isPresent() && drainedAt.filter(cordonedAt.get()::isBefore).isPresent();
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
      return "%s %s shows that %s".formatted(kind.name().toLowerCase(Locale.ROOT), name, meaning);
    }
  }

  private static Marker label(String name, String meaning) {
    return new Marker(Kind.LABEL, name, meaning, ChronoUnit.FOREVER.getDuration(), false);
  }

  private static Marker annotation(String name, String meaning) {
    return new Marker(Kind.ANNOTATION, name, meaning, ChronoUnit.FOREVER.getDuration(), false);
  }

  private static Marker taint(String key, String meaning) {
    return new Marker(Kind.TAINT, key, meaning, ChronoUnit.FOREVER.getDuration(), false);
  }

  private static Marker condition(String type, String meaning) {
    return new Marker(Kind.CONDITION, type, meaning, ChronoUnit.FOREVER.getDuration(), true);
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
    return Stream.concat(MAINTENANCE.stream(), EXCLUSIONS.stream())
        .filter(marker -> marker.kind() == kind)
        .map(Marker::name);
  }

  /**
   * Describes the marker that forbids a healing of the node; empty if there is none.
   *
   * @param failedFor the time since the node's member failed
   */
  public static Optional<String> of(Node node, Duration failedFor) {
    var exclusion = EXCLUSIONS.stream().filter(marker -> marker.isOn(node)).findFirst();
    return exclusion.isPresent() ? exclusion.map(Marker::toString) : maintenanceOf(node, failedFor);
  }

  /** Describes why the node must not be healed; empty if it may be. */
  static Optional<String> of(NodeHealth node, Instant now) {
    return of(node.node(), awayFor(node, now));
  }

  /** Whether the node's absence is intended, and so is no sign of a wider fault. */
  static boolean isAwayOnPurpose(NodeHealth node, Instant now) {
    return isPaused(node.node()) || maintenanceOf(node.node(), awayFor(node, now)).isPresent();
  }

  /** Whether the node is paused, or is being removed or maintained. */
  public static boolean isLeaving(Node node) {
    return isPaused(node) || maintenanceOf(node, Duration.ZERO).isPresent();
  }

  /** An agent leaves when its machine shuts down, and fails when its machine does. */
  static boolean wasCordonedAndShutDown(NodeHealth node) {
    return node.member() == Evidence.MemberState.ABSENT && isCordonedByOthers(node.node());
  }

  private static Duration awayFor(NodeHealth node, Instant now) {
    return Duration.between(node.awaySince().orElse(now), now);
  }

  private static Optional<String> maintenanceOf(Node node, Duration failedFor) {
    if (node.getMetadata().getDeletionTimestamp() != null) {
      return Optional.of("the Node is being deleted");
    }
    return MAINTENANCE.stream()
        .filter(marker -> marker.isOn(node) && failedFor.compareTo(marker.countsFor()) <= 0)
        .findFirst()
        .map(Marker::toString);
  }

  /** Describes the marker whose owner relies on the node being cordoned; empty if there is none. */
  public static Optional<String> requiringCordon(Node node) {
    return MAINTENANCE.stream()
        .filter(marker -> marker.needsCordon() && marker.isOn(node))
        .findFirst()
        .map(Marker::toString);
  }
}
