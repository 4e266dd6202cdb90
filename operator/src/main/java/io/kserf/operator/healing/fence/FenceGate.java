package io.kserf.operator.healing.fence;

import io.fabric8.kubernetes.api.model.Node;
import io.kserf.api.v1alpha1.healing.Diagnosis;
import io.kserf.api.v1alpha1.healing.SerfFence;
import io.kserf.api.v1alpha1.healing.SerfFenceStatus.Phase;
import io.kserf.api.v1alpha1.healing.SerfFenceStatus.WaitingFor;
import io.kserf.operator.healing.diagnosis.NodeExemption;
import io.kserf.operator.healing.fence.FenceEffect.Quorum;
import io.kserf.operator.healing.steps.NodeMarks;
import io.kserf.operator.kubernetes.ResourceNames;
import io.kserf.operator.kubernetes.conditions.Durations;
import io.kserf.operator.kubernetes.conditions.Listing;
import io.kserf.operator.kubernetes.leadership.Leadership;
import io.kserf.operator.kubernetes.watches.ClusterNode;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The conditions for turning a machine off, which are checked immediately before every request to
 * do so. Pure.
 *
 * @param node as the API server had it at the start of the pass
 * @param quorumLossTime since when every check has found no quorum without this node
 * @param fences all fences, of all policies
 */
record FenceGate(
    SerfFence fence,
    FenceEvidence evidence,
    Node node,
    Quorum quorum,
    Optional<Instant> quorumLossTime,
    List<SerfFence> fences,
    Leadership leadership,
    Instant now) {
  /** More fences of one node than this within a day would be a reboot loop. */
  private static final int MAX_PER_DAY = 2;

  /**
   * A machine that is not back this long after it was turned on no longer holds up other fences.
   */
  private static final Duration BOOT_TIME = Duration.ofMinutes(15);

  /**
   * API servers are often not ready for some seconds after a control plane node has failed. Such a
   * brief loss of the quorum holds the fence without restarting its delay, because a database would
   * otherwise fail over while its old primary still runs.
   */
  private static final Duration BRIEF_QUORUM_LOSS = Duration.ofSeconds(10);

  /** Why the machine may not be turned off. */
  record Obstacle(WaitingFor waitingFor, String message) {}

  /**
   * Returns the first condition that does not hold; empty if the machine may be turned off.
   *
   * @param delayStart when the last block ended
   */
  Optional<Obstacle> check(Optional<Instant> delayStart) {
    var finding = evidence.node().finding();
    if (finding.diagnosis() != Diagnosis.NODE_DOWN) {
      return obstacle(WaitingFor.EVIDENCE, "the node may be alive: " + finding.evidence());
    }
    var block = block();
    if (block.isPresent()) {
      return block;
    }
    var after = Durations.parse(fence.getSpec().after());
    if (evidence
            .waitingSince()
            .filter(it -> !evidence.observedAt().isBefore(it.plus(after)))
            .isEmpty()
        || delayStart.filter(it -> Fences.ageOf(it, now).compareTo(after) < 0).isPresent()) {
      return obstacle(
          WaitingFor.DELAY, "the node has not been down for %d s yet".formatted(after.toSeconds()));
    }
    if (isControlPlane(node) && !quorum.isKept()) {
      return quorumObstacle(WaitingFor.EVIDENCE);
    }
    if (!finding.isLeaseOverdue()) {
      return obstacle(WaitingFor.EVIDENCE, "the node's Lease is not overdue yet");
    }
    if (!evidence.isProbed() && !fence.getSpec().fence().methods().isEmpty()) {
      return obstacle(WaitingFor.PROOF, "no agent can probe the machine, so it may be back");
    }
    if (!evidence.isDown(now) || !leadership.isExclusive()) {
      return obstacle(
          WaitingFor.EVIDENCE, "the evidence is outdated, and is being collected again");
    }
    return Optional.empty();
  }

  /** Returns the first rule that forbids the fence and restarts the delay when it ends. */
  Optional<Obstacle> block() {
    if (evidence.block().isPresent()) {
      return obstacle(WaitingFor.LIMIT, evidence.block().get());
    }
    if (NodeExemption.isPaused(node) || NodeMarks.of(node).isCordonedByOthers()) {
      return obstacle(
          WaitingFor.LIMIT,
          "a user or another tool has cordoned or paused the node, so its power is not switched");
    }
    if (isControlPlane(node) && !fence.getSpec().fence().allowControlPlane()) {
      return obstacle(
          WaitingFor.USER, "a control plane node is turned off only with fence.allowControlPlane");
    }
    if (quorumLossTime
        .filter(it -> Fences.ageOf(it, now).compareTo(BRIEF_QUORUM_LOSS) >= 0)
        .isPresent()) {
      return quorumObstacle(WaitingFor.USER);
    }
    if (leadership.node().equals(Optional.of(ResourceNames.nameOf(node)))) {
      return obstacle(
          WaitingFor.USER,
          "the leading operator runs on this node, and could not turn it on again");
    }
    if (fence.statusOrEmpty().phase() != Phase.REQUESTED) {
      return Optional.empty(); // The limits have admitted this fence.
    }
    if (others().filter(this::hasTurnedOffThisNodeToday).count() >= MAX_PER_DAY) {
      return obstacle(
          WaitingFor.USER,
          "the machine was turned off %d times within a day, so it needs a repair"
              .formatted(MAX_PER_DAY));
    }
    var fenced = others().filter(this::countsAsFenced).map(ResourceNames::nameOf).sorted().toList();
    return fenced.size() < evidence.maxFenced()
        ? Optional.empty()
        : obstacle(
            WaitingFor.LIMIT,
            "limits.maxFenced is %d, and these SerfFences have not finished: %s"
                .formatted(evidence.maxFenced(), Listing.ofFirst(3, fenced, ", ")));
  }

  /**
   * Whether other fences are about to take the last places below the limit. Each fence adds its
   * finalizer before it lists the others, so at least one of two sees the other.
   */
  boolean isContended() {
    return others().filter(other -> countsAsFenced(other) || isStarting(other)).count()
        >= evidence.maxFenced();
  }

  static boolean isControlPlane(Node node) {
    return ClusterNode.isControlPlane(node.getMetadata().getLabels());
  }

  private Stream<SerfFence> others() {
    return fences.stream()
        .filter(other -> !ResourceNames.nameOf(other).equals(ResourceNames.nameOf(fence)));
  }

  private boolean hasTurnedOffThisNodeToday(SerfFence other) {
    return other.getSpec().node().equals(fence.getSpec().node())
        && other.statusOrEmpty().turnedOff()
        && Fences.ageOf(other.getSpec().startTime(), now).toDays() == 0;
  }

  private boolean countsAsFenced(SerfFence other) {
    var status = other.statusOrEmpty();
    boolean isOver =
        status.phase() == Phase.DONE
            || other.isTakenOver()
            || (status.phase() == Phase.ON
                && Fences.ageOf(status.phaseTime(), now).compareTo(BOOT_TIME) > 0);
    return (status.turnedOff() || status.phase() == Phase.TURNING_OFF) && !isOver;
  }

  private static boolean isStarting(SerfFence other) {
    return other.statusOrEmpty().phase() == Phase.REQUESTED
        && Fences.hasFinalizer(other)
        && !other.isTakenOver();
  }

  private Optional<Obstacle> quorumObstacle(WaitingFor what) {
    return obstacle(
        what,
        "etcd might lose its quorum, because only %d of %d control plane nodes have a ready API server without this node"
            .formatted(quorum.readyOthers(), quorum.members()));
  }

  private static Optional<Obstacle> obstacle(WaitingFor what, String message) {
    return Optional.of(new Obstacle(what, message));
  }
}
