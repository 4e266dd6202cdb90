package io.kserf.healing.permission;

import io.kserf.api.v1alpha1.healing.Diagnosis;
import io.kserf.api.v1alpha1.healing.HealingLimits;
import io.kserf.api.v1alpha1.healing.SerfHealing;
import io.kserf.api.v1alpha1.healing.SerfHealingPolicy;
import io.kserf.api.v1alpha1.healing.SerfHealingPolicySpec;
import io.kserf.healing.diagnosis.NodeHealth;
import io.kserf.operator.common.util.Durations;
import io.kserf.operator.common.util.Instants;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Counts what the limits of a policy restrict, for one pass. A node counts as unhealthy from the
 * moment that it is unreachable until its healing is over. So a zone that fails one node after
 * another is seen as a storm before the first step, and a node that is back but not yet stable does
 * not let the next healing start.
 *
 * <p>A node that is away on purpose counts neither as unhealthy nor towards the total. A cordoned
 * node has probably been drained and turned off, but it may also have failed with its pods. So it
 * is healed, and counts only against the healing of cordoned nodes.
 */
public final class HealingBudget {
  private static final Duration MINUTE = Duration.ofMinutes(1);
  private static final Duration HOUR = Duration.ofHours(1);

  private final SerfHealingPolicy policy;
  private final HealingLimits limits;
  private final int selected;
  private int away;
  private final Instant now;
  private final List<SerfHealing> healings;

  /** The nodes that may be down or are being healed. */
  private final Tally down = new Tally();

  private final Tally downWithoutCordon = new Tally();
  private int degraded;

  /** A number of nodes, in total and by zone. */
  static final class Tally {
    private final Map<String, Integer> byZone = new HashMap<>();
    private int total;

    private void add(NodeHealth node) {
      total++;
      byZone.merge(node.zone(), 1, Integer::sum);
    }

    int total() {
      return total;
    }

    int in(String zone) {
      return byZone.getOrDefault(zone, 0);
    }
  }

  /**
   * @param selected the number of nodes that the policy selects
   * @param nodes includes all nodes that are unhealthy or are being healed
   * @param healings the healings of all policies, including finished ones
   */
  public HealingBudget(
      SerfHealingPolicy policy,
      int selected,
      List<NodeHealth> nodes,
      List<SerfHealing> healings,
      Instant now) {
    this.policy = policy;
    this.limits = policy.getSpec().limits();

    this.now = now;
    this.healings = new ArrayList<>(healings);
    var beingHealed =
        own()
            .filter(HealingBudget::isActiveForDownNode)
            .map(healing -> healing.getSpec().node().uid())
            .collect(Collectors.toSet());
    this.selected = selected;
    for (var node : nodes) {
      boolean mayBeDown = node.mayBeDown() || beingHealed.contains(node.uid());
      if ((mayBeDown || node.isDegraded()) && NodeExemption.isAwayOnPurpose(node, now)) {
        away++;
      } else if (mayBeDown) {
        down.add(node);
        if (NodeExemption.isCordonedByOthers(node.node())) {
          away++;
        } else {
          downWithoutCordon.add(node);
        }
      } else if (node.isDegraded()) {
        degraded++;
      }
    }
  }

  static boolean isActiveForDownNode(SerfHealing healing) {
    return healing.isActive() && healing.getSpec().diagnosis() == Diagnosis.NODE_DOWN;
  }

  private Stream<SerfHealing> own() {
    return healings.stream().filter(healing -> healing.belongsTo(policy));
  }

  /** The number of unhealthy nodes that are cordoned or away on purpose. */
  public int away() {
    return away;
  }

  public int unhealthy() {
    return downWithoutCordon.total + degraded;
  }

  /** A percentage is rounded up, so that one node of a small cluster may be healed. */
  public int maxUnhealthy() {
    var text = limits.maxUnhealthy().getStrVal();
    return text == null
        ? limits.maxUnhealthy().getIntVal()
        : Math.max(
            1, Math.ceilDiv((selected - away) * Integer.parseInt(text.replace("%", "")), 100));
  }

  /**
   * Whether more nodes are unhealthy than the limit allows. In that case a user must decide what to
   * do.
   */
  public boolean isStorm() {
    return downWithoutCordon.total > maxUnhealthy();
  }

  public String summary() {
    var summary =
        "%d of %d nodes are unhealthy, and the limit is %d"
            .formatted(unhealthy(), selected - away, maxUnhealthy());
    return away == 0
        ? summary
        : summary + "; nodes that are cordoned or away on purpose: %d".formatted(away);
  }

  /** Counts a healing that starts now. */
  public void add(SerfHealing healing) {
    healings.add(healing);
  }

  SerfHealingPolicySpec policy() {
    return policy.getSpec();
  }

  /** The healings of all policies. */
  List<SerfHealing> healings() {
    return healings;
  }

  /** The nodes that count against the healing of this node, apart from degraded nodes. */
  Tally downBeside(NodeHealth node) {
    return NodeExemption.isCordonedByOthers(node.node()) ? down : downWithoutCordon;
  }

  int degraded() {
    return degraded;
  }

  long startsInLastMinute() {
    return own().filter(healing -> hasStartedWithin(MINUTE, healing)).count();
  }

  /** The healings of degraded nodes by all policies that have this policy's mode. */
  List<SerfHealing> degradedHealings() {
    return healings.stream()
        .filter(it -> it.getSpec().diagnosis() == Diagnosis.DEGRADED)
        .filter(it -> it.getSpec().mode() == policy().mode())
        .toList();
  }

  long degradedStartsInLastHour() {
    return degradedHealings().stream().filter(healing -> hasStartedWithin(HOUR, healing)).count();
  }

  /** Whether a finished healing still counts towards a limit, and so must not be deleted. */
  public boolean stillCounts(SerfHealing healing) {
    if (healing.getSpec().diagnosis() == Diagnosis.DEGRADED && hasStartedWithin(HOUR, healing)) {
      return true;
    }
    return Instants.isWithin(
        endOf(healing, now), Durations.parse(limits.cooldown()).plus(MINUTE), now);
  }

  private boolean hasStartedWithin(Duration duration, SerfHealing healing) {
    return Instants.isWithin(healing.getSpec().startTime(), duration, now);
  }

  /** The start stands in for the end of a healing that was restored without its status. */
  public static Instant endOf(SerfHealing healing, Instant now) {
    return Objects.requireNonNullElse(
        healing.statusOrEmpty().completionTime(),
        healing.isActive() ? now : healing.getSpec().startTime());
  }
}
