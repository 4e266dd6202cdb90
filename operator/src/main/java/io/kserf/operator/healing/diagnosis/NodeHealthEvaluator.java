package io.kserf.operator.healing.diagnosis;

import io.kserf.api.v1alpha1.healing.Diagnosis;
import io.kserf.api.v1alpha1.healing.HealingEvidence;
import io.kserf.operator.healing.diagnosis.NodeSnapshot.MemberState;
import io.kserf.operator.healing.diagnosis.NodeSnapshot.PeerReport;
import io.kserf.operator.kubernetes.conditions.Durations;
import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides whether a node is down. Pure.
 *
 * <p>A single sign of life outweighs all other evidence, because healing late costs less than
 * healing a healthy node. The one exception is a kernel that still answers after Kubernetes has
 * given up on the node, which is how a machine with a hung disk or exhausted memory behaves.
 */
public final class NodeHealthEvaluator {
  /** A port must be silent for this long, because an answer may only be late. */
  static final Duration MIN_SILENCE = Duration.ofSeconds(3);

  /**
   * The minimum silence after a false alarm. It exceeds a round trip with a delay of 3 s in each
   * direction.
   */
  static final Duration CERTAIN_SILENCE = Duration.ofSeconds(7);

  /** A renewal may be this late, because of the kubelet's jitter and the API server's latency. */
  private static final Duration LEASE_SLACK = Duration.ofSeconds(3);

  /** A renewal that was sent before a failure may be seen this much later. */
  private static final Duration WATCH_LATENCY = Duration.ofSeconds(1);

  /**
   * If the kubelet has renewed its Lease after the agent failed, the agent's failure is no evidence
   * against the node. The Lease is then overdue only after this many missed renewals, as in
   * Kubernetes.
   */
  private static final int RENEWALS_WITHOUT_AGENT = 4;

  private static final String ADDRESSES_NOT_SILENT =
      "no probe has shown that the node is silent at all addresses of evidence.addressTags";

  private final HealingEvidence required;
  private final Instant now;
  private final Optional<Instant> leasesReadAt;

  /**
   * The diagnosis of a node.
   *
   * @param evidence one line for status and Events
   * @param isSilent whether the evidence is enough to steer traffic away from the node, which can
   *     be undone immediately
   * @param isLeaseOverdue whether the kubelet has stopped renewing its Lease
   */
  public record Finding(
      Diagnosis diagnosis, String evidence, boolean isSilent, boolean isLeaseOverdue) {

    static final Finding MEMBER_ALIVE = of(Diagnosis.HEALTHY, "its member is alive");

    public static Finding of(Diagnosis diagnosis, String evidence) {
      return new Finding(diagnosis, evidence, false, false);
    }

    /** The same diagnosis, which allows no new marks. */
    Finding outdated() {
      return new Finding(diagnosis, evidence, false, isLeaseOverdue);
    }
  }

  /**
   * @param leasesReadAt when the Leases of the suspect nodes were requested from the API server;
   *     empty if they were not, or if most kubelets do not reach the API server
   */
  NodeHealthEvaluator(HealingEvidence required, Instant now, Optional<Instant> leasesReadAt) {
    this.required = required;
    this.now = now;
    this.leasesReadAt = leasesReadAt;
  }

  Finding diagnose(NodeSnapshot node) {
    return switch (node.member()) {
      case ALIVE ->
          node.fellSilentWithOthers()
              ? Finding.of(Diagnosis.UNREACHABLE, "its agent has stopped answering the operator")
              : Finding.MEMBER_ALIVE;
      case UNREACHABLE ->
          new Finding(Diagnosis.UNREACHABLE, observers(node), isSilent(node), false);
      case FAILED -> diagnoseFailed(node);
      case ABSENT -> diagnoseWithoutMember(node);
    };
  }

  private Finding diagnoseFailed(NodeSnapshot node) {
    if (node.agentAnswers()) {
      return Finding.of(
          Diagnosis.PARTITIONED, observers(node) + ", but its agent answers the operator");
    }
    if (node.peerReports().stream().anyMatch(report -> report.state() == MemberState.ALIVE)) {
      return Finding.of(Diagnosis.PARTITIONED, observers(node) + ", and others reach it");
    }
    boolean isOverdue = isLeaseOverdue(node);
    if (hasOutlivedAgent(node) && !isOverdue && !isSilentSinceRenewal(node)) {
      return Finding.of(
          Diagnosis.AGENT_DOWN, "its kubelet has renewed the node's Lease since its agent failed");
    }
    // With addressTags, an answer on the second network always protects the node, because the user
    // asked for that.
    boolean isGivenUp =
        isOverdue
            && !node.isReady()
            && !node.agentAnsweredRecently()
            && required.addressTags().isEmpty();
    var answering =
        node.port().map(NodeSnapshot.Port::result).filter(probe -> probe.answered() > 0);
    // A hung machine answers all the time. One that has just started to answer is coming back.
    // After an outage of the API server, a kubelet that works may need several intervals to renew.
    if (answering.isPresent()
        && (!isGivenUp || node.wasSilentRecently() || !hasMissed(node, RENEWALS_WITHOUT_AGENT))) {
      var probe = answering.get();
      return Finding.of(
          probe.isSilentForSome() ? Diagnosis.PARTITIONED : Diagnosis.AGENT_DOWN,
          "%d of %d agents can reach its port %d"
              .formatted(probe.answered(), probe.agents(), probe.port()));
    }
    var missing =
        isGivenUp
                && node.peerReports().size() < required.minObservers()
                && node.peerReports().stream().allMatch(it -> it.state() == MemberState.FAILED)
            ? Optional.<String>empty() // Agents that have restarted since do not know the member.
            : missingObservers(node, state -> state == MemberState.FAILED)
                .or(() -> isGivenUp ? Optional.empty() : missingSilence(node, isOverdue));

    if (missing.isPresent()) {
      return new Finding(Diagnosis.UNCONFIRMED, missing.get(), isSilent(node), isOverdue);
    }
    var evidence =
        Stream.of(
                Optional.of(observers(node)),
                silence(node),
                Optional.of("its Lease is overdue").filter(_ -> isOverdue),
                Optional.of("it is not Ready").filter(_ -> !node.isReady()))
            .flatMap(Optional::stream)
            .collect(Collectors.joining("; "));
    return new Finding(Diagnosis.NODE_DOWN, evidence, true, isOverdue);
  }

  /** An agent leaves when its machine shuts down, and most such machines boot again. */
  private Finding diagnoseWithoutMember(NodeSnapshot node) {
    if (node.isReady() && isSilent(node) && isSilentSinceRenewal(node)) {
      var evidence = "its member has left, and " + silence(node).orElseThrow();
      return new Finding(Diagnosis.REBOOTING, evidence, true, false);
    }
    if (node.agentAnswers() || !isLeaseOverdue(node)) {
      return Finding.of(Diagnosis.HEALTHY, "it has no member, and its Lease is not overdue");
    }
    if (node.isReady()) {
      return Finding.of(
          Diagnosis.UNCONFIRMED,
          "it has no member and its Lease is overdue, but it is still Ready");
    }
    if (!required.addressTags().isEmpty() && !isPortSilentFor(node, CERTAIN_SILENCE)) {
      return Finding.of(Diagnosis.UNCONFIRMED, ADDRESSES_NOT_SILENT);
    }
    var evidence = "it has no member, its Lease is overdue, and it is not Ready";
    if (node.wasSilentRecently() && node.portAnswers()) {
      return Finding.of(
          Diagnosis.REBOOTING, evidence + ", but its port has just started to answer");
    }
    return node.awayFor().compareTo(Durations.parse(required.rebootTimeout())) < 0
        ? Finding.of(
            Diagnosis.REBOOTING,
            evidence + "; it has %s to come back".formatted(required.rebootTimeout()))
        : new Finding(Diagnosis.NODE_DOWN, evidence, true, true);
  }

  /**
   * Whether no other agent and no probe gets an answer, for however short a time. This is the first
   * rung of the ladder. The agents need not agree on whether the member has left or failed.
   */
  private boolean isSilent(NodeSnapshot node) {
    return !node.agentAnswers()
        && missingObservers(node, state -> state != MemberState.ALIVE).isEmpty()
        && isPortSilentFor(node, Duration.ZERO);
  }

  /**
   * Returns why the other agents' reports are not enough; empty if enough agents report and all of
   * them agree.
   */
  private Optional<String> missingObservers(NodeSnapshot node, Predicate<MemberState> agrees) {
    var reports = node.peerReports();
    if (!reports.stream().map(PeerReport::state).allMatch(agrees)) {
      return Optional.of(observers(node) + ", and all must agree");
    }
    if (reports.size() < required.minObservers()) {
      return Optional.of(
          observers(node) + ", and %d are needed".formatted(required.minObservers()));
    }
    boolean areAllInItsZone =
        node.hasOtherZones()
            && reports.stream().allMatch(report -> report.zone().equals(node.zone()));
    return areAllInItsZone
        ? Optional.of(observers(node) + ", and all are in its own zone")
        : Optional.empty();
  }

  private static String observers(NodeSnapshot node) {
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
  private Optional<String> missingSilence(NodeSnapshot node, boolean isLeaseOverdue) {
    var silence = requiredSilence(node);
    if (isPortSilentFor(node, silence)) {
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
            || (node.hadFalseAlarm() && isPortSilentFor(node, Duration.ZERO))
        ? Optional.of("no probe has shown yet that its port is silent")
        : Optional.empty();
  }

  static Duration requiredSilence(NodeSnapshot node) {
    return node.hadFalseAlarm() ? CERTAIN_SILENCE : MIN_SILENCE;
  }

  boolean isPortSilentFor(NodeSnapshot node, Duration duration) {
    return node.port()
        .filter(
            port ->
                port.result().answered() == 0
                    && port.result().agents() >= required.minObservers()
                    && port.silentFor().compareTo(duration) >= 0)
        .isPresent();
  }

  private static Optional<String> silence(NodeSnapshot node) {
    return node.port()
        .map(NodeSnapshot.Port::result)
        .filter(probe -> probe.answered() == 0)
        .map(
            probe ->
                "none of %d agents can reach its port %d".formatted(probe.agents(), probe.port()));
  }

  private static boolean hasOutlivedAgent(NodeSnapshot node) {
    return node.lease()
        .filter(lease -> lease.renewedAfter(node.memberSince().plus(WATCH_LATENCY)))
        .isPresent();
  }

  /** A renewal is no sign of life if the machine's port went silent after it. */
  private boolean isSilentSinceRenewal(NodeSnapshot node) {
    return isPortSilentFor(node, Duration.ZERO)
        && node.port()
            .map(port -> now.minus(port.silentFor()))
            .flatMap(since -> node.lease().filter(lease -> !lease.renewedAfter(since)))
            .isPresent();
  }

  /**
   * A Lease is overdue only if it was read after its renewal was due. Otherwise it may have been
   * renewed since the read.
   */
  private boolean isLeaseOverdue(NodeSnapshot node) {
    return hasMissed(node, hasOutlivedAgent(node) ? RENEWALS_WITHOUT_AGENT : 1);
  }

  private boolean hasMissed(NodeSnapshot node, int renewals) {
    return node.lease()
        .flatMap(lease -> leasesReadAt.filter(at -> at.isAfter(dueAt(lease, renewals))))
        .isPresent();
  }

  /**
   * Whether the node works although its member is not alive: the node is Ready, and its kubelet
   * keeps renewing the Lease.
   */
  boolean isKubeletAlive(NodeSnapshot node) {
    return node.isReady()
        && hasOutlivedAgent(node)
        && !isSilentSinceRenewal(node)
        && node.lease().filter(lease -> !isLate(lease, now)).isPresent();
  }

  /**
   * The pods of a dead node are silent too, so a failure counts only together with a sign of life.
   *
   * @param hostSilentFrom see {@link PodNetworkMonitor#hostSilentFrom}
   */
  Optional<GrayFailure> grayFailureOf(
      String name,
      NodeSnapshot node,
      PodNetworkMonitor.Result network,
      Optional<Instant> hostSilentFrom) {
    if (isKubeletHung(node)) {
      var message =
          "the agent of %s answers, but its kubelet has stopped reporting to the API server";
      return Optional.of(GrayFailure.of(GrayFailure.Kind.KUBELET_HUNG, message.formatted(name)));
    }
    boolean isAlive =
        (node.member() == MemberState.ALIVE && node.agentAnswers())
            || hostSilentFrom
                .filter(from -> now.isBefore(from) || renewsSince(node, from))
                .isPresent();
    return Optional.ofNullable(network.failures().get(name)).filter(_ -> isAlive);
  }

  /**
   * Whether the agent works, but the kubelet does not. After an outage, the kubelet needs longer to
   * come back than the agent.
   */
  private boolean isKubeletHung(NodeSnapshot node) {
    return node.member() == MemberState.ALIVE
        && node.agentAnswers()
        && !node.isReady()
        && now.isAfter(node.memberSince().plus(NodeMonitor.RECONNECT_TIME))
        && hasMissed(node, RENEWALS_WITHOUT_AGENT);
  }

  /** Whether the kubelet has renewed its Lease since this time, and keeps doing so. */
  private boolean renewsSince(NodeSnapshot node, Instant time) {
    return node.lease()
        .filter(lease -> lease.renewedAfter(time.plus(WATCH_LATENCY)) && !isLate(lease, now))
        .isPresent();
  }

  /** Whether one renewal is missing. */
  static boolean isLate(NodeSnapshot.Lease lease, Instant now) {
    return now.isAfter(dueAt(lease, 1));
  }

  private static Instant dueAt(NodeSnapshot.Lease lease, int renewals) {
    return lease.lastRenewal().plus(lease.interval().multipliedBy(renewals)).plus(LEASE_SLACK);
  }
}
