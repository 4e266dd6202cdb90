package io.kserf.operator.messages;

import io.javaoperatorsdk.operator.api.reconciler.Ignore;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.kserf.api.v1alpha1.common.Condition;
import io.kserf.api.v1alpha1.common.NamespacedClusterRef;
import io.kserf.api.v1alpha1.messages.MessagePhase;
import io.kserf.api.v1alpha1.messages.SerfEvent;
import io.kserf.api.v1alpha1.messages.SerfEventStatus;
import io.kserf.healing.actions.steps.Environment;
import io.kserf.operator.agents.AgentEventSource;
import io.kserf.operator.agents.AgentSession;
import io.kserf.operator.common.resources.Conditions;
import io.kserf.operator.common.resources.Problem;
import io.kserf.operator.common.resources.ResourceNames;
import io.kserf.operator.common.resources.TenantLimits;
import io.kserf.operator.handler.HandlerRegistry;
import io.kserf.operator.messages.EventOrder.Stage;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Sends SerfEvents with a {@link MessageSender}, and triggers each when {@link EventOrder} allows
 * it.
 */
@Ignore
public final class SerfEventReconciler extends MessageReconciler<SerfEvent, SerfEventStatus> {
  /** The condition reasons that mark an event as stuck. */
  private static final Set<String> STUCK =
      Set.of(
          Payload.NOT_FOUND,
          AgentSession.NO_MATCHING_MEMBER,
          StatusTransitions.NO_HANDLER,
          CANNOT_ANNOTATE);

  /** The UIDs of the events that count as stuck because their last reconciliation has failed. */
  private final Set<String> failing = ConcurrentHashMap.newKeySet();

  /** For each namespace, the names of the events that had to wait at the last check. */
  private final Map<String, Set<String>> waiting = new HashMap<>(); // guarded by this

  public SerfEventReconciler(
      AgentEventSource agents, HandlerRegistry registry, Environment environment) {
    super(SerfEvent.class, SerfEvent::new, TenantLimits.EVENTS, agents, registry, environment);
  }

  @Override
  EventStatusTransitions transitions(SerfEvent event) {
    return new EventStatusTransitions(
        event, sender.attemptsOf(event), clock.instant().truncatedTo(ChronoUnit.SECONDS));
  }

  @Override
  protected Duration advance(SerfEvent event) {
    try {
      var next = super.advance(event);
      failing.remove(event.getMetadata().getUid());
      return next;
    } catch (RuntimeException e) {
      failing.add(event.getMetadata().getUid());
      throw e;
    } finally {
      checkOrder(event);
    }
  }

  @Override
  Optional<Problem> blockerOf(SerfEvent event) {
    if (sender.sent(event).isEmpty() && !isWatching(event.getMetadata().getNamespace())) {
      return Optional.of(
          Problem.temporary(
              EventOrder.QUEUED,
              "the operator is reconnecting its watch of SerfEvents, and may not know all earlier events"));
    }
    var blockers = checkOrder(event);
    if (list(event.getMetadata().getNamespace()).stream()
        .noneMatch(other -> ResourceNames.isSame(other, event))) {
      // The event was deleted a moment ago, and must not overtake the events that it waited for.
      return Optional.of(Problem.temporary(EventOrder.QUEUED, "the event has left the queue"));
    }
    return Optional.ofNullable(blockers.get(ResourceNames.nameOf(event)));
  }

  @Override
  protected void forget(SerfEvent event) {
    super.forget(event);
    failing.remove(event.getMetadata().getUid());
    checkOrder(event);
  }

  /**
   * Returns the blockers in an event's namespace, and triggers the events that no longer have one.
   */
  private synchronized Map<String, Problem> checkOrder(SerfEvent changed) {
    var namespace = changed.getMetadata().getNamespace();
    var byCluster = new HashMap<NamespacedClusterRef, List<EventOrder.Item>>();
    for (var event : list(namespace)) {
      var phase = EventStatusTransitions.statusOf(event).phase();
      if (phase == null || !phase.isFinal()) {
        byCluster
            .computeIfAbsent(event.getSpec().clusterRef().from(event), _ -> new ArrayList<>())
            .add(itemOf(event));
      }
    }
    var blockers = new HashMap<String, Problem>();
    byCluster.values().forEach(events -> blockers.putAll(EventOrder.blockers(events)));
    for (var name : waiting.getOrDefault(namespace, Set.of())) {
      if (!blockers.containsKey(name)) {
        trigger(new ResourceID(name, namespace));
      }
    }
    if (blockers.isEmpty()) {
      waiting.remove(namespace);
    } else {
      waiting.put(namespace, blockers.keySet());
    }
    return blockers;
  }

  private EventOrder.Item itemOf(SerfEvent event) {
    var now = clock.instant();
    var status = EventStatusTransitions.statusOf(event);
    var sent = sender.sent(event).orElse(null);
    boolean isFailing = failing.contains(event.getMetadata().getUid());
    boolean needsRecord =
        sent != null && sent.receipt().isPresent() && status.phase() != MessagePhase.DELIVERING;
    Stage stage;
    if (isFailing && !now.isBefore(MessageSender.deadlineOf(event))) {
      // Its status cannot be written, but no operator sends an event after its deadline.
      stage = Stage.SENT;
      needsRecord = false;
    } else if (sent == null) {
      var reason = status.condition(Conditions.READY).map(Condition::reason).orElse("");
      stage = isFailing || STUCK.contains(reason) ? Stage.STUCK : Stage.UNSENT;
    } else if (sent.query().isPresent() && needsRecord) {
      stage = Stage.REPEATABLE;
    } else {
      stage = sent.canBeOvertaken(now) ? Stage.SPREADING : Stage.SENT;
    }
    return new EventOrder.Item(
        ResourceNames.nameOf(event), event.getSpec().name(), stage, needsRecord);
  }
}
