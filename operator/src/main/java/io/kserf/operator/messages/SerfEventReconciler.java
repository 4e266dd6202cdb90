package io.kserf.operator.messages;

import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.ControllerConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.ErrorStatusUpdateControl;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import io.javaoperatorsdk.operator.processing.retry.GradualRetry;
import io.kserf.api.v1alpha1.messages.SerfEvent;
import io.kserf.api.v1alpha1.messages.SerfEventStatus;
import io.kserf.operator.agents.AgentEventSource;
import io.kserf.operator.handler.HandlerRegistry;
import io.kserf.operator.kubernetes.ResourceNames;
import io.kserf.operator.leadership.LeaderOnlyReconciler;
import io.kserf.operator.leadership.Leadership;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Sends SerfEvents with a {@link MessageSender}, in the order of {@link EventOrder}. */
@Singleton
@GradualRetry(maxAttempts = -1, initialInterval = 2_000, maxInterval = 15_000)
@ControllerConfiguration(name = "serfevent", fieldManager = ResourceNames.MANAGER)
public final class SerfEventReconciler extends LeaderOnlyReconciler<SerfEvent> {
  /**
   * The longest time that the next event waits for this one to reach the agents. Gossip has reached
   * them by then.
   */
  private static final Duration SPREAD_TIME = Duration.ofSeconds(3);

  private final Clock clock;
  private final MessageSender<SerfEvent, SerfEventStatus> sender;
  private @Nullable EventOrder eventOrder;

  public SerfEventReconciler(
      AgentEventSource agents, HandlerRegistry registry, Leadership leadership, Clock clock) {
    super(leadership);
    this.clock = clock;
    sender =
        new MessageSender<>(
            agents,
            registry,
            SerfEvent::new,
            EventStatusTransitions::new,
            event -> eventOrder().blockedBy(event),
            clock);
  }

  @Override
  protected UpdateControl<SerfEvent> reconcileAsLeader(
      SerfEvent event, Context<SerfEvent> context) {

    var status = sender.advance(event, context);
    if (isOnItsWay(event)) {
      eventOrder().onSent(event);
    }
    var control = sender.write(event, status, context);
    eventOrder().onStatus(event, status);
    return control;
  }

  /**
   * Whether no later event can overtake this one. Gossip keeps no order, so a gossiped event must
   * first be in the queues of the agents that handle it.
   */
  private boolean isOnItsWay(SerfEvent event) {
    return sender
        .sentMessages()
        .of(event)
        .filter(
            sent ->
                sent.receipt().isEmpty()
                    || sent.delivery().hasReachedAgents()
                    || clock.instant().isAfter(sent.sentAt().plus(SPREAD_TIME)))
        .isPresent();
  }

  @Override
  public ErrorStatusUpdateControl<SerfEvent> updateErrorStatus(
      SerfEvent event, Context<SerfEvent> context, Exception failure) {
    eventOrder().onError(event);
    return ErrorStatusUpdateControl.defaultErrorProcessing();
  }

  @Override
  public List<EventSource<?, SerfEvent>> prepareEventSources(
      EventSourceContext<SerfEvent> context) {
    eventOrder = new EventOrder(context.getPrimaryCache(), this::isOnItsWay, clock);
    return List.of(sender.sentMessages(), eventOrder);
  }

  private EventOrder eventOrder() {
    return Objects.requireNonNull(eventOrder, "event sources are prepared before anything else");
  }
}
