package io.kserf.healing.diagnosis;

import io.kserf.api.v1alpha1.healing.Diagnosis;
import io.kserf.api.v1alpha1.healing.HealingRecovery;
import io.kserf.healing.evidence.Evidence;
import io.kserf.healing.evidence.Evidence.MemberState;
import io.kserf.healing.evidence.GrayFailure;
import io.kserf.healing.evidence.Timings;
import io.kserf.operator.common.resources.ClusterNode;
import io.kserf.operator.common.util.Durations;
import io.kserf.operator.common.util.Instants;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * When a node counts as back. Pure. The more it would cost to undo an action by mistake, the more
 * is required:
 *
 * <ol>
 *   <li>Any sign of life ends the diagnosis {@code NodeDown}, so that no further step runs. If the
 *       machine or its kubelet hangs, the parts that have answered all along are no sign of life.
 *   <li>The node is <em>up</em> once its member, its agent or its kubelet is alive. It gets its
 *       traffic and its detached pods back, and no fence turns it off.
 *   <li>The node is <em>stable</em> once it has been up for {@code recovery.stableFor}. Its steps
 *       are undone. A node that flaps gets the traffic of its spare pods back only now.
 * </ol>
 *
 * <p>For the healing of a degraded node, up also means that the node has {@linkplain #grayPeriod
 * proven} that its fault is over: such a healing passes {@link NodeHealth#forHealingOf} to these
 * methods. A fence that has released a machine outlasts its policy, so it needs no diagnosis: it
 * ends when the kubelet has renewed its Lease and has unmounted its volumes.
 */
public final class Recovery {
  private Recovery() {}

  /**
   * The present period in which a node has been degraded, or has been watched without being
   * degraded.
   *
   * @param quietSince since when this operator has led, and has seen the node up, Ready and not
   *     degraded
   * @param recoveredSince since when the node has been up and not degraded; empty without a proof
   */
  public record GrayPeriod(Instant since, Instant quietSince, Optional<Instant> recoveredSince) {
    static GrayPeriod startingAt(Instant time) {
      return new GrayPeriod(time, time, Optional.empty());
    }
  }

  /**
   * Whether the node is up. A port that answers is not enough, because the kernel of a hung machine
   * answers too.
   *
   * @param isSilentSinceRenewal whether the machine's port has fallen silent after the last renewal
   */
  static boolean isUp(
      Evidence node,
      Diagnosis diagnosis,
      boolean hasGrayFailure,
      boolean isSilentSinceRenewal,
      Instant now) {
    if (diagnosis == Diagnosis.INSUFFICIENT_DATA) {
      return false;
    }
    boolean isMemberAlive = node.member() == MemberState.ALIVE && diagnosis != Diagnosis.NODE_DOWN;
    // The agent of a member that has only just become unreachable may have answered before that.
    boolean isAgentAlive =
        node.agentAnswers()
            && (node.member() == MemberState.FAILED || node.member() == MemberState.ABSENT);
    boolean isKubeletAlive =
        node.isReady() && node.keepsRenewingSince(node.memberSince(), now) && !isSilentSinceRenewal;
    // A gray failure is diagnosed only together with a sign of life.
    boolean worksInPart = hasGrayFailure && diagnosis == Diagnosis.AGENT_DOWN;
    return isMemberAlive || isAgentAlive || isKubeletAlive || worksInPart;
  }

  /**
   * A gray failure ends by the kind of evidence that has shown it: a condition must have changed, a
   * hung kubelet must report again, and after a fault of the network the canary must answer too.
   * The canary may be gone or isolated permanently, so that wait ends after {@link
   * Timings#CANARY_TIMEOUT}.
   *
   * @param isDetected whether the policy detects gray failures
   */
  static GrayPeriod grayPeriod(
      NodeHealth previous,
      Evidence node,
      Optional<GrayFailure> degradation,
      Optional<Instant> upSince,
      boolean isDetected,
      Instant now) {
    boolean isDegraded = degradation.isPresent();
    // The time in which only its clients have failed does not count towards removing a node's pods.
    boolean hasWorsened =
        isDegraded && previous.harmsOnlyClients() && !degradation.get().kind().harmsOnlyClients();
    var since =
        isDegraded == previous.isDegraded() && !hasWorsened ? previous.grayPeriod().since() : now;
    if (isDegraded) {
      return new GrayPeriod(since, now, Optional.empty());
    }
    if (isDetected && ClusterNode.isUnheardOf(node.node())) {
      return GrayPeriod.startingAt(now);
    }
    var network = node.podNetwork();
    boolean isQuiet =
        !previous.isDegraded() && previous.isUp() && node.isReady() && !network.isStandby();
    var quietSince = isQuiet ? previous.grayPeriod().quietSince() : now;
    boolean needsCanary =
        isDetected
            && node.healedFor().filter(GrayFailure.Kind::isInNodeStatus).isEmpty()
            && !now.isAfter(quietSince.plus(Timings.CANARY_TIMEOUT));
    var provenAt = Optional.of(now);
    if (needsCanary) {
      since = Instants.later(since, network.unsuspiciousSince());
      provenAt = network.lastAnswer();
    }
    if (upSince.isEmpty() || provenAt.isEmpty() || !provenAt.get().isAfter(since)) {
      return new GrayPeriod(since, quietSince, Optional.empty());
    }
    return new GrayPeriod(since, quietSince, Optional.of(Instants.later(upSince.get(), since)));
  }

  /**
   * Whether the node's pods are made ready again. Without its agent, the node may have rebooted, so
   * its kubelet gets the time to say so.
   */
  public static boolean getsTrafficBack(NodeHealth node, Instant now) {
    boolean hasAgent =
        node.member() == MemberState.ALIVE || node.diagnosis() == Diagnosis.PARTITIONED;
    return Instants.hasLasted(
        node.upSince(), hasAgent ? Duration.ZERO : Timings.BOOT_ID_DELAY, now);
  }

  /**
   * Whether the node's spare pods stay out of their Services, because it has failed twice within
   * {@link Timings#FLAP_WINDOW}.
   */
  public static boolean isStillFlapping(NodeHealth node, HealingRecovery settings, Instant now) {
    return node.isFlapping()
        && node.diagnosis() != Diagnosis.INSUFFICIENT_DATA
        && !isStable(node, settings, now);
  }

  /**
   * Whether the node's detached pods may return to their Deployments. A node that loses packets
   * answers now and then, so a degraded node must be stable.
   *
   * @param trigger the diagnosis that has started the healing
   */
  public static boolean getsPodsBack(
      NodeHealth node, Diagnosis trigger, HealingRecovery settings, Instant now) {
    return !node.isDegraded()
        && (trigger == Diagnosis.DEGRADED ? isStable(node, settings, now) : node.isUp());
  }

  /** Whether the node's steps are undone. */
  public static boolean isStable(NodeHealth node, HealingRecovery settings, Instant now) {
    return node.isUp() && !now.isBefore(stableAt(node, settings));
  }

  /** Returns when a node that is up becomes stable. */
  public static Instant stableAt(NodeHealth node, HealingRecovery settings) {
    return node.upSince().orElseThrow().plus(Durations.parse(settings.stableFor()));
  }
}
