package io.kserf.operator.healing;

import io.kserf.operator.healing.StepProgress.StepRisk;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * What a policy allows.
 *
 * @param failedFor how long a member has to be failed
 * @param minObservers how many other agents have to report the failure, at least 1
 * @param requiresStaleLease whether the node's Lease has to be overdue as well
 * @param requiresSilentPort whether an overdue Lease cannot replace a port probe: a Lease says
 *     nothing about the node's further addresses
 * @param requiresNotReady whether the node must not be Ready as well
 * @param maxUnhealthy how many nodes may be unhealthy at the same time, 1 or more
 * @param maxUnhealthyPerZone how many of them may be in one zone, 1 or more
 * @param maxStartsPerMinute how many healings may begin within a minute, 1 or more
 * @param cooldown how long a node is left alone after a healing
 * @param stableFor how long a member has to be alive before what was done is undone
 * @param steps of a healing
 * @param agentRestartDelay how long an agent may be down on a healthy node before it is restarted;
 *     empty if it never is
 * @param observeOnly whether the policy only reports what it would do
 * @param paused whether a user has paused the policy
 */
@RecordBuilder
public record PolicySettings(
    Duration failedFor,
    int minObservers,
    boolean requiresStaleLease,
    boolean requiresSilentPort,
    boolean requiresNotReady,
    int maxUnhealthy,
    int maxUnhealthyPerZone,
    int maxStartsPerMinute,
    Duration cooldown,
    Duration stableFor,
    List<StepRisk> steps,
    Optional<Duration> agentRestartDelay,
    boolean observeOnly,
    boolean paused) {

  public PolicySettings {
    steps = List.copyOf(steps);
    if (minObservers < 1 || maxUnhealthy < 1 || maxUnhealthyPerZone < 1 || maxStartsPerMinute < 1) {
      throw new IllegalArgumentException("a count of zero would mean that nothing is ever done");
    }
  }
}
