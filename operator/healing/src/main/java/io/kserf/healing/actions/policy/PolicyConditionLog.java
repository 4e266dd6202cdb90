package io.kserf.healing.actions.policy;

import io.kserf.api.v1alpha1.common.Condition;
import io.kserf.api.v1alpha1.healing.SerfHealingPolicy;
import io.kserf.api.v1alpha1.healing.SerfHealingPolicyStatus;
import io.kserf.operator.common.resources.Conditions;
import io.kserf.operator.common.resources.ResourceNames;
import io.kserf.operator.common.util.Enums;
import io.kserf.operator.common.util.IncidentLog;
import io.kserf.operator.common.util.IncidentLog.Topic;
import io.kserf.operator.common.util.Instants;
import java.time.Duration;
import java.time.InstantSource;
import org.slf4j.Logger;

/** Logs the conditions of one policy which say that it cannot do its work. Not thread-safe. */
public final class PolicyConditionLog {
  /** A new policy has such conditions while its pods start, which is no news. */
  private static final Duration STARTUP_TIME = Duration.ofMinutes(1);

  private final IncidentLog log;
  private final InstantSource clock;

  public PolicyConditionLog(Logger logger, SerfHealingPolicy policy, InstantSource clock) {
    this.clock = clock;
    log = new IncidentLog(logger, "SerfHealingPolicy " + ResourceNames.nameOf(policy), clock);
  }

  /** Is called with each status that is written. */
  public void update(SerfHealingPolicyStatus status) {
    for (var condition : status.conditions()) {
      var line =
          "%s is %s (%s): %s"
              .formatted(
                  condition.type(),
                  Enums.nameOf(condition.status()),
                  condition.reason(),
                  condition.message());
      if (!isProblem(condition)) {
        log.resolve(Topic.CLUSTER, condition.type(), condition.reason(), line);
      } else if (Instants.isOlder(condition.lastTransitionTime(), STARTUP_TIME, clock.instant())) {
        log.report(Topic.CLUSTER, condition.type(), condition.reason(), line);
      }
    }
    log.endPass();
  }

  /** The causes of the other conditions are logged where they are found. */
  private static boolean isProblem(Condition condition) {
    boolean isFalse = condition.status() == Condition.Status.FALSE;
    return switch (condition.type()) {
      case Conditions.READY, PolicyStatusFactory.STEPS_READY -> isFalse;
      case PolicyStatusFactory.CONNECTION_RESET_READY ->
          isFalse && !condition.reason().equals("Observing");
      default -> condition.reason().equals("CanariesMissing");
    };
  }
}
