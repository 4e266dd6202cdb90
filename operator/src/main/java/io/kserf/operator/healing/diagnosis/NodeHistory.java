package io.kserf.operator.healing.diagnosis;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeAddress;
import io.kserf.api.v1alpha1.healing.Diagnosis;
import io.kserf.operator.healing.diagnosis.NodeHealthEvaluator.Finding;
import io.kserf.operator.healing.diagnosis.NodeSnapshot.MemberState;
import io.kserf.operator.kubernetes.watches.ClusterNode;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What one operator has observed about one Node: since when it has been away or back, and whether
 * it flaps. Not thread-safe.
 *
 * <p>All durations are those that this process has observed without interruption. A new operator
 * starts again from zero, because the node may have been back while no operator was running.
 */
final class NodeHistory {
  /** After a longer gap between two observations, the operator does not know what happened. */
  private static final Duration MAX_GAP = Duration.ofSeconds(15);

  /** How long the recovery of a node that is no longer degraded waits for its canary. */
  private static final Duration CANARY_TIMEOUT = Duration.ofMinutes(10);

  final String uid;
  final Instant firstSeen;
  final FlapDetector flapping = new FlapDetector();

  /** True while the member is that of an earlier Node of the same name. */
  boolean ignoresMember;

  MemberState member = MemberState.ABSENT;
  Instant memberSince;
  Instant confirmedAt = Instant.EPOCH;
  Instant lastAnswer = Instant.MIN;
  Instant lastSilence = Instant.MIN;
  Instant lastFalseAlarm = Instant.MIN;

  /** When the node was last seen to have no gray failure. */
  private Instant lastSound = Instant.MIN;

  /** When the kubelet last accepted a connection without answering. */
  Instant lastKubeletHang = Instant.MIN;

  Instant nextKubeletCheck = Instant.MIN;
  Optional<Instant> awaySince = Optional.empty();

  private Optional<Instant> upSince = Optional.empty();
  private boolean isDegraded;
  private Instant degradationChangedAt = Instant.EPOCH;

  /** Since when this operator has led, and has seen the node up, Ready and not degraded. */
  private Instant undiagnosedSince;

  NodeHistory(String uid, Instant now, boolean isNewNode) {
    this.uid = uid;
    firstSeen = now;
    undiagnosedSince = now;
    memberSince = now;
    ignoresMember = isNewNode;
  }

  /** Records the state that most agents report, and returns whether it is a new loss. */
  boolean observeMember(MemberState state, Instant now) {
    ignoresMember &= state != MemberState.ALIVE;
    if (ignoresMember || state == member) {
      return false;
    }
    // The member of a silent machine is unreachable before it fails. Otherwise, something answered.
    // If this operator has never seen the member alive, it knows nothing about earlier false
    // alarms.
    if (state == (member == MemberState.UNREACHABLE ? MemberState.ALIVE : MemberState.FAILED)
        || (member == MemberState.ABSENT && state.isLost())) {
      lastFalseAlarm = now;
    }
    member = state;
    memberSince = now;
    return state.isLost();
  }

  /**
   * A gray failure ends by the kind of evidence that has shown it: a hung kubelet must report
   * again, and after a fault of the network the canary must answer too. The canary may be gone or
   * isolated permanently, so that wait ends after {@link #CANARY_TIMEOUT}.
   *
   * @param isEnabled whether the policy detects gray failures
   */
  void observeRecovery(
      Node node,
      boolean isEnabled,
      boolean wasKubeletHung,
      PodNetworkMonitor network,
      Instant now) {
    if (isDegraded || upSince.isEmpty() || !ClusterNode.isReady(node) || network.isStandby()) {
      undiagnosedSince = now;
    }
    if (!isEnabled) {
      lastSound = now;
    } else if (ClusterNode.isUnheardOf(node)) {
      ignoreRecoveryBefore(now);
    } else if (wasKubeletHung || now.isAfter(undiagnosedSince.plus(CANARY_TIMEOUT))) {
      lastSound = now;
    } else {
      lastSound = network.lastAnswerOf(uid);
      ignoreRecoveryBefore(network.earliestRecoveryOf(uid));
    }
  }

  /** A recovery from a gray failure, and its proof, count only from this time. */
  private void ignoreRecoveryBefore(Instant time) {
    if (!isDegraded && time.isAfter(degradationChangedAt)) {
      degradationChangedAt = time;
    }
  }

  /** Records that all evidence was current at this time. */
  void confirm(Instant at) {
    if (at.isAfter(confirmedAt.plus(MAX_GAP))) {
      isDegraded = false;
      degradationChangedAt = at;
      undiagnosedSince = at;
      awaySince = Optional.empty();
    }
    confirmedAt = at.isAfter(confirmedAt) ? at : confirmedAt;
  }

  /**
   * Records a diagnosis. Any sign of life, and any period without a diagnosis, resets the time that
   * the node has been away.
   *
   * @param address the member's address; empty if no agent lists a member of this Node
   * @param suspected a gray failure, which does not count if the node is down
   */
  NodeHealth record(
      Node node,
      String address,
      NodeSnapshot snapshot,
      Finding finding,
      Optional<GrayFailure> suspected,
      NodeHealthEvaluator evaluator,
      Instant now) {
    var diagnosis = finding.diagnosis();
    if (diagnosis == Diagnosis.AGENT_DOWN || diagnosis == Diagnosis.PARTITIONED) {
      lastFalseAlarm = now;
    }
    boolean isAway =
        diagnosis == Diagnosis.UNCONFIRMED
            || diagnosis == Diagnosis.REBOOTING
            || diagnosis == Diagnosis.NODE_DOWN;
    awaySince = isAway ? awaySince.or(() -> Optional.of(now)) : Optional.empty();
    if (diagnosis == Diagnosis.NODE_DOWN) {
      var end = latestEndOfLife(snapshot, evaluator, now).filter(at -> at.isBefore(now));
      awaySince = awaySince.map(since -> end.filter(since::isBefore).orElse(since));
    }
    var grayFailure = suspected.filter(_ -> diagnosis != Diagnosis.NODE_DOWN);
    boolean isUp =
        diagnosis != Diagnosis.INSUFFICIENT_DATA
            && ((grayFailure.isPresent() && diagnosis == Diagnosis.AGENT_DOWN)
                || (member == MemberState.ALIVE && diagnosis != Diagnosis.NODE_DOWN)
                || evaluator.isKubeletAlive(snapshot)
                || ((member == MemberState.FAILED || member == MemberState.ABSENT)
                    && snapshot.agentAnswers()));
    upSince = isUp ? upSince.or(() -> Optional.of(now)) : Optional.empty();
    // An agent that was frozen can revive a dead member for some seconds with its old member list,
    // and a slow link can deliver a renewal after the machine has failed.
    boolean answers =
        member == MemberState.ALIVE
            ? snapshot.agentAnswers()
            : snapshot
                .port()
                .map(port -> port.result().answered() > 0)
                .orElse(!snapshot.wasSilentRecently());
    if (isUp && answers) {
      flapping.onUp();
    }
    if (member == MemberState.FAILED && !confirmedAt.isBefore(memberSince)) {
      flapping.onMemberFailed(snapshot, finding, evaluator, now);
    }

    if (isDegraded != grayFailure.filter(GrayFailure::degradesNode).isPresent()) {
      isDegraded = !isDegraded;
      degradationChangedAt = now;
    }
    return new NodeHealth(
        node,
        address.isEmpty() ? firstAddressOf(node) : address,
        member,
        finding,
        snapshot
            .lease()
            .filter(lease -> lease.seenRenewed() && diagnosis != Diagnosis.HEALTHY)
            .map(NodeSnapshot.Lease::lastRenewal),
        awaySince,
        upSince,
        snapshot.port().isPresent(),
        flapping.isFlapping(now),
        grayFailure,
        degradationChangedAt,
        lastSound.isAfter(degradationChangedAt));
  }

  /**
   * The machine may have outlived its agent until its port fell silent, or until just before its
   * next renewal was due.
   */
  private static Optional<Instant> latestEndOfLife(
      NodeSnapshot node, NodeHealthEvaluator evaluator, Instant now) {
    var silentPort = node.port().filter(_ -> evaluator.isPortSilentFor(node, Duration.ZERO));
    return Stream.concat(
            silentPort.map(port -> now.minus(port.silentFor())).stream(),
            node.lease().map(lease -> lease.lastRenewal().plus(lease.interval())).stream())
        .min(Comparator.naturalOrder());
  }

  private static String firstAddressOf(Node node) {
    return node.getStatus().getAddresses().stream()
        .map(NodeAddress::getAddress)
        .findFirst()
        .orElse("");
  }
}
