package io.kserf.healing.actions.policy;

import io.fabric8.kubernetes.api.model.Node;
import io.kserf.api.v1alpha1.healing.Diagnosis;
import io.kserf.api.v1alpha1.healing.GrayFailures;
import io.kserf.api.v1alpha1.healing.SerfHealing;
import io.kserf.api.v1alpha1.healing.SerfHealingPolicy;
import io.kserf.api.v1alpha1.healing.SerfHealingPolicySpec;
import io.kserf.api.v1alpha1.healing.SerfHealingPolicySpec.Mode;
import io.kserf.api.v1alpha1.healing.SerfHealingPolicySpecBuilder;
import io.kserf.api.v1alpha1.healing.StepPhase;
import io.kserf.healing.actions.steps.NodeMarks;
import io.kserf.healing.actions.steps.StepSequence;
import io.kserf.healing.actions.traffic.PodReadiness;
import io.kserf.healing.diagnosis.Findings;
import io.kserf.healing.diagnosis.NodeHealth;
import io.kserf.healing.diagnosis.NodeMonitor;
import io.kserf.healing.evidence.Evidence.MemberState;
import io.kserf.healing.evidence.EvidenceCollector;
import io.kserf.healing.evidence.GrayFailure;
import io.kserf.healing.evidence.NodeLeaseTracker;
import io.kserf.healing.evidence.Timings;
import io.kserf.healing.permission.Action;
import io.kserf.healing.permission.BlockHistory;
import io.kserf.healing.permission.HealingBudget;
import io.kserf.healing.permission.HealingKey;
import io.kserf.healing.permission.HoldReason;
import io.kserf.healing.permission.NodeExemption;
import io.kserf.healing.permission.Permission;
import io.kserf.healing.permission.Permission.DryRun;
import io.kserf.healing.permission.Permission.Held;
import io.kserf.healing.permission.Permissions;
import io.kserf.healing.permission.SkipReason;
import io.kserf.healing.permission.Verdict.Diagnosed;
import io.kserf.operator.common.resources.Problem;
import io.kserf.operator.common.resources.ResourceNames;
import io.kserf.operator.common.util.DiffableMap;
import io.kserf.operator.common.util.Enums;
import io.kserf.operator.common.util.IncidentLog;
import io.kserf.operator.common.util.IncidentLog.Topic;
import io.kserf.operator.common.util.Instants;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Applies one SerfHealingPolicy: it has the nodes diagnosed and their pods marked, and decides
 * which nodes get a SerfHealing. Not thread-safe.
 *
 * <p>A standby operator does the same, so that it knows how long each node has been away or blocked
 * when it takes over. But it writes nothing except the marks of the pods on the leader's node,
 * which the leader cannot write itself. Marking is idempotent, and is undone if the node returns.
 */
public final class PolicyController {
  /** The number of finished healings to keep, besides those that count towards the limits. */
  private static final int HISTORY_SIZE = 20;

  /** How long the watch may take to show a healing that was created. */
  private static final Duration WATCH_DELAY = Duration.ofSeconds(30);

  /** For this long after a failure, a node is diagnosed as often as if a step were due. */
  private static final Duration URGENT_FOR = Duration.ofMinutes(1);

  /** After a refusal, no healing is created for this long. */
  private static final Duration RETRY_INTERVAL = Duration.ofSeconds(1);

  private static final Duration DELETION_INTERVAL = Duration.ofMinutes(1);

  private final Effects effects;
  private final Permissions permissions;
  private final IncidentLog log;
  private final BlockHistory blocks = new BlockHistory();
  private final InstantSource clock;
  private final NodeMonitor monitor;
  private final PodReadiness podReadiness;

  /** Healings that are being created, or are not in the watch yet, by name. */
  private final Map<String, SerfHealing> created = new HashMap<>();

  private List<String> drained = List.of();

  private Optional<String> refusal = Optional.empty();
  private @Nullable Instant lastRefusal;
  private boolean isDeleting;
  private @Nullable Instant lastDeletion;

  /** The I/O for one policy, with the same thread rules as the interfaces that it extends. */
  public interface Effects extends EvidenceCollector.Effects, PodReadiness.Writer {
    /**
     * Returns why the policy cannot be applied. If it can, its evidence is collected from now on.
     */
    Optional<Problem> prepare(SerfHealingPolicy policy);

    /**
     * @param then gets the reason if the request has failed
     */
    void create(SerfHealing healing, Consumer<Optional<String>> then);

    void delete(List<SerfHealing> healings, Runnable then);

    /** Passes the diagnoses to the nodes that reset connections. */
    void updateResets(
        SerfHealingPolicy policy, Collection<NodeHealth> selected, Collection<Node> all);

    /** Releases the resources of a policy that was deleted. */
    void close();
  }

  /**
   * The conclusions of one pass.
   *
   * @param problem why the policy cannot be applied
   * @param result empty if the nodes were not diagnosed
   */
  public record Report(
      SerfHealingPolicy policy, Optional<Problem> problem, Optional<Result> result) {
    /** Without its SerfCluster, a policy covers no node, so its healings are undone. */
    boolean coversNodes() {
      return problem.filter(it -> it.reason().equals(Problem.CLUSTER_NOT_FOUND)).isEmpty();
    }

    Duration nextIn() {
      return result.map(Result::nextIn).orElse(Timings.SUSPECT_POLL);
    }
  }

  /**
   * The diagnoses of one pass, and what follows from them.
   *
   * @param drained the nodes that are cordoned or about to be, sorted by name
   * @param permission whether the policy may heal any node
   * @param verdicts the verdict for each healing
   * @param waiting the nodes that may be down but get no healing now, each with the rule that
   *     blocks it, if any
   * @param active the number of unfinished healings, including those to create
   * @param refusal why the last request to create a healing has failed
   * @param markedNodes see {@link PodReadiness#markedNodes}
   * @param podProblems see {@link PodReadiness#problems}
   */
  public record Result(
      Findings findings,
      List<String> drained,
      HealingBudget budget,
      Permission permission,
      Map<HealingKey, Diagnosed> verdicts,
      SequencedMap<NodeHealth, Optional<Held>> waiting,
      int active,
      Optional<String> refusal,
      List<String> markedNodes,
      Map<String, String> podProblems,
      Duration nextIn) {}

  PolicyController(
      Effects effects,
      NodeLeaseTracker leases,
      Permissions permissions,
      IncidentLog log,
      InstantSource clock) {
    this.effects = effects;
    this.permissions = permissions;
    this.log = log;
    this.clock = clock;
    monitor = new NodeMonitor(new EvidenceCollector(effects, leases, clock), log, clock.instant());
    podReadiness = new PodReadiness(effects, permissions, log, clock);
  }

  void close() {
    effects.close();
  }

  /**
   * @param nodes all Nodes, by name
   * @param watched the healings of all policies
   */
  Report run(SerfHealingPolicy policy, DiffableMap<Node> nodes, List<SerfHealing> watched) {
    var problem = effects.prepare(policy);
    var report = new Report(policy, problem, Optional.empty());
    if (problem.isPresent() && !problem.get().isPermanent()) {
      return report;
    }
    Optional<Result> result = Optional.empty();
    Collection<NodeHealth> selected = List.of();
    if (problem.isEmpty()) {
      result = Optional.of(apply(policy, nodes, watched));
      selected = result.get().findings().byName().values();
    } else if (report.coversNodes() && !activeHealings(policy, watched).isEmpty()) {
      // A policy that needs a correction only observes its healings, to release nodes that are
      // back.
      result = Optional.of(apply(observing(policy), nodes, watched));
    }
    if (leads()) {
      effects.updateResets(policy, selected, nodes.values());
    }

    return new Report(policy, problem, result);
  }

  private boolean leads() {
    return permissions.allows(new Action.Reconcile());
  }

  private static SerfHealingPolicy observing(SerfHealingPolicy policy) {
    var gray = policy.getSpec().grayFailures();
    var observing = new SerfHealingPolicy();
    observing.setMetadata(policy.getMetadata());
    observing.setStatus(policy.getStatus());
    observing.setSpec(
        SerfHealingPolicySpecBuilder.builder(policy.getSpec())
            .mode(Mode.OBSERVE)
            .steps(List.of())
            .grayFailures(
                new GrayFailures(
                    gray.enabled(), gray.hungKubelet(), gray.nodeConditions(), List.of()))
            .build());
    return observing;
  }

  private Result apply(
      SerfHealingPolicy policy, DiffableMap<Node> nodes, List<SerfHealing> watched) {
    var spec = policy.getSpec();
    var now = clock.instant();
    watched.forEach(healing -> created.remove(ResourceNames.nameOf(healing)));
    created
        .values()
        .removeIf(healing -> healing.getSpec().startTime().plus(WATCH_DELAY).isBefore(now));
    var all = Stream.concat(watched.stream(), created.values().stream()).toList();
    var own = all.stream().filter(it -> it.belongsTo(policy)).toList();
    var active = activeHealings(policy, own);
    var findings = observe(spec, nodes, own, active);
    var relevant = relevant(findings, own);
    var uids = relevant.stream().map(NodeHealth::uid).collect(Collectors.toSet());
    blocks.update(spec, own, activeHealings(policy, watched).values(), uids, now);
    var lostNodes = findings.lostNodes();
    podReadiness.update(spec, findings.examined(), lostNodes);

    var budget = new HealingBudget(policy, findings.byName().size(), findings.examined(), all, now);
    deleteExpired(policy, watched, budget, now);
    var permission = permissions.permit(new Action.HealAnyNode(budget));
    logPermission(permission, budget, !active.isEmpty());
    var verdicts = verdictsOf(relevant, policy, budget, lostNodes);
    var waiting = startHealings(relevant, policy, budget, active, watched);
    if (waiting.isEmpty() && created.isEmpty()) {
      refusal = Optional.empty();
    }
    log.endPass();
    return new Result(
        findings,
        drained,
        budget,
        permission,
        verdicts,
        waiting,
        active.size(),
        refusal,
        podReadiness.markedNodes(),
        podReadiness.problems(),
        Collections.min(
            List.of(nextPoll(findings, active), findings.cluster().podNetwork().nextIn())));
  }

  private Map<HealingKey, Diagnosed> verdictsOf(
      List<NodeHealth> nodes,
      SerfHealingPolicy policy,
      HealingBudget budget,
      Set<String> lostNodes) {
    var verdicts = new HashMap<HealingKey, Diagnosed>();
    for (var health : nodes) {
      for (var trigger : List.of(Diagnosis.NODE_DOWN, Diagnosis.DEGRADED)) {
        var key = new HealingKey(health.uid(), trigger);
        var node = health.forHealingOf(trigger);
        var limits =
            permissions.permit(
                new Action.ContinueHealing(budget, node, blocks.cooldownStartOf(node)));
        blocks.record(key, limits, clock.instant());
        var waitingSince = blocks.waitingSince(key, node);
        var unmarked = podReadiness.skippedOn(node.name());
        verdicts.put(key, new Diagnosed(policy, node, limits, waitingSince, lostNodes, unmarked));
      }
    }
    return verdicts;
  }

  /**
   * Creates the healings that are permitted, and adds them to {@code budget} and {@code active}.
   *
   * @return see {@link Result#waiting}
   */
  private SequencedMap<NodeHealth, Optional<Held>> startHealings(
      List<NodeHealth> nodes,
      SerfHealingPolicy policy,
      HealingBudget budget,
      Map<HealingKey, SerfHealing> active,
      List<SerfHealing> watched) {
    var now = clock.instant();
    var waiting = new LinkedHashMap<NodeHealth, Optional<Held>>();
    for (var health : nodes) {
      var key =
          new HealingKey(
              health.uid(), health.isDegraded() ? Diagnosis.DEGRADED : Diagnosis.NODE_DOWN);
      var node = health.forHealingOf(key.diagnosis());
      if (active.containsKey(key) || !isSuspect(node)) {
        continue;
      }
      if (policy.getSpec().stepsFor(node.diagnosis()).isEmpty()) {
        waiting.put(node, Optional.empty());
        continue;
      }
      var start = permissions.permit(new Action.StartHealing(budget, node));
      blocks.record(key, start, now);
      if (start instanceof Held held) {
        logHeld(node, held);
        waiting.put(node, held.reason().isBlock() ? Optional.of(held) : Optional.empty());
      } else if (Instants.isWithin(lastRefusal, RETRY_INTERVAL, now)) {
        waiting.put(node, Optional.empty());
      } else {
        var mode = start instanceof DryRun ? Mode.OBSERVE : Mode.ENFORCE;
        var healing = HealingFactory.newHealing(policy, node, mode, watched, now);
        create(healing);
        budget.add(healing);
        active.put(key, healing);
      }
    }
    return waiting;
  }

  private void logPermission(Permission permission, HealingBudget budget, boolean hasHealings) {
    if (hasHealings
        && leads()
        && permissions.permit(new Action.SendRequest()) instanceof Held held) {
      log.report(
          Topic.CLUSTER, "leadership", "leadership", "all steps are held: " + held.message());
    }
    if (permission instanceof Held held) {
      var reason = Enums.nameOf(held.reason());
      log.report(
          Topic.CLUSTER,
          "healing",
          reason,
          "all healings are held (%s): %s".formatted(reason, held.message()));
    } else {
      log.resolve(
          Topic.CLUSTER, "healing", "allowed", "healings are allowed again: " + budget.summary());
    }
  }

  private void logHeld(NodeHealth node, Held held) {
    // Every healing waits some milliseconds for the first read of its node's Lease.
    if (held.reason() == HoldReason.OUTDATED_EVIDENCE
        && !node.isAwayFor(Timings.EVIDENCE_LIFETIME, clock.instant())) {
      return;
    }
    var reason = Enums.nameOf(held.reason());
    log.report(
        Topic.HELD,
        node.name(),
        reason,
        "node %s: its healing is held (%s): %s".formatted(node.name(), reason, held.message()));
  }

  private Findings observe(
      SerfHealingPolicySpec spec,
      DiffableMap<Node> nodes,
      List<SerfHealing> own,
      Map<HealingKey, SerfHealing> active) {
    var tracked = new HashSet<>(drained);
    tracked.addAll(podReadiness.trackedNodes());
    own.forEach(healing -> tracked.add(healing.getSpec().node().name()));
    var down =
        active.keySet().stream()
            .filter(key -> key.diagnosis() == Diagnosis.NODE_DOWN)
            .map(HealingKey::nodeUid)
            .collect(Collectors.toSet());
    var degraded = new HashMap<String, GrayFailure.Kind>();
    for (var healing : active.values()) {
      var cause = GrayFailure.Kind.named(healing.getSpec().cause());
      if (cause.isPresent()) {
        degraded.put(healing.getSpec().node().uid(), cause.get());
      }
    }
    var demand =
        new EvidenceCollector.Demand(
            tracked,
            down,
            degraded,
            uid -> mayGetStep(spec, active.get(HealingKey.down(uid))),
            NodeExemption::isLeaving,
            leads());
    var findings = monitor.observe(spec, nodes, demand);
    drained =
        findings.examined().stream()
            .filter(it -> NodeMarks.of(it.node()).isDrained())
            .map(NodeHealth::name)
            .toList();
    return findings;
  }

  /** Returns the nodes that are suspect or have a healing, the longest absence first. */
  private static List<NodeHealth> relevant(Findings findings, List<SerfHealing> own) {
    var healed = own.stream().map(it -> it.getSpec().node().uid()).collect(Collectors.toSet());
    return findings.examined().stream()
        .filter(node -> isSuspect(node) || healed.contains(node.uid()))
        .sorted(
            Comparator.comparing(node -> node.awaySince().orElse(findings.cluster().observedAt())))
        .toList();
  }

  private static boolean mayGetStep(SerfHealingPolicySpec spec, @Nullable SerfHealing healing) {
    if (healing == null || healing.statusOrEmpty().steps().isEmpty()) {
      return !spec.steps().isEmpty();
    }
    var status = healing.getStatus();
    return status.steps().stream()
            .anyMatch(step -> StepSequence.isToBeDone(step) || step.phase() == StepPhase.FAILED)
        || status.skippedPods().stream().anyMatch(SkipReason.NOT_URGENT::isReasonOf);
  }

  private void create(SerfHealing healing) {
    created.put(ResourceNames.nameOf(healing), healing);
    effects.create(healing, failure -> onCreated(healing, failure));
  }

  private void onCreated(SerfHealing healing, Optional<String> failure) {
    var node = healing.getSpec().node().name();
    refusal = failure;
    if (failure.isPresent()) {
      created.remove(ResourceNames.nameOf(healing));
      lastRefusal = clock.instant();
      log.failure("creating a SerfHealing", "node %s: %s".formatted(node, failure.get()));
    } else {
      log.event(
          Topic.HEALING,
          "created",
          "node %s: SerfHealing %s was created%s: %s"
              .formatted(
                  node,
                  ResourceNames.nameOf(healing),
                  healing.isDryRun() ? " as a dry run" : "",
                  healing.getSpec().evidence()));
    }
  }

  /** Returns the policy's unfinished healings. */
  static Map<HealingKey, SerfHealing> activeHealings(
      SerfHealingPolicy policy, List<SerfHealing> all) {
    return all.stream()
        .filter(healing -> healing.belongsTo(policy))
        .filter(SerfHealing::isActive)
        .collect(
            Collectors.toMap(
                HealingKey::of, healing -> healing, (first, _) -> first, HashMap::new));
  }

  private static boolean isSuspect(NodeHealth node) {
    return node.member() == MemberState.FAILED
        || (node.isUnhealthy() && node.member() != MemberState.UNREACHABLE)
        || node.isDegraded();
  }

  /** The next operator needs the healings that still count towards a limit. */
  private void deleteExpired(
      SerfHealingPolicy policy, List<SerfHealing> all, HealingBudget budget, Instant now) {
    if (isDeleting || Instants.isWithin(lastDeletion, DELETION_INTERVAL, now) || !leads()) {
      return;
    }
    // After a restore from a backup, a healing refers to its policy only by name.
    var expired =
        all.stream()
            .filter(
                healing -> healing.getSpec().policy().name().equals(ResourceNames.nameOf(policy)))
            .filter(healing -> !healing.isActive())
            .sorted(
                Comparator.comparing((SerfHealing healing) -> HealingBudget.endOf(healing, now))
                    .reversed())
            .skip(HISTORY_SIZE)
            .filter(healing -> !budget.stillCounts(healing))
            .toList();
    if (!expired.isEmpty()) {
      isDeleting = true;
      effects.delete(expired, this::onDeleted);
    }
  }

  private void onDeleted() {
    isDeleting = false;
    lastDeletion = clock.instant();
  }

  /** Neither renewals of Leases nor the passing of time trigger a pass, so nodes are polled. */
  private Duration nextPoll(Findings findings, Map<HealingKey, SerfHealing> active) {
    var nodes = findings.examined();
    var now = findings.cluster().observedAt();
    var marked = podReadiness.markedNodes();
    boolean isUrgent = nodes.stream().anyMatch(node -> isUrgent(node, active, marked, now));
    boolean awaitsFirstProbe =
        !findings.cluster().hasProbed() && findings.cluster().insufficientData().isEmpty();
    if (isUrgent || awaitsFirstProbe || findings.cluster().hasLeavingNodes()) {
      return Timings.URGENT_POLL;
    }
    return active.isEmpty()
            && nodes.stream().noneMatch(PolicyController::isSuspect)
            && marked.isEmpty()
        ? Timings.IDLE_POLL
        : Timings.SUSPECT_POLL;
  }

  private static boolean isUrgent(
      NodeHealth node, Map<HealingKey, SerfHealing> active, List<String> marked, Instant now) {
    if (!node.isAway()) {
      return node.isFlapping() && marked.contains(node.name());
    }
    var healing = active.get(HealingKey.down(node.uid()));
    return !node.isAwayFor(URGENT_FOR, now)
        || (healing != null && healing.statusOrEmpty().currentStep() != null);
  }
}
