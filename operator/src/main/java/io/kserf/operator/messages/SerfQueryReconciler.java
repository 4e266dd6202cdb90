package io.kserf.operator.messages;

import io.javaoperatorsdk.operator.api.reconciler.Ignore;
import io.kserf.api.v1alpha1.messages.SerfQuery;
import io.kserf.api.v1alpha1.messages.SerfQueryStatus;
import io.kserf.healing.actions.steps.Environment;
import io.kserf.operator.agents.AgentEventSource;
import io.kserf.operator.common.resources.TenantLimits;
import io.kserf.operator.handler.HandlerRegistry;
import java.time.temporal.ChronoUnit;

/**
 * Sends each SerfQuery once, and writes the answers to its status as they arrive. See {@link
 * MessageSender}.
 */
@Ignore
public final class SerfQueryReconciler extends MessageReconciler<SerfQuery, SerfQueryStatus> {
  public SerfQueryReconciler(
      AgentEventSource agents, HandlerRegistry registry, Environment environment) {
    super(SerfQuery.class, SerfQuery::new, TenantLimits.QUERIES, agents, registry, environment);
  }

  @Override
  QueryStatusTransitions transitions(SerfQuery query) {
    return new QueryStatusTransitions(
        query, sender.attemptsOf(query), clock.instant().truncatedTo(ChronoUnit.SECONDS));
  }
}
