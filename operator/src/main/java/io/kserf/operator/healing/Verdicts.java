package io.kserf.operator.healing;

import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.kserf.api.v1alpha1.healing.Diagnosis;
import io.kserf.api.v1alpha1.healing.HealingOutcome;
import io.kserf.api.v1alpha1.healing.SerfHealing;
import io.kserf.api.v1alpha1.healing.SerfHealingPolicy;
import io.kserf.operator.healing.HealingPlanner.Diagnosed;
import io.kserf.operator.healing.diagnosis.NodeExemption;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Passes the latest diagnoses from the policy reconciler to the healing reconciler, in memory.
 * Diagnoses change too often and expire too fast to be written to the API server. Thread-safe.
 */
public final class Verdicts {
  private final Clock clock;

  /** By the UID of the policy. */
  private final Map<String, Map<String, Diagnosed>> byPolicy = new ConcurrentHashMap<>();

  private volatile Optional<Supplier<Stream<SerfHealingPolicy>>> policies = Optional.empty();
  private volatile Consumer<ResourceID> listener = _ -> {};

  public Verdicts(Clock systemClock) {
    clock = new MonotonicClock(systemClock, System::nanoTime);
  }

  /** Returns the clock that all of healing uses. */
  Clock clock() {
    return clock;
  }

  /** Called when the watch of policies has synced. */
  void start(Supplier<Stream<SerfHealingPolicy>> watched) {
    policies = Optional.of(watched);
  }

  /**
   * Sets the only listener, which is called with each healing whose verdict has changed. The
   * listener must not block.
   */
  void onChange(Consumer<ResourceID> changed) {
    listener = changed;
  }

  /**
   * Sets the verdicts of a policy.
   *
   * @param verdicts by the UID of the node; they must cover all selected nodes that have a healing.
   *     Empty if the policy cannot diagnose nodes
   * @param healings the healings of all policies
   */
  void publish(
      SerfHealingPolicy policy,
      Optional<Map<String, Diagnosed>> verdicts,
      List<SerfHealing> healings) {
    var uid = policy.getMetadata().getUid();
    var before =
        Optional.ofNullable(
            verdicts.isPresent() ? byPolicy.put(uid, verdicts.get()) : byPolicy.remove(uid));
    for (var healing : healings) {
      var node = healing.getSpec().node().uid();
      boolean isChanged =
          !essence(before, node).equals(essence(verdicts, node)) || verdicts.isEmpty();
      if (isChanged
          && HealingPlanner.belongsTo(healing, policy)
          && healing.hasFinalizer(PolicyController.FINALIZER)) {
        listener.accept(ResourceID.fromResource(healing));
      }
    }
  }

  /**
   * Returns the parts of a verdict to which a healing must react: everything except the age of the
   * evidence.
   */
  private static List<?> essence(Optional<Map<String, Diagnosed>> verdicts, String node) {
    return verdicts
        .map(all -> all.get(node))
        .<List<?>>map(
            verdict -> {
              var health = verdict.node();
              var finding = health.finding();
              return List.of(
                  verdict.policy(),
                  verdict.blocker(),
                  finding.diagnosis(),
                  finding.isCertain(),
                  finding.isLeaseOverdue(),
                  health.awaySince(),
                  health.upSince(),
                  health.node().getSpec());
            })
        .orElse(List.of(verdicts.isPresent()));
  }

  /** Whether the policy's status lists the healing's node in {@code unfenceableNodes}. */
  boolean isUnfenceable(SerfHealing healing) {
    return policies.stream()
        .flatMap(Supplier::get)
        .filter(policy -> HealingPlanner.belongsTo(healing, policy))
        .anyMatch(
            policy ->
                PolicyStatusFactory.statusOf(policy)
                    .unfenceableNodes()
                    .contains(healing.getSpec().node().name()));
  }

  /**
   * Returns when a verdict was last confirmed, so that a step which waits for a slow BMC or API
   * server can still act. If the verdict has changed since, the result is {@link Instant#EPOCH}.
   */
  Instant confirmedAt(SerfHealing healing, Diagnosed verdict) {
    return of(healing) instanceof Diagnosed latest
            && latest.policy().equals(verdict.policy())
            && latest
                .blocker()
                .map(HealingBudget.Blocker::rule)
                .equals(verdict.blocker().map(HealingBudget.Blocker::rule))
            && latest.node().diagnosis() == Diagnosis.NODE_DOWN
            && latest.node().awaySince().equals(verdict.node().awaySince())
        ? latest.observedAt()
        : Instant.EPOCH;
  }

  /**
   * Returns the verdict for a healing. {@link HealingOutcome#RELEASED} may also mean that the Node
   * was deleted, which the caller must check.
   */
  HealingPlanner.Verdict of(SerfHealing healing) {
    var uid = healing.getSpec().policy().uid();
    if (policies.isEmpty()) {
      return new HealingPlanner.Unknown();
    }
    var policy =
        policies
            .get()
            .get()
            .filter(
                candidate ->
                    candidate.getMetadata().getUid().equals(uid)
                        && !candidate.isMarkedForDeletion())
            .findFirst();
    if (policy.isEmpty()) {
      return new HealingPlanner.Ended(HealingOutcome.RELEASED);
    }
    var verdicts = byPolicy.get(uid);
    if (verdicts != null
        && verdicts.get(healing.getSpec().node().uid()) instanceof Diagnosed diagnosed) {
      return diagnosed;
    }
    return verdicts == null || NodeExemption.isPaused(policy.get())
        ? new HealingPlanner.Unknown()
        : new HealingPlanner.Ended(HealingOutcome.RELEASED);
  }
}
