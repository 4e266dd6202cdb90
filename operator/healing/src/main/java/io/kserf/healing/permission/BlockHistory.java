package io.kserf.healing.permission;

import io.kserf.api.v1alpha1.healing.HealingOutcome;
import io.kserf.api.v1alpha1.healing.SerfHealing;
import io.kserf.api.v1alpha1.healing.SerfHealingPolicySpec;
import io.kserf.api.v1alpha1.healing.SerfHealingPolicySpec.Mode;
import io.kserf.healing.diagnosis.NodeHealth;
import io.kserf.healing.evidence.Timings;
import io.kserf.healing.permission.Permission.Held;
import io.kserf.operator.common.resources.ResourceNames;
import io.kserf.operator.common.util.Instants;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Remembers when the nodes of one policy were last blocked or healed. A node is most likely to come
 * back just when a block ends, so the delays of its harmful steps start again. Not thread-safe.
 */
public final class BlockHistory {
  /** When the cooldown of each node started, by the node's UID. */
  private final Map<String, Instant> cooldownStarts = new HashMap<>();

  /** When the last block of each suspect node ended, or is to end. */
  private final Map<HealingKey, Instant> blockedUntil = new HashMap<>();

  private Collection<SerfHealing> previouslyActive = List.of();
  private @Nullable Mode mode;
  private @Nullable Instant modeChangedAt;

  /**
   * Starts a pass. A healing that a user deletes starts the cooldown, too. Healings in mode Observe
   * start no cooldown for real ones.
   *
   * @param healings all healings of the policy
   * @param active the unfinished ones that the watch has
   * @param relevant the UIDs of the Nodes that are suspect or have a healing
   */
  public void update(
      SerfHealingPolicySpec policy,
      List<SerfHealing> healings,
      Collection<SerfHealing> active,
      Set<String> relevant,
      Instant now) {
    if (mode != null && mode != policy.mode()) {
      cooldownStarts.clear();
      modeChangedAt = now;
    }
    mode = policy.mode();
    var names = healings.stream().map(ResourceNames::nameOf).collect(Collectors.toSet());
    for (var healing : previouslyActive) {
      if (!names.contains(ResourceNames.nameOf(healing))) {
        startCooldown(healing, now);
      }
    }
    for (var healing : healings) {
      if (!healing.isActive() && startsCooldown(healing)) {
        startCooldown(healing, now);
      }
    }
    previouslyActive = active;
    cooldownStarts.values().removeIf(at -> at.plus(Duration.ofDays(1)).isBefore(now));
    blockedUntil.keySet().removeIf(key -> !relevant.contains(key.nodeUid()));
  }

  private void startCooldown(SerfHealing healing, Instant now) {
    if (healing.getSpec().mode() == mode) {
      cooldownStarts.merge(
          healing.getSpec().node().uid(), HealingBudget.endOf(healing, now), Instants::later);
    }
  }

  /**
   * Whether a finished healing starts its node's cooldown. A brief outage does not, because failing
   * hardware often stumbles before it dies. Neither does a fence, which has its own limits.
   */
  public static boolean startsCooldown(SerfHealing healing) {
    var status = healing.statusOrEmpty();
    var steps = healing.getSpec().steps();
    return status.outcome() != HealingOutcome.RECOVERED
        || IntStream.range(0, status.steps().size())
            .anyMatch(
                i ->
                    StepDelays.hasCooldown(steps.get(i))
                        && status.steps().get(i).startTime() != null);
  }

  /** Returns when the node's last healing that {@link #startsCooldown} ended. */
  public Optional<Instant> cooldownStartOf(NodeHealth node) {
    return Optional.ofNullable(cooldownStarts.get(node.uid()));
  }

  /** Records the permission to start or continue a healing. */
  public void record(HealingKey key, Permission permission, Instant now) {
    if (permission instanceof Held(var reason, _) && reason.isBlock()) {
      boolean isStorm = reason == HoldReason.STORM || reason == HoldReason.ZONE_LIMIT;
      blockedUntil.merge(key, isStorm ? now.plus(Timings.STORM_COOLDOWN) : now, Instants::later);
    }
  }

  /** Returns since when the node has been away without a block or a change of the mode. */
  public Optional<Instant> waitingSince(HealingKey key, NodeHealth node) {
    if (!node.isAway()) {
      return Optional.empty();
    }
    var since = node.awaySince().orElseThrow();
    if (modeChangedAt != null) {
      since = Instants.later(since, modeChangedAt);
    }
    return Optional.of(Instants.later(since, blockedUntil.getOrDefault(key, since)));
  }
}
