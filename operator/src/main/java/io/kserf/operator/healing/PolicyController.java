package io.kserf.operator.healing;

import io.fabric8.kubernetes.api.model.Node;
import io.kserf.api.v1alpha1.healing.BlockedBy;
import io.kserf.api.v1alpha1.healing.Diagnosis;
import io.kserf.api.v1alpha1.healing.GrayFailures;
import io.kserf.api.v1alpha1.healing.SerfHealing;
import io.kserf.api.v1alpha1.healing.SerfHealingPolicy;
import io.kserf.api.v1alpha1.healing.SerfHealingPolicySpec;
import io.kserf.api.v1alpha1.healing.SerfHealingPolicySpecBuilder;
import io.kserf.operator.healing.HealingBudget.Blocker;
import io.kserf.operator.healing.diagnosis.Findings;
import io.kserf.operator.healing.diagnosis.NodeHealth;
import io.kserf.operator.healing.diagnosis.NodeLeaseTracker;
import io.kserf.operator.healing.diagnosis.NodeMonitor;
import io.kserf.operator.healing.diagnosis.NodeSnapshot.MemberState;
import io.kserf.operator.healing.pods.SkipReason;
import io.kserf.operator.healing.steps.NodeMarks;
import io.kserf.operator.healing.traffic.PodReadiness;
import io.kserf.operator.kubernetes.DiffableMap;
import io.kserf.operator.kubernetes.ResourceNames;
import io.kserf.operator.kubernetes.conditions.Durations;
import io.kserf.operator.kubernetes.conditions.Problem;
import io.kserf.operator.kubernetes.leadership.Leadership;
import io.kserf.operator.kubernetes.watches.SerfClusterLookup;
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
import java.util.Objects;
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
final class PolicyController {
  /** The number of finished healings to keep, besides those that count towards the limits. */
  private static final int HISTORY_SIZE = 20;

  /** How long the watch may take to show a healing that was created. */
  private static final Duration WATCH_DELAY = Duration.ofSeconds(30);

  /**
   * Lease renewals and the passing of time trigger no reconciliation, so nodes are polled. Polling
   * is fastest while a step may soon be due.
   */
  private static final Duration URGENT_POLL = Duration.ofMillis(500);

  private static final Duration POLL = Duration.ofSeconds(2);
  private static final Duration IDLE_POLL = Duration.ofSeconds(10);
  private static final Duration URGENT_FOR = Duration.ofMinutes(1);

  /** After a refusal, no healing is created for this long. */
  private static final Duration RETRY_INTERVAL = Duration.ofSeconds(1);

  /** The nodes of a storm return one after another, so a storm blocks for this much longer. */
  private static final Duration STORM_COOLDOWN = Duration.ofSeconds(30);

  /** A fault of many nodes may start with one, so a degraded node gets no healing for this long. */
  private static final Duration DEGRADED_DELAY = Duration.ofSeconds(15);

  private static final Duration DELETION_INTERVAL = Duration.ofMinutes(1);

  private final Effects effects;
  private final Leadership leadership;
  private final InstantSource clock;
  private final NodeMonitor monitor;
  private final PodReadiness podReadiness;

  /** Healings that are being created, or are not in the watch yet, by name. */
  private final Map<String, SerfHealing> created = new HashMap<>();

  /** When the cooldown of each node started, by the node's UID. */
  private final Map<String, Instant> cooldownStarts = new HashMap<>();

  /** When the last block of each suspect node ended, or is to end. */
  private final Map<HealingKey, Instant> blockedUntil = new HashMap<>();

  private Collection<SerfHealing> previouslyActive = List.of();
  private List<String> drained = List.of();
  private SerfHealingPolicySpec.@Nullable Mode lastMode;
  private Optional<String> refusal = Optional.empty();
  private Instant nextCreation = Instant.MIN;
  private Instant nextDeletion = Instant.MIN;

  /** The I/O for one policy, with the same thread rules as the interfaces that it extends. */
  interface Effects extends NodeMonitor.Effects, PodReadiness.Writer {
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
  record Report(SerfHealingPolicy policy, Optional<Problem> problem, Optional<Result> result) {
    /** Without its SerfCluster, a policy covers no node, so its healings are undone. */
    boolean coversNodes() {
      return problem.filter(it -> it.reason().equals(SerfClusterLookup.NOT_FOUND)).isEmpty();
    }

    Duration nextIn() {
      return result.map(Result::nextIn).orElse(POLL);
    }
  }

  /**
   * The diagnoses of one pass, and what follows from them.
   *
   * @param drained the nodes that are cordoned or about to be, sorted by name
   * @param verdicts the verdict for each healing
   * @param waiting the nodes that may be down but get no healing now, each with the rule that
   *     blocks it, if any
   * @param active the number of unfinished healings, including those to create
   * @param refusal why the last request to create a healing has failed
   * @param markedNodes see {@link PodReadiness#markedNodes}
   * @param podProblems see {@link PodReadiness#problems}
   */
  record Result(
      Findings findings,
      List<String> drained,
      HealingBudget budget,
      Map<HealingKey, HealingPlanner.Diagnosed> verdicts,
      SequencedMap<NodeHealth, Optional<Blocker>> waiting,
      int active,
      Optional<String> refusal,
      List<String> markedNodes,
      Map<String, String> podProblems,
      Duration nextIn) {}

  PolicyController(
      Effects effects, NodeLeaseTracker leases, Leadership leadership, InstantSource clock) {
    this.effects = effects;
    this.leadership = leadership;
    this.clock = clock;
    monitor = new NodeMonitor(effects, leases, leadership::leads, clock);
    podReadiness = new PodReadiness(effects, clock);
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
    if (leadership.leads()) {
      effects.updateResets(policy, selected, nodes.values());
    }
    return new Report(policy, problem, result);
  }

  private static SerfHealingPolicy observing(SerfHealingPolicy policy) {
    var gray = policy.getSpec().grayFailures();
    var observing = new SerfHealingPolicy();
    observing.setMetadata(policy.getMetadata());
    observing.setSpec(
        SerfHealingPolicySpecBuilder.builder(policy.getSpec())
            .mode(SerfHealingPolicySpec.Mode.OBSERVE)
            .steps(List.of())
            .grayFailures(new GrayFailures(gray.enabled(), gray.hungKubelet(), List.of()))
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
    var own = all.stream().filter(it -> HealingPlanner.belongsTo(it, policy)).toList();
    var active = activeHealings(policy, own);
    var findings = observe(spec, nodes, own, active);
    boolean isNewMode = lastMode != null && lastMode != spec.mode();
    trackCooldowns(spec, own, now);
    previouslyActive = activeHealings(policy, watched).values();
    podReadiness.update(
        policy,
        findings.examined(),
        findings.lostElsewhere(),
        name -> leadership.leads() || leadership.nodeOfOtherLeader().equals(Optional.of(name)));
    deleteExpired(policy, watched, now);
    var budget = new HealingBudget(policy, findings.byName().size(), findings.examined(), all, now);
    var verdicts = new HashMap<HealingKey, HealingPlanner.Diagnosed>();
    var waiting = new LinkedHashMap<NodeHealth, Optional<Blocker>>();
    var relevant = relevant(findings, own);
    var uids = relevant.stream().map(NodeHealth::uid).collect(Collectors.toSet());
    blockedUntil.keySet().removeIf(key -> !uids.contains(key.nodeUid()));
    var lostNodes = findings.lostNodes();
    for (var health : relevant) {
      verdicts.putAll(verdictsOf(health, spec, budget, findings, lostNodes, isNewMode));
      var key =
          new HealingKey(
              health.uid(),
              health.degradation().isPresent() ? Diagnosis.DEGRADED : Diagnosis.NODE_DOWN);
      var node = health.forHealingOf(key.diagnosis());
      if (active.containsKey(key) || !isSuspect(node)) {
        continue;
      }
      boolean isDue =
          !spec.stepsFor(node.diagnosis()).isEmpty()
              && (node.diagnosis() == Diagnosis.NODE_DOWN || node.isAwayFor(DEGRADED_DELAY, now));
      var blocker = isDue ? budget.startBlocker(node) : Optional.<Blocker>empty();
      if (isDue && blocker.isEmpty() && findings.isConfirmed(node) && mayCreate(now)) {
        var healing = HealingFactory.newHealing(policy, node, watched, now);
        create(healing);
        budget.add(healing);
        active.put(key, healing);
      } else {
        blocker.ifPresent(it -> block(key, it.rule(), now));
        waiting.put(node, blocker);
      }
    }
    refusal = refusal.filter(_ -> !waiting.isEmpty() || !created.isEmpty());
    return new Result(
        findings,
        drained,
        budget,
        verdicts,
        waiting,
        active.size(),
        refusal,
        podReadiness.markedNodes(),
        podReadiness.problems(),
        Collections.min(List.of(nextPoll(findings, active), findings.podNetwork().nextIn())));
  }

  private Map<HealingKey, HealingPlanner.Diagnosed> verdictsOf(
      NodeHealth health,
      SerfHealingPolicySpec spec,
      HealingBudget budget,
      Findings findings,
      Set<String> lostNodes,
      boolean isNewMode) {
    var verdicts = new HashMap<HealingKey, HealingPlanner.Diagnosed>();
    for (var diagnosis : List.of(Diagnosis.NODE_DOWN, Diagnosis.DEGRADED)) {
      var node = health.forHealingOf(diagnosis);
      var key = new HealingKey(node.uid(), diagnosis);
      var blocker = budget.stepBlocker(node, Optional.ofNullable(cooldownStarts.get(node.uid())));
      blocker
          .map(Blocker::rule)
          .or(() -> Optional.of(BlockedBy.OBSERVING).filter(_ -> isNewMode))
          .ifPresent(rule -> block(key, rule, findings.observedAt()));
      var waitingSince =
          node.awaySince().map(since -> later(since, blockedUntil.getOrDefault(key, since)));
      verdicts.put(
          key,
          new HealingPlanner.Diagnosed(
              spec,
              node,
              blocker,
              waitingSince,
              findings.confirmedAt(node),
              lostNodes,
              podReadiness.skippedOn(node.name())));
    }
    return verdicts;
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
    var hungKubelets =
        active.values().stream()
            .filter(it -> it.getSpec().kubeletHung())
            .map(it -> it.getSpec().node().uid())
            .collect(Collectors.toSet());
    var findings =
        monitor.observe(
            spec,
            nodes,
            tracked,
            down,
            hungKubelets,
            uid -> mayGetStep(spec, active.get(HealingKey.down(uid))));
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
        .sorted(Comparator.comparing(node -> node.awaySince().orElse(Instant.MAX)))
        .toList();
  }

  private static boolean mayGetStep(SerfHealingPolicySpec spec, @Nullable SerfHealing healing) {
    if (healing == null || HealingPlanner.statusOf(healing).steps().isEmpty()) {
      return !spec.steps().isEmpty();
    }
    var status = healing.getStatus();
    return status.steps().stream().anyMatch(HealingPlanner::isToBeDone)
        || status.skippedPods().stream().anyMatch(SkipReason.NOT_URGENT::isReasonOf);
  }

  /** A node is most likely to come back just when a block ends, so its delay starts again. */
  private void block(HealingKey key, BlockedBy rule, Instant now) {
    boolean isStorm = rule == BlockedBy.STORM || rule == BlockedBy.ZONE_LIMIT;
    blockedUntil.merge(key, isStorm ? now.plus(STORM_COOLDOWN) : now, PolicyController::later);
  }

  private static Instant later(Instant one, Instant other) {
    return one.isAfter(other) ? one : other;
  }

  /** A leader that has been replaced would create a second healing for the node. */
  private boolean mayCreate(Instant now) {
    return leadership.isExclusive() && !now.isBefore(nextCreation);
  }

  private void create(SerfHealing healing) {
    created.put(ResourceNames.nameOf(healing), healing);
    effects.create(
        healing,
        failure -> {
          refusal = failure;
          if (failure.isPresent()) {
            created.remove(ResourceNames.nameOf(healing));
            nextCreation = clock.instant().plus(RETRY_INTERVAL);
          }
        });
  }

  /** Returns the policy's unfinished healings. */
  static Map<HealingKey, SerfHealing> activeHealings(
      SerfHealingPolicy policy, List<SerfHealing> all) {
    return all.stream()
        .filter(healing -> HealingPlanner.belongsTo(healing, policy))
        .filter(HealingPlanner::isActive)
        .collect(
            Collectors.toMap(
                HealingKey::of, healing -> healing, (first, _) -> first, HashMap::new));
  }

  private static boolean isSuspect(NodeHealth node) {
    return node.member() == MemberState.FAILED
        || (node.isUnhealthy() && node.member() != MemberState.UNREACHABLE)
        || node.degradation().isPresent();
  }

  /**
   * A healing that a user deletes starts the cooldown, too. Healings in Observe mode do not start a
   * cooldown for real ones.
   */
  private void trackCooldowns(SerfHealingPolicySpec spec, List<SerfHealing> own, Instant now) {
    if (spec.mode() != lastMode) {
      cooldownStarts.clear();
      lastMode = spec.mode();
    }
    var names = own.stream().map(ResourceNames::nameOf).collect(Collectors.toSet());
    var deleted =
        previouslyActive.stream().filter(healing -> !names.contains(ResourceNames.nameOf(healing)));
    var finished =
        own.stream()
            .filter(
                healing ->
                    !HealingPlanner.isActive(healing) && HealingBudget.startsCooldown(healing));
    Stream.concat(deleted, finished)
        .filter(healing -> healing.getSpec().mode() == spec.mode())
        .forEach(
            healing ->
                cooldownStarts.merge(
                    healing.getSpec().node().uid(), endOf(healing, now), PolicyController::later));
    cooldownStarts.values().removeIf(at -> at.plus(Duration.ofDays(1)).isBefore(now));
  }

  /** The next operator needs the healings that still count for the cooldown and the start rate. */
  private void deleteExpired(SerfHealingPolicy policy, List<SerfHealing> all, Instant now) {
    var countsFor = Durations.parse(policy.getSpec().limits().cooldown()).plusMinutes(1);
    // After a restore from a backup, a healing refers to its policy only by name.
    var expired =
        all.stream()
            .filter(
                healing -> healing.getSpec().policy().name().equals(ResourceNames.nameOf(policy)))
            .filter(healing -> !HealingPlanner.isActive(healing))
            .sorted(Comparator.comparing((SerfHealing healing) -> endOf(healing, now)).reversed())
            .skip(HISTORY_SIZE)
            .filter(healing -> endOf(healing, now).plus(countsFor).isBefore(now))
            .toList();
    if (!expired.isEmpty() && leadership.leads() && !now.isBefore(nextDeletion)) {
      nextDeletion = Instant.MAX;
      effects.delete(expired, () -> nextDeletion = clock.instant().plus(DELETION_INTERVAL));
    }
  }

  /** The start stands in for the end of a healing that was restored without its status. */
  private static Instant endOf(SerfHealing healing, Instant now) {
    return Objects.requireNonNullElse(
        HealingPlanner.statusOf(healing).completionTime(),
        HealingPlanner.isActive(healing) ? now : healing.getSpec().startTime());
  }

  private Duration nextPoll(Findings findings, Map<HealingKey, SerfHealing> active) {
    var nodes = findings.examined();
    var now = findings.observedAt();
    var marked = podReadiness.markedNodes();
    boolean isUrgent =
        nodes.stream()
            .anyMatch(
                node ->
                    node.awaySince().isPresent()
                        ? !node.isAwayFor(URGENT_FOR, now)
                            || (active.get(HealingKey.down(node.uid()))
                                    instanceof SerfHealing healing
                                && HealingPlanner.statusOf(healing).currentStep() != null)
                        : node.isFlapping() && marked.contains(node.name()));
    boolean awaitsFirstProbe = !findings.hasProbed() && findings.insufficientData().isEmpty();
    if (isUrgent || awaitsFirstProbe || findings.hasLeavingNodes()) {
      return URGENT_POLL;
    }
    return active.isEmpty()
            && nodes.stream().noneMatch(PolicyController::isSuspect)
            && marked.isEmpty()
        ? IDLE_POLL
        : POLL;
  }
}
