package io.kserf.operator.healing;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.kserf.api.v1alpha1.healing.Diagnosis;
import io.kserf.api.v1alpha1.healing.SerfHealing;
import io.kserf.api.v1alpha1.healing.SerfHealingPolicy;
import io.kserf.api.v1alpha1.healing.SerfHealingPolicySpec;
import io.kserf.api.v1alpha1.healing.SerfHealingSpec;
import io.kserf.api.v1alpha1.healing.SerfHealingSpec.ObjectRef;
import io.kserf.api.v1alpha1.healing.SerfHealingSpecBuilder;
import io.kserf.operator.conditions.Durations;
import io.kserf.operator.healing.HealingBudget.Blocker;
import io.kserf.operator.healing.diagnosis.NodeHealth;
import io.kserf.operator.healing.diagnosis.NodeMonitor;
import io.kserf.operator.healing.diagnosis.NodeSnapshot.MemberState;
import io.kserf.operator.healing.traffic.PodReadiness;
import io.kserf.operator.kubernetes.Digest;
import io.kserf.operator.kubernetes.ResourceNames;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Applies one SerfHealingPolicy: it requests the diagnosis of the nodes and the marking of their
 * pods, and decides which nodes get a SerfHealing. The caller creates and deletes those objects.
 * Not thread-safe.
 */
final class PolicyController {
  /**
   * The SDK's name for the finalizer of SerfHealings. Setting the finalizer at creation saves a
   * write.
   */
  static final String FINALIZER = "serfhealings.kserf.io/finalizer";

  /**
   * The number of finished healings to keep, in addition to those that still count towards the
   * limits.
   */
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

  private final NodeMonitor monitor;
  private final PodReadiness podReadiness;

  /** Healings that were created and are not in the watch yet, by name. */
  private final Map<String, SerfHealing> created = new HashMap<>();

  /** When the cooldown of each node started, by the node's UID. */
  private final Map<String, Instant> cooldownStarts = new HashMap<>();

  /** When a storm, a pause or the like last held each suspect node, by the node's UID. */
  private final Map<String, Instant> lastBlocked = new HashMap<>();

  private Collection<SerfHealing> previouslyActive = List.of();
  private SerfHealingPolicySpec.@Nullable Mode lastMode;

  /**
   * The result of one pass.
   *
   * @param verdicts the verdict for each healing, by the UID of its node
   * @param waiting the nodes that may be down but get no healing now, each with the rule that
   *     blocks it, if any
   * @param active the number of unfinished healings, including those to create
   */
  record Result(
      NodeMonitor.Findings findings,
      HealingBudget budget,
      Map<String, HealingPlanner.Diagnosed> verdicts,
      SequencedMap<NodeHealth, Optional<Blocker>> waiting,
      List<SerfHealing> toCreate,
      List<SerfHealing> toDelete,
      int active,
      Duration nextIn) {}

  PolicyController(NodeMonitor monitor, PodReadiness podReadiness) {
    this.monitor = monitor;
    this.podReadiness = podReadiness;
  }

  PodReadiness podReadiness() {
    return podReadiness;
  }

  /** Reports that a healing of {@link Result#toCreate} exists now. */
  void onCreated(SerfHealing healing) {
    created.put(ResourceNames.nameOf(healing), healing);
  }

  /**
   * Runs a pass in a standby operator. The standby observes the nodes, so that it knows how long
   * each has been away when it takes over. It marks only the pods on the leader's node, because the
   * leader cannot do that itself. Marking is idempotent, and is undone if the node returns.
   *
   * @return the time until the next pass
   */
  Duration standBy(
      SerfHealingPolicy policy,
      List<Node> nodes,
      List<SerfHealing> healings,
      Optional<String> leaderNode) {
    var findings =
        monitor.observe(policy.getSpec(), nodes, activeByNode(policy, healings).keySet());
    podReadiness.update(
        policy,
        findings.nodes(),
        findings.lostElsewhere(),
        Set.of(),
        name -> leaderNode.equals(Optional.of(name)));
    return nextPoll(findings, Map.of());
  }

  /**
   * @param nodes all Nodes
   * @param watched the healings of all policies
   */
  Result run(SerfHealingPolicy policy, List<Node> nodes, List<SerfHealing> watched) {
    var spec = policy.getSpec();
    var findings = monitor.observe(spec, nodes, activeByNode(policy, watched).keySet());
    var now = findings.observedAt();
    watched.forEach(healing -> created.remove(ResourceNames.nameOf(healing)));
    created
        .values()
        .removeIf(healing -> healing.getSpec().startTime().plus(WATCH_DELAY).isBefore(now));
    var all = Stream.concat(watched.stream(), created.values().stream()).toList();
    var own = all.stream().filter(healing -> HealingPlanner.belongsTo(healing, policy)).toList();
    var active = activeByNode(policy, all);
    trackCooldowns(spec, own, now);
    previouslyActive = active.values();

    var fenced =
        findings.nodes().stream()
            .filter(
                node ->
                    active.get(node.uid()) instanceof SerfHealing healing
                        && HealingPlanner.isFenced(healing, node))
            .map(NodeHealth::uid)
            .collect(Collectors.toSet());
    podReadiness.update(policy, findings.nodes(), findings.lostElsewhere(), fenced, _ -> true);

    var budget = new HealingBudget(policy, findings.nodes(), all, now);
    var verdicts = new HashMap<String, HealingPlanner.Diagnosed>();
    var waiting = new LinkedHashMap<NodeHealth, Optional<Blocker>>();
    var toCreate = new ArrayList<SerfHealing>();
    var withHealings =
        own.stream().map(healing -> healing.getSpec().node().uid()).collect(Collectors.toSet());
    var relevant =
        findings.nodes().stream()
            .filter(node -> isSuspect(node) || withHealings.contains(node.uid()))
            .sorted(Comparator.comparing(node -> node.awaySince().orElse(now)))
            .toList();
    lastBlocked
        .keySet()
        .retainAll(relevant.stream().map(NodeHealth::uid).collect(Collectors.toSet()));
    for (var node : relevant) {
      budget.nodeBlocker(node).ifPresent(_ -> lastBlocked.put(node.uid(), now));
      var cooldownStart = Optional.ofNullable(cooldownStarts.get(node.uid()));
      var stepBlocker =
          budget.stepBlocker(node, cooldownStart, Optional.ofNullable(lastBlocked.get(node.uid())));
      verdicts.put(node.uid(), new HealingPlanner.Diagnosed(spec, node, stepBlocker, now));
      if (active.containsKey(node.uid()) || !isSuspect(node)) {
        continue;
      }
      boolean isDue = node.diagnosis() == Diagnosis.NODE_DOWN && !spec.steps().isEmpty();
      var blocker = isDue ? budget.startBlocker(node) : Optional.<Blocker>empty();
      if (isDue && blocker.isEmpty()) {
        toCreate.add(newHealing(policy, node, cooldownStart, now));
        budget.add(toCreate.getLast());
      } else {
        waiting.put(node, blocker);
      }
    }
    return new Result(
        findings,
        budget,
        verdicts,
        waiting,
        toCreate,
        expired(spec, own, now),
        active.size() + toCreate.size(),
        nextPoll(findings, active));
  }

  /** Returns the policy's unfinished healings, by the UIDs of their nodes. */
  static Map<String, SerfHealing> activeByNode(SerfHealingPolicy policy, List<SerfHealing> all) {
    return all.stream()
        .filter(healing -> HealingPlanner.belongsTo(healing, policy))
        .filter(HealingPlanner::isActive)
        .collect(
            Collectors.toMap(
                healing -> healing.getSpec().node().uid(),
                healing -> healing,
                (first, _) -> first));
  }

  private static boolean isSuspect(NodeHealth node) {
    return node.member() == MemberState.FAILED
        || (node.isUnhealthy() && node.member() != MemberState.UNREACHABLE);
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
                    healing.getSpec().node().uid(),
                    endOf(healing, now),
                    (one, other) -> one.isAfter(other) ? one : other));
    cooldownStarts.values().removeIf(at -> at.plus(Duration.ofDays(1)).isBefore(now));
  }

  /**
   * Every attempt to create the healing uses the same name, so repeating a request that timed out
   * creates no duplicate.
   */
  private static SerfHealing newHealing(
      SerfHealingPolicy policy, NodeHealth node, Optional<Instant> cooldownStart, Instant now) {
    var awaySince = node.awaySince().orElse(now);
    var suffix =
        Digest.of(
                policy.getMetadata().getUid(),
                node.uid(),
                policy.getSpec().mode() + " " + awaySince + " " + cooldownStart)
            .substring(0, 6);
    var prefix =
        node.name().substring(0, Math.min(node.name().length(), 200)).replaceFirst("[-.]+$", "");
    var healing = healingOf(policy, prefix + "-" + suffix, ObjectRef.to(node.node()), now);
    healing.setSpec(
        SerfHealingSpecBuilder.builder(healing.getSpec())
            .address(node.address())
            .controlPlane(node.isControlPlane())
            .lastHeartbeatTime(node.lastHeartbeat().orElse(null))
            .failureTime(awaySince)
            .evidence(node.finding().evidence())
            .build());
    return healing;
  }

  /** Returns a healing of this policy that has no evidence yet. */
  static SerfHealing healingOf(SerfHealingPolicy policy, String name, ObjectRef node, Instant now) {
    var spec = policy.getSpec();
    var healing = new SerfHealing();
    healing.setMetadata(
        new ObjectMetaBuilder()
            .withName(name)
            .withOwnerReferences(ResourceNames.ownerReferenceTo(policy))
            .withFinalizers(FINALIZER)
            .build());
    healing.setSpec(
        new SerfHealingSpec(
            ObjectRef.to(policy),
            spec.clusterRef(),
            node,
            "",
            false,
            null,
            now,
            now,
            "",
            spec.mode(),
            spec.drain(),
            spec.steps()));
    return healing;
  }

  /** The next operator needs the healings that still count for the cooldown and the start rate. */
  private static List<SerfHealing> expired(
      SerfHealingPolicySpec spec, List<SerfHealing> own, Instant now) {
    var countsFor = Durations.parse(spec.limits().cooldown()).plusMinutes(1);
    return own.stream()
        .filter(healing -> !HealingPlanner.isActive(healing))
        .sorted(Comparator.comparing((SerfHealing healing) -> endOf(healing, now)).reversed())
        .skip(HISTORY_SIZE)
        .filter(healing -> endOf(healing, now).plus(countsFor).isBefore(now))
        .toList();
  }

  /** The start stands in for the end of a healing that was restored without its status. */
  private static Instant endOf(SerfHealing healing, Instant now) {
    return Objects.requireNonNullElse(
        HealingPlanner.statusOf(healing).completionTime(),
        HealingPlanner.isActive(healing) ? now : healing.getSpec().startTime());
  }

  private Duration nextPoll(NodeMonitor.Findings findings, Map<String, SerfHealing> active) {
    var nodes = findings.nodes();
    var now = findings.observedAt();
    boolean isUrgent =
        nodes.stream()
            .anyMatch(
                node ->
                    node.awaySince().isPresent()
                        ? !node.isAwayFor(URGENT_FOR, now)
                            || (active.get(node.uid()) instanceof SerfHealing healing
                                && HealingPlanner.statusOf(healing).currentStep() != null)
                        : node.isFlapping() && podReadiness.markedNodes().contains(node.name()));
    boolean awaitsFirstProbe = !findings.hasProbed() && findings.insufficientData().isEmpty();
    if (isUrgent || awaitsFirstProbe || findings.hasLeavingNodes()) {
      return URGENT_POLL;
    }
    return active.isEmpty()
            && nodes.stream().noneMatch(PolicyController::isSuspect)
            && podReadiness.markedNodes().isEmpty()
        ? IDLE_POLL
        : POLL;
  }
}
