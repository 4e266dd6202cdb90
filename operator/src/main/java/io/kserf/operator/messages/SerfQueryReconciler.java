package io.kserf.operator.messages;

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
public final class SerfQueryReconciler extends MessageReconciler<SerfQuery, SerfQueryStatus> {
  public SerfQueryReconciler(
      AgentEventSource agents, HandlerRegistry registry, Environment environment) {
    super(SerfQuery.class, TenantLimits.QUERIES, agents, registry, environment);
  }

  @Override
  QueryStatusTransitions transitions(SerfQuery query) {
    return new QueryStatusTransitions(query, clock.instant().truncatedTo(ChronoUnit.SECONDS));
  }

  @Override
  void advance(SerfQuery query) {
    var transitions = transitions(query);
    transitions
        .outOfAttempts()
        .filter(_ -> sender.sent(query).isEmpty())
        .ifPresentOrElse(
            problem -> writeStatus(query, transitions.failed(problem)), () -> super.advance(query));
  }
}
