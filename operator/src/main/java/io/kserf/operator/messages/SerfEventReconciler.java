package io.kserf.operator.messages;

import io.kserf.api.v1alpha1.messages.SerfEvent;
import io.kserf.api.v1alpha1.messages.SerfEventStatus;
import io.kserf.healing.actions.steps.Environment;
import io.kserf.operator.agents.AgentEventSource;
import io.kserf.operator.common.resources.Problem;
import io.kserf.operator.common.resources.TenantLimits;
import io.kserf.operator.handler.HandlerRegistry;
import io.kserf.operator.kubernetes.watches.Fields;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.Optional;

/** Sends SerfEvents with a {@link MessageSender}, in the order of {@link EventOrder}. */
public final class SerfEventReconciler extends MessageReconciler<SerfEvent, SerfEventStatus> {
  /**
   * The longest time that the next event waits for this one to reach the agents. Gossip has reached
   * them by then.
   */
  private static final Duration SPREAD_TIME = Duration.ofSeconds(3);

  private final EventOrder eventOrder =
      new EventOrder(this::list, this::trigger, this::isOnItsWay, clock);

  public SerfEventReconciler(
      AgentEventSource agents, HandlerRegistry registry, Environment environment) {
    super(SerfEvent.class, TenantLimits.EVENTS, agents, registry, environment);
  }

  @Override
  EventStatusTransitions transitions(SerfEvent event) {
    return new EventStatusTransitions(event, clock.instant().truncatedTo(ChronoUnit.SECONDS));
  }

  @Override
  protected Comparator<SerfEvent> order() {
    return EventOrder.CREATION_ORDER;
  }

  @Override
  Optional<Problem> blockerOf(SerfEvent event) {
    return eventOrder.blockedBy(event);
  }

  @Override
  protected Duration reconcile(SerfEvent event) {
    try {
      return super.reconcile(event);
    } catch (RuntimeException e) {
      eventOrder.onError(event);
      throw e;
    }
  }

  @Override
  protected SerfEvent writeStatus(SerfEvent event, SerfEventStatus status) {
    var written = super.writeStatus(event, status);
    if (Fields.omittedFrom(written).isEmpty()) {
      eventOrder.onStatus(written);
    }
    return written;
  }

  @Override
  protected void forget(SerfEvent event) {
    super.forget(event);
    eventOrder.forget(event);
  }

  /**
   * Whether no later event can overtake this one. Gossip keeps no order, so a gossiped event must
   * first be in the queues of the agents that handle it.
   */
  private boolean isOnItsWay(SerfEvent event) {
    return sender
        .sent(event)
        .filter(
            sent ->
                sent.receipt().isEmpty()
                    || sent.delivery().hasReachedAgents()
                    || clock.instant().isAfter(sent.sendTime().plus(SPREAD_TIME)))
        .isPresent();
  }
}
