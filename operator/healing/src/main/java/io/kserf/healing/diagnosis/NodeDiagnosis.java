package io.kserf.healing.diagnosis;

import io.kserf.api.v1alpha1.healing.Diagnosis;
import io.kserf.api.v1alpha1.healing.GrayFailures;
import io.kserf.api.v1alpha1.healing.HealingEvidence;
import io.kserf.api.v1alpha1.healing.HealingStep;
import io.kserf.api.v1alpha1.healing.SerfHealingPolicySpec;
import io.kserf.healing.evidence.Evidence;
import io.kserf.healing.evidence.Evidence.MemberState;
import io.kserf.healing.evidence.Evidence.PeerReport;
import io.kserf.healing.evidence.GrayFailure;
import io.kserf.healing.evidence.Timings;
import io.kserf.operator.common.resources.ClusterNode;
import io.kserf.operator.common.util.Durations;
import io.kserf.operator.common.util.Instants;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * When a node is down. {@link #diagnose} is the only function that decides a node's health. Pure.
 *
 * <p>A node is down in these cases:
 *
 * <ul>
 *   <li><b>It has failed.</b> Enough agents, not all in its own zone, report its member as failed,
 *       none disagrees, and its port has been silent for {@link Timings#MIN_SILENCE}, or for {@link
 *       Timings#CERTAIN_SILENCE} after a false alarm. If the port cannot be probed, its Lease must
 *       be overdue instead.
 *   <li><b>It hangs.</b> Its member has failed and Kubernetes has given up on it, even if its
 *       kernel still answers, as with a hung disk or exhausted memory.
 *   <li><b>It has shut down.</b> It has no member, is not Ready, and has not renewed its Lease for
 *       {@code evidence.rebootTimeout}. The cloud controller's shutdown taint ends that wait, if
 *       the policy accepts it.
 *   <li><b>Its kubelet hangs</b>, and the policy sets {@code grayFailures.hungKubelet: NodeDown}.
 * </ul>
 *
 * <p>Apart from these hangs, a single sign of life outweighs all other evidence, because healing
 * late costs less than healing a healthy node. An operator that reaches no majority of the agents
 * diagnoses nothing. {@link GrayDiagnosis} has the rules for a node that works in part, and {@link
 * Recovery} those for a node that comes back.
 */
public final class NodeDiagnosis {
  /**
   * If the kubelet has renewed its Lease after the agent failed, the agent's failure is no evidence
   * against the node. The Lease is then overdue only after this many missed renewals, as in
   * Kubernetes.
   */
  static final int RENEWALS_WITHOUT_AGENT = 4;

  private static final String ADDRESSES_NOT_SILENT =
      "no probe has shown that the node is silent at all addresses of evidence.addressTags";

  private final NodeHealth previous;
  private final Evidence node;
  private final HealingEvidence required;
  private final GrayFailures graySettings;
  private final List<HealingStep> steps;
  private final Instant now;

  private NodeDiagnosis(
      NodeHealth previous, Evidence node, SerfHealingPolicySpec policy, Instant now) {
    this.previous = node.gapEnd().map(end -> afterGap(previous, end)).orElse(previous);
    this.node = node;
    this.now = now;
    required = policy.evidence();
    steps = policy.steps();
    graySettings = policy.grayFailures();
  }

  /**
   * Returns the health of a node.
   *
   * @param previous the last result for the Node with this UID, or {@link NodeHealth#unknown}
   */
  public static NodeHealth diagnose(
      NodeHealth previous, Evidence evidence, SerfHealingPolicySpec policy, Instant now) {
    return new NodeDiagnosis(previous, evidence, policy, now).health();
  }

  // The diagnosis

  private Finding finding(Optional<GrayFailure> grayFailure) {
    if (node.insufficientData().isPresent()) {
      return Finding.of(Diagnosis.INSUFFICIENT_DATA, node.insufficientData().get());
    }
    if (grayFailure.isPresent()) {
      var failure = grayFailure.get();
      // A kubelet that only cannot reach the API server still answers at its port, and is not down.
      if (failure.kind() == GrayFailure.Kind.KUBELET_HUNG
          && graySettings.hungKubelet() == GrayFailures.HungKubelet.NODE_DOWN
          && node.kubeletIgnoresRequests()) {
        return findingOf(Diagnosis.NODE_DOWN, failure.message(), false, true);
      }
      // The member of a node that can only send keeps failing and coming back.
      if (failure.kind() == GrayFailure.Kind.HOST_UNREACHABLE) {
        return Finding.of(Diagnosis.AGENT_DOWN, failure.message());
      }
    }
    return switch (node.member()) {
      case ALIVE ->
          node.fellSilentWithOthers()
              ? Finding.of(Diagnosis.UNREACHABLE, "its agent has stopped answering the operator")
              : Finding.MEMBER_ALIVE;
      case UNREACHABLE -> findingOf(Diagnosis.UNREACHABLE, observers(), isSilent(), false);
      case FAILED -> withFailedMember();
      case ABSENT -> withoutMember();
    };
  }

  private Finding withFailedMember() {
    if (node.agentAnswers()) {
      return Finding.of(
          Diagnosis.PARTITIONED, observers() + ", but its agent answers the operator");
    }
    if (node.peerReports().stream().anyMatch(report -> report.state() == MemberState.ALIVE)) {
      return Finding.of(Diagnosis.PARTITIONED, observers() + ", and others reach it");
    }
    boolean isOverdue = isLeaseOverdue();
    if (hasOutlivedAgent() && !isOverdue && !isSilentSinceRenewal()) {
      return Finding.of(
          Diagnosis.AGENT_DOWN, "its kubelet has renewed the node's Lease since its agent failed");
    }
    // A node that Kubernetes has given up needs no silent port, but a port that answers protects
    // it unless it hangs.
    // With addressTags, an answer on the second network always protects the node.
    boolean isGivenUp =
        isOverdue
            && !node.isReady()
            && !node.agentAnsweredRecently()
            && required.addressTags().isEmpty();
    // A hung machine answers all the time. One that has just started to answer is coming back.
    // After an outage of the API server, a kubelet that works may need several intervals to renew.
    boolean isHung =
        isGivenUp && !node.wasSilentRecently() && node.hasMissed(RENEWALS_WITHOUT_AGENT);
    if (node.portAnswers() && !isHung) {
      var probe = node.port().orElseThrow().result();
      return Finding.of(
          probe.isSilentForSome() ? Diagnosis.PARTITIONED : Diagnosis.AGENT_DOWN,
          "%d of %d agents can reach its port %d"
              .formatted(probe.answered(), probe.agents(), probe.port()));
    }
    var missing = missingEvidence(isGivenUp, isOverdue);
    if (missing.isPresent()) {
      return findingOf(Diagnosis.UNCONFIRMED, missing.get(), isSilent(), isOverdue);
    }
    var evidence = new ArrayList<>(List.of(observers()));
    if (node.port().isPresent() && !node.portAnswers()) {
      evidence.add(silence());
    }
    if (isOverdue) {
      evidence.add("its Lease is overdue");
    }
    if (!node.isReady()) {
      evidence.add("it is not Ready");
    }
    return findingOf(Diagnosis.NODE_DOWN, String.join("; ", evidence), true, isOverdue);
  }

  /** An agent leaves when its machine shuts down, and most such machines boot again. */
  private Finding withoutMember() {
    if (node.isReady() && isSilent() && isSilentSinceRenewal()) {
      return findingOf(Diagnosis.REBOOTING, "its member has left, and " + silence(), true, false);
    }
    if (node.agentAnswers() || !isLeaseOverdue()) {
      return Finding.of(Diagnosis.HEALTHY, "it has no member, and its Lease is not overdue");
    }
    if (node.isReady()) {
      return Finding.of(
          Diagnosis.UNCONFIRMED,
          "it has no member and its Lease is overdue, but it is still Ready");
    }
    if (!required.addressTags().isEmpty() && !isPortSilentFor(Timings.CERTAIN_SILENCE)) {
      return Finding.of(Diagnosis.UNCONFIRMED, ADDRESSES_NOT_SILENT);
    }
    var evidence = "it has no member, its Lease is overdue, and it is not Ready";
    if (node.wasSilentRecently() && node.portAnswers()) {
      return Finding.of(
          Diagnosis.REBOOTING, evidence + ", but its port has just started to answer");
    }
    if (isStoppedByCloud()) {
      return findingOf(Diagnosis.NODE_DOWN, evidence + "; its cloud has shut it down", true, true);
    }
    if (Instants.isWithin(
        previous.awaySince().orElse(now), Durations.parse(required.rebootTimeout()), now)) {
      return Finding.of(
          Diagnosis.REBOOTING,
          evidence + "; it has %s to come back".formatted(required.rebootTimeout()));
    }
    return findingOf(Diagnosis.NODE_DOWN, evidence, true, true);
  }

  /** A degraded node is alive, so only its own healing acts on this finding. */
  private static Optional<Finding> grayFinding(
      Optional<GrayFailure> failure, boolean isUp, Recovery.GrayPeriod period) {
    if (failure.isPresent() && failure.get().degradesNode()) {
      return Optional.of(Finding.of(Diagnosis.DEGRADED, failure.get().message()));
    }
    if (isUp && period.recoveredSince().isEmpty()) {
      return Optional.of(
          Finding.of(
              Diagnosis.INSUFFICIENT_DATA,
              "nothing has shown yet that its canary and its kubelet work again"));
    }
    return Optional.empty();
  }

  /**
   * Silence counts only with recent evidence. If the Lease cannot be read, the operator may be the
   * one that is cut off, and its marks would arrive just when the partition heals.
   */
  private Finding findingOf(
      Diagnosis diagnosis, String evidence, boolean isSilent, boolean isLeaseOverdue) {
    boolean isRecent = Timings.isRecent(node.confirmedAt().orElse(null), now);
    return new Finding(diagnosis, evidence, isSilent && isRecent, isLeaseOverdue);
  }

  // What the evidence proves

  /** A machine that only reboots does not get the taint. A fence checks its age separately. */
  private boolean isStoppedByCloud() {
    return !node.portAnswers()
        && node.node().getSpec().getTaints().stream().anyMatch(ClusterNode::isShutdownTaint)
        && steps.stream()
            .anyMatch(step -> step.fence() != null && step.fence().acceptShutdownTaint());
  }

  /** Returns what is missing before a node whose member has failed is down. */
  private Optional<String> missingEvidence(boolean isGivenUp, boolean isLeaseOverdue) {
    var reports = node.peerReports();
    if (isGivenUp
        && reports.size() < required.minObservers()
        && reports.stream().allMatch(report -> report.state() == MemberState.FAILED)) {
      return Optional.empty(); // Agents that have restarted since do not know the member.
    }
    var missing = missingObservers(state -> state == MemberState.FAILED);
    return missing.isPresent() || isGivenUp ? missing : missingSilence(isLeaseOverdue);
  }

  /**
   * Whether no other agent and no probe gets an answer, for however short a time. The agents need
   * not agree on whether the member has left or failed.
   */
  private boolean isSilent() {
    return !node.agentAnswers()
        && missingObservers(state -> state != MemberState.ALIVE).isEmpty()
        && isPortSilentFor(Duration.ZERO);
  }

  /**
   * Returns why the other agents' reports are not enough; empty if enough agents report and all of
   * them agree.
   */
  private Optional<String> missingObservers(Predicate<MemberState> agrees) {
    var reports = node.peerReports();
    if (!reports.stream().map(PeerReport::state).allMatch(agrees)) {
      return Optional.of(observers() + ", and all must agree");
    }
    if (reports.size() < required.minObservers()) {
      return Optional.of(observers() + ", and %d are needed".formatted(required.minObservers()));
    }
    boolean areAllInItsZone =
        node.hasOtherZones()
            && reports.stream()
                .allMatch(report -> report.zone().equals(ClusterNode.zoneOf(node.node())));
    return areAllInItsZone
        ? Optional.of(observers() + ", and all are in its own zone")
        : Optional.empty();
  }

  private String observers() {
    long agreeing =
        node.peerReports().stream().filter(report -> report.state() == node.member()).count();
    return "%d of %d agents report its member as %s"
        .formatted(
            agreeing, node.peerReports().size(), node.member().name().toLowerCase(Locale.ROOT));
  }

  /**
   * An overdue Lease can stand in for a port that cannot be probed, but it proves nothing about
   * additional addresses.
   */
  private Optional<String> missingSilence(boolean isLeaseOverdue) {
    var silence = requiredSilence();
    if (isPortSilentFor(silence)) {
      return Optional.empty();
    }
    if (!required.addressTags().isEmpty()) {
      return Optional.of(ADDRESSES_NOT_SILENT);
    }
    if (!isLeaseOverdue) {
      return Optional.of(
          "no probe has shown that its port is silent, and its Lease is not overdue yet");
    }
    // A slow or unreliable link also delays renewals, so the probes must run for their full time
    // first. After a false alarm, the member may have failed long before the port fell silent.
    return now.isBefore(node.memberSince().plus(silence))
            || (hadFalseAlarm() && isPortSilentFor(Duration.ZERO))
        ? Optional.of("no probe has shown yet that its port is silent")
        : Optional.empty();
  }

  private Duration requiredSilence() {
    return hadFalseAlarm() ? Timings.CERTAIN_SILENCE : Timings.MIN_SILENCE;
  }

  private boolean hadFalseAlarm() {
    return isFalseAlarmOfMember()
        || Instants.isWithin(
            previous.lastFalseAlarm().orElse(null), Timings.FALSE_ALARM_MEMORY, now);
  }

  /**
   * The member of a silent machine is unreachable, and then fails. In any other order, something
   * has answered. An operator that has never seen the member alive has to assume an earlier false
   * alarm.
   */
  private boolean isFalseAlarmOfMember() {
    return switch (previous.member()) {
      case ALIVE -> node.member() == MemberState.FAILED;
      case UNREACHABLE -> node.member() == MemberState.ALIVE;
      case ABSENT -> node.member().isLost();
      case FAILED -> false;
    };
  }

  private boolean isPortSilentFor(Duration duration) {
    if (node.port().isEmpty()) {
      return false;
    }
    var port = node.port().get();
    return port.isSilent()
        && port.result().agents() >= required.minObservers()
        && port.silentFor().compareTo(duration) >= 0;
  }

  private Instant startOfSilence() {
    return now.minus(node.port().orElseThrow().silentFor());
  }

  private String silence() {
    var probe = node.port().orElseThrow().result();
    return "none of %d agents can reach its port %d".formatted(probe.agents(), probe.port());
  }

  private boolean hasOutlivedAgent() {
    return node.hasRenewedSince(node.memberSince());
  }

  /** A renewal is no sign of life if the machine's port went silent after it. */
  private boolean isSilentSinceRenewal() {
    return isPortSilentFor(Duration.ZERO)
        && node.lease().isPresent()
        && !node.lease().get().renewedAfter(startOfSilence());
  }

  private boolean isLeaseOverdue() {
    return node.hasMissed(hasOutlivedAgent() ? RENEWALS_WITHOUT_AGENT : 1);
  }

  // For how long the diagnosis has held

  private NodeHealth health() {
    var grayFailure = GrayDiagnosis.of(node, graySettings, now);
    var finding = finding(grayFailure);
    var diagnosis = finding.diagnosis();
    if (diagnosis == Diagnosis.NODE_DOWN) {
      grayFailure = Optional.empty();
    }
    var degradation = grayFailure.filter(GrayFailure::degradesNode);
    boolean isUp =
        Recovery.isUp(node, diagnosis, grayFailure.isPresent(), isSilentSinceRenewal(), now);
    Optional<Instant> upSince =
        isUp ? Optional.of(previous.upSince().orElse(now)) : Optional.empty();
    boolean isFalseAlarm =
        isFalseAlarmOfMember()
            || diagnosis == Diagnosis.AGENT_DOWN
            || diagnosis == Diagnosis.PARTITIONED;
    var grayPeriod =
        Recovery.grayPeriod(previous, node, degradation, upSince, graySettings.enabled(), now);
    var failures = failures(finding, isUp);
    var lastHeartbeat =
        node.lease().filter(Evidence.Lease::seenRenewed).map(Evidence.Lease::lastRenewal);
    return NodeHealthBuilder.builder()
        .node(node.node())
        .address(address())
        .member(node.member())
        .finding(finding)
        .lastHeartbeat(diagnosis == Diagnosis.HEALTHY ? Optional.empty() : lastHeartbeat)
        .confirmedAt(node.confirmedAt())
        .awaySince(awaySince(diagnosis))
        .upSince(upSince)
        .isProbed(node.port().isPresent())
        .portAnswers(node.portAnswers())
        .isFlapping(failures.isFlapping(now))
        .grayFailure(grayFailure)
        .grayFinding(grayFinding(grayFailure, isUp, grayPeriod))
        .grayPeriod(grayPeriod)
        .lastFalseAlarm(isFalseAlarm ? Optional.of(now) : previous.lastFalseAlarm())
        .failures(failures)
        .build();
  }

  /** The node may have been back during a gap in the observation. */
  private static NodeHealth afterGap(NodeHealth health, Instant end) {
    return NodeHealthBuilder.builder(health)
        .awaySince(Optional.empty())
        .grayFailure(Optional.empty())
        .grayPeriod(Recovery.GrayPeriod.startingAt(end))
        .build();
  }

  /** Any sign of life resets the time that the node has been away. */
  private Optional<Instant> awaySince(Diagnosis diagnosis) {
    var since = previous.awaySince().orElse(now);
    return switch (diagnosis) {
      case UNCONFIRMED, REBOOTING -> Optional.of(since);
      case NODE_DOWN -> Optional.of(Instants.later(since, latestEndOfLife().orElse(since)));
      default -> Optional.empty();
    };
  }

  /**
   * The machine may have outlived its agent until its port fell silent, or until just before its
   * next renewal was due.
   */
  private Optional<Instant> latestEndOfLife() {
    var ends = new ArrayList<Instant>();
    if (isPortSilentFor(Duration.ZERO)) {
      ends.add(startOfSilence());
    }
    if (node.lease().isPresent()) {
      ends.add(node.lease().get().lastRenewal().plus(node.lease().get().interval()));
    }
    return ends.stream().filter(now::isAfter).min(Comparator.naturalOrder());
  }

  /** Counts the failures of the machine. A crash of its agent alone is not a failure. */
  private Failures failures(Finding finding, boolean isUp) {
    var failures =
        isUp && answersDirectly() ? previous.failures().afterRecovery() : previous.failures();
    boolean isLeaseRead =
        node.confirmedAt().isPresent() && !node.confirmedAt().get().isBefore(node.memberSince());
    if (node.member() != MemberState.FAILED || !isLeaseRead) {
      return failures;
    }
    if (finding.diagnosis() == Diagnosis.AGENT_DOWN && node.portAnswers()) {
      return failures.afterPortAnswer();
    }
    boolean isPortSilent = isPortSilentFor(requiredSilence());
    if (finding.isSilent() && (finding.diagnosis() == Diagnosis.NODE_DOWN || isPortSilent)) {
      return failures.afterFailure(isPortSilent, now);
    }
    return failures;
  }

  /**
   * An agent that was frozen can revive a dead member for some seconds with its old member list,
   * and a slow link can deliver a renewal after the machine has failed. Neither ends a failure.
   */
  private boolean answersDirectly() {
    if (node.member() == MemberState.ALIVE) {
      return node.agentAnswers();
    }
    return node.port().isPresent() ? node.portAnswers() : !node.wasSilentRecently();
  }

  private String address() {
    var addresses = node.node().getStatus().getAddresses();
    return node.address().isEmpty() && !addresses.isEmpty()
        ? addresses.getFirst().getAddress()
        : node.address();
  }
}
