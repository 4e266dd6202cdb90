package io.kserf.operator.healing;

import static java.util.function.Predicate.not;

import io.kserf.operator.agentclient.PortProbeResult;
import io.kserf.operator.healing.Diagnosis.Kind;
import io.kserf.operator.healing.Evidence.Signal;
import io.kserf.operator.healing.NodeSnapshot.PeerReport;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Decides whether a node is down. Pure.
 *
 * <p>A single source that says that the node is alive outweighs all others: to heal late costs less
 * than to heal a healthy node.
 */
public final class NodeHealthEvaluator {
  /** A renewal may be this late: kubelet's jitter, and the latency of the API server. */
  static final Duration LEASE_SLACK = Duration.ofSeconds(3);

  /**
   * Leases that were read longer ago may have changed since. So the Leases of failed nodes are read
   * again before each decision.
   */
  static final Duration LONGEST_LEASE_AGE = Duration.ofSeconds(2);

  /**
   * Transition times are written in whole seconds, so a status may have changed up to this much
   * later.
   */
  private static final Duration ROUNDING = Duration.ofSeconds(1);

  /**
   * If a kubelet has renewed its Lease after the agent failed, the Lease is overdue only after this
   * many missed renewals, as for Kubernetes: then the agent's failure is no evidence against the
   * node.
   */
  private static final int RENEWALS_WITHOUT_AGENT = 4;

  private final ClusterSnapshot snapshot;
  private final PolicySettings settings;

  public NodeHealthEvaluator(ClusterSnapshot snapshot, PolicySettings settings) {
    this.snapshot = snapshot;
    this.settings = settings;
  }

  public Diagnosis diagnose(NodeSnapshot node) {
    var insufficient = tooFewAgents();
    if (insufficient.isPresent()) {
      return new Diagnosis(Kind.INSUFFICIENT_DATA, List.of(), insufficient.get());
    }
    if (!node.hasFailed()) {
      return new Diagnosis(
          Kind.HEALTHY,
          List.of(),
          "its member is " + node.status().name().toLowerCase(Locale.ROOT));
    }
    insufficient = apiServerUnreachable();
    if (insufficient.isPresent()) {
      return new Diagnosis(Kind.INSUFFICIENT_DATA, List.of(), insufficient.get());
    }
    var evidence = collectEvidence(node);
    var failedFor = age(node.statusSince());
    if (failedFor.compareTo(settings.failedFor()) < 0) {
      return new Diagnosis(
          Kind.PENDING,
          evidence,
          "its member has failed for %d s of %d s"
              .formatted(failedFor.toSeconds(), settings.failedFor().toSeconds()));
    }
    return diagnose(node, evidence);
  }

  private Diagnosis diagnose(NodeSnapshot node, List<Evidence> evidence) {
    boolean isAgentReached =
        evidence.stream().anyMatch(item -> item.says(Signal.UP) && !isAboutNode(item));
    if (isAgentReached) {
      return new Diagnosis(
          Kind.PARTITIONED, evidence, "some reach it: " + describe(evidence, Signal.UP));
    }
    var answeringProbe = node.portProbe().filter(probe -> probe.answered() > 0);
    if (answeringProbe.isPresent()) {
      return new Diagnosis(
          answeringProbe.get().isSilentForSome() ? Kind.PARTITIONED : Kind.AGENT_DOWN,
          evidence,
          "its machine answers: " + describe(evidence, Signal.UP));
    }
    if (node.lease().filter(lease -> isKubeletAlive(node, lease)).isPresent()) {
      return new Diagnosis(
          Kind.AGENT_DOWN, evidence, "its kubelet has renewed the node's Lease since it failed");
    }
    var missing = evidence.stream().filter(not(item -> item.says(Signal.DOWN))).toList();
    if (!missing.isEmpty()) {
      return new Diagnosis(
          Kind.UNCONFIRMED,
          evidence,
          "not confirmed: " + describe(missing, missing.getFirst().signal()));
    }
    return new Diagnosis(
        Kind.NODE_DOWN, evidence, "it is gone: " + describe(evidence, Signal.DOWN));
  }

  /** Whether the evidence is about the node and not about its agent. */
  private static boolean isAboutNode(Evidence evidence) {
    return evidence.source() == EvidenceSource.LEASE || evidence.source() == EvidenceSource.PORT;
  }

  /** Whether the Lease shows that the kubelet is alive although the agent has failed. */
  private boolean isKubeletAlive(NodeSnapshot node, NodeSnapshot.Lease lease) {
    return lease.renewedAfter(node.statusSince().plus(ROUNDING)) && !isOverdue(node, lease);
  }

  /**
   * Overdue only if the Lease was read after its renewal was due: otherwise it may have been
   * renewed since.
   */
  private boolean isOverdue(NodeSnapshot node, NodeSnapshot.Lease lease) {
    var due = renewalDue(node, lease);
    return snapshot.leasesReadAt().filter(at -> at.isAfter(due)).isPresent();
  }

  private static Instant renewalDue(NodeSnapshot node, NodeSnapshot.Lease lease) {
    boolean hasOutlivedAgent = lease.renewedAfter(node.statusSince().plus(ROUNDING));
    return lease
        .lastRenewal()
        .plus(lease.interval().multipliedBy(hasOutlivedAgent ? RENEWALS_WITHOUT_AGENT : 1))
        .plus(LEASE_SLACK);
  }

  private static String describe(List<Evidence> evidence, Signal signal) {
    return evidence.stream()
        .filter(item -> item.says(signal))
        .map(Evidence::detail)
        .collect(Collectors.joining("; "));
  }

  /** Why no node can be diagnosed; empty if nodes can be. */
  private Optional<String> tooFewAgents() {
    if (snapshot.agentsAnswering() * 2 <= snapshot.agents()) {
      return Optional.of(
          "the operator reaches %d of %d agents that it asks"
              .formatted(snapshot.agentsAnswering(), snapshot.agents()));
    }
    return Optional.empty();
  }

  private Optional<String> apiServerUnreachable() {
    var leasesReadAt = snapshot.leasesReadAt();
    if (settings.requiresStaleLease()
        && leasesReadAt.filter(at -> age(at).compareTo(LONGEST_LEASE_AGE) <= 0).isEmpty()) {
      return Optional.of("the API server does not answer, or most nodes do not reach it");
    }
    return Optional.empty();
  }

  /** The evidence that the settings require. An agent that answers always counts. */
  private List<Evidence> collectEvidence(NodeSnapshot node) {
    var evidence = new ArrayList<Evidence>();
    evidence.add(observerEvidence(node));
    if (node.agentAnswers()) {
      evidence.add(new Evidence(EvidenceSource.AGENT, Signal.UP, "its agent answers the operator"));
    }
    node.portProbe().map(this::portEvidence).ifPresent(evidence::add);
    if (settings.requiresSilentPort() && node.portProbe().isEmpty()) {
      evidence.add(
          new Evidence(
              EvidenceSource.PORT,
              Signal.NONE,
              "it is not known to be silent at all addresses of evidence.addressTags"));
    }
    if (settings.requiresStaleLease() || node.portProbe().isEmpty()) {
      evidence.add(leaseEvidence(node)); // It replaces an unknown probe result.
    }
    if (settings.requiresNotReady()) {
      evidence.add(readyEvidence(node));
    }
    return evidence;
  }

  private Evidence observerEvidence(NodeSnapshot node) {
    var reports = node.peerReports();
    var failed = reports.stream().filter(PeerReport::saysFailed).toList();
    var count = "%d of %d agents say failed".formatted(failed.size(), reports.size());
    if (failed.size() < reports.size()) {
      return new Evidence(EvidenceSource.OBSERVERS, Signal.UP, count);
    }
    boolean enough = failed.size() >= settings.minObservers() && !areAllInItsZone(node, failed);
    return new Evidence(
        EvidenceSource.OBSERVERS,
        enough ? Signal.DOWN : Signal.NONE,
        enough ? count : count + ", " + whyNotEnough(failed.size()));
  }

  private String whyNotEnough(int failed) {
    return failed < settings.minObservers()
        ? "%d are needed".formatted(settings.minObservers())
        : "and all are in its own zone";
  }

  /**
   * Whether all reporting agents are in its zone, so that a fault of the zone could be the cause.
   */
  private boolean areAllInItsZone(NodeSnapshot node, List<PeerReport> failed) {
    boolean hasOthers =
        snapshot.nodes().stream().anyMatch(other -> !other.zone().equals(node.zone()));
    return hasOthers && failed.stream().allMatch(report -> report.zone().equals(node.zone()));
  }

  private Evidence leaseEvidence(NodeSnapshot node) {
    if (node.lease().isEmpty()) {
      return new Evidence(EvidenceSource.LEASE, Signal.NONE, "it has no Lease");
    }
    var lease = node.lease().get();
    var age = age(lease.lastRenewal());
    if (isKubeletAlive(node, lease)) {
      return new Evidence(EvidenceSource.LEASE, Signal.UP, "its Lease was renewed after it failed");
    }
    return isOverdue(node, lease)
        ? new Evidence(
            EvidenceSource.LEASE,
            Signal.DOWN,
            "its Lease is overdue, renewed " + age.toSeconds() + " s ago")
        : new Evidence(EvidenceSource.LEASE, Signal.NONE, "its Lease is not overdue yet");
  }

  private Evidence portEvidence(PortProbeResult result) {
    int silent = result.agents() - result.answered();
    var count =
        "port %d is silent for %d of %d agents".formatted(result.port(), silent, result.agents());
    if (result.answered() > 0) {
      return new Evidence(EvidenceSource.PORT, Signal.UP, count);
    }
    return silent >= settings.minObservers()
        ? new Evidence(EvidenceSource.PORT, Signal.DOWN, count)
        : new Evidence(EvidenceSource.PORT, Signal.NONE, count + ", " + whyNotEnough(silent));
  }

  /** Ready=True is no evidence: Kubernetes changes it only after most of a minute. */
  private static Evidence readyEvidence(NodeSnapshot node) {
    return node.ready()
        .map(
            ready ->
                ready
                    ? new Evidence(
                        EvidenceSource.READY, Signal.NONE, "its condition Ready is still True")
                    : new Evidence(
                        EvidenceSource.READY, Signal.DOWN, "its condition Ready is not True"))
        .orElse(new Evidence(EvidenceSource.READY, Signal.NONE, "it has no condition Ready"));
  }

  /** When the diagnosis may next change through time alone; empty if it will not. */
  Optional<Instant> nextChangeAt(NodeSnapshot node) {
    if (!node.hasFailed()) {
      return Optional.empty();
    }
    var times = new ArrayList<Instant>();
    times.add(node.statusSince().plus(settings.failedFor()));
    node.lease().ifPresent(lease -> times.add(renewalDue(node, lease)));
    return times.stream().filter(at -> !at.isBefore(snapshot.now())).min(Comparator.naturalOrder());
  }

  private Duration age(Instant at) {
    var age = Duration.between(at, snapshot.now());
    return age.isNegative() ? Duration.ZERO : age;
  }

  /** A node with its diagnosis. */
  public record NodeHealth(NodeSnapshot node, Diagnosis diagnosis) {

    public boolean is(Diagnosis.Kind what) {
      return diagnosis.is(what);
    }

    public String name() {
      return node.name();
    }
  }
}
