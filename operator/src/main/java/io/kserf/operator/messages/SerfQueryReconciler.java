package io.kserf.operator.messages;

import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.ControllerConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import io.javaoperatorsdk.operator.processing.retry.GradualRetry;
import io.kserf.api.v1alpha1.messages.SerfQuery;
import io.kserf.api.v1alpha1.messages.SerfQueryStatus;
import io.kserf.operator.agents.AgentEventSource;
import io.kserf.operator.handler.HandlerRegistry;
import io.kserf.operator.kubernetes.ResourceNames;
import io.kserf.operator.leadership.LeaderOnlyReconciler;
import io.kserf.operator.leadership.Leadership;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;

/**
 * Sends each SerfQuery once, and writes the answers to its status as they arrive. See {@link
 * MessageSender}.
 */
@Singleton
@GradualRetry(maxAttempts = -1, initialInterval = 2_000, maxInterval = 15_000)
@ControllerConfiguration(name = "serfquery", fieldManager = ResourceNames.MANAGER)
public final class SerfQueryReconciler extends LeaderOnlyReconciler<SerfQuery> {

  private final Clock clock;
  private final MessageSender<SerfQuery, SerfQueryStatus> sender;

  public SerfQueryReconciler(
      AgentEventSource agents, HandlerRegistry registry, Leadership leadership, Clock clock) {
    super(leadership);
    this.clock = clock;
    sender =
        new MessageSender<>(
            agents,
            registry,
            SerfQuery::new,
            QueryStatusTransitions::new,
            _ -> Optional.empty(),
            clock);
  }

  @Override
  protected UpdateControl<SerfQuery> reconcileAsLeader(
      SerfQuery query, Context<SerfQuery> context) {

    var transitions =
        new QueryStatusTransitions(query, clock.instant().truncatedTo(ChronoUnit.SECONDS));
    var status =
        transitions
            .outOfAttempts()
            .filter(_ -> sender.sentMessages().of(query).isEmpty())
            .map(transitions::failed)
            .orElseGet(() -> sender.advance(query, context));
    return sender.write(query, status, context);
  }

  @Override
  public List<EventSource<?, SerfQuery>> prepareEventSources(
      EventSourceContext<SerfQuery> context) {
    return List.of(sender.sentMessages());
  }
}
