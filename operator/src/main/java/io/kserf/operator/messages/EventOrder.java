package io.kserf.operator.messages;

import static java.util.Comparator.comparing;
import static java.util.function.Predicate.not;

import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.kserf.api.v1alpha1.messages.MessagePhase;
import io.kserf.api.v1alpha1.messages.SerfEvent;
import io.kserf.api.v1alpha1.messages.SerfEventStatus;
import io.kserf.operator.agents.AgentSession;
import io.kserf.operator.common.resources.Conditions;
import io.kserf.operator.common.resources.Problem;
import io.kserf.operator.common.resources.ResourceNames;
import java.time.Clock;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Sends the SerfEvents of one namespace and cluster in creation order, and triggers each event when
 * its turn comes. An event that is <i>stuck</i> for a reason of its own delays only later events of
 * the same name, and only until its deadline. The same applies to an event that <i>may be
 * repeated</i>. Thread-safe.
 */
final class EventOrder {
  /**
   * Creation timestamps have a resolution of one second. Ties are broken by the resource version
   * that the operator saw first. Kubernetes guarantees since 1.35 that the versions of a kind
   * increase.
   */
  static final Comparator<SerfEvent> CREATION_ORDER =
      comparing((SerfEvent event) -> event.getMetadata().getCreationTimestamp())
          .thenComparing(EventStatusTransitions::createdVersion, comparing(String::length))
          .thenComparing(EventStatusTransitions::createdVersion)
          .thenComparing(ResourceNames::nameOf);

  private static final String BEHIND_SAME_NAME = "QueuedBehindSameName";

  /** The condition reasons that mark an event as stuck. */
  private static final Set<String> STUCK =
      Set.of(
          Payload.NOT_FOUND,
          AgentSession.NO_MATCHING_MEMBER,
          StatusTransitions.NO_HANDLER,
          BEHIND_SAME_NAME);

  private final Function<String, List<SerfEvent>> events;
  private final Consumer<ResourceID> trigger;
  private final Predicate<SerfEvent> isSent;
  private final Clock clock;

  /** UIDs of events that count as stuck because their reconciliation failed. */
  private final Set<String> failedEvents = ConcurrentHashMap.newKeySet();

  /**
   * @param events returns the unfinished SerfEvents of a namespace
   * @param trigger requests a reconciliation
   * @param isSent whether later events can no longer overtake an event, although its status is not
   *     final
   */
  EventOrder(
      Function<String, List<SerfEvent>> events,
      Consumer<ResourceID> trigger,
      Predicate<SerfEvent> isSent,
      Clock clock) {
    this.trigger = trigger;
    this.events = events;
    this.isSent = isSent;
    this.clock = clock;
  }

  /** Why the event has to wait for an earlier one; empty if it is this event's turn. */
  Optional<Problem> blockedBy(SerfEvent event) {
    failedEvents.remove(event.getMetadata().getUid());
    var earlier =
        othersWaiting(event)
            .filter(other -> CREATION_ORDER.compare(other, event) < 0)
            .sorted(CREATION_ORDER)
            .toList();
    return behind(
            earlier.stream().filter(other -> isStuck(other) && haveSameName(other, event)),
            BEHIND_SAME_NAME,
            "has the same spec.name and cannot be sent yet: fix or delete it")
        .or(
            () ->
                behind(
                    repeatableBefore(event),
                    BEHIND_SAME_NAME,
                    "has the same spec.name and waits for the acknowledgements of its members"))
        .or(() -> behind(earlier.stream().filter(not(this::isStuck)), "Queued", "is sent first"));
  }

  private static Optional<Problem> behind(Stream<SerfEvent> blockers, String reason, String why) {
    return blockers
        .map(
            first ->
                "SerfEvent %s was created before this one and %s"
                    .formatted(ResourceNames.nameOf(first), why))
        .map(message -> Problem.temporary(reason, message))
        .findFirst();
  }

  /**
   * A gossiped event with a target is sent again if its agent or the operator stops before the
   * members have acknowledged it. The repeat would arrive after a later event.
   */
  private Stream<SerfEvent> repeatableBefore(SerfEvent event) {
    return othersUnfinished(event)
        .filter(other -> haveSameName(other, event) && CREATION_ORDER.compare(other, event) < 0)
        .filter(other -> !other.getSpec().memberSelector().matchesAll())
        .filter(other -> EventStatusTransitions.statusOf(other).phase() == MessagePhase.SENDING);
  }

  /** Triggers the events that waited for this event, which no longer has to be sent. */
  void onSent(SerfEvent event) {
    triggerFirst(othersWaiting(event).filter(not(this::isStuck)));
    triggerFirst(
        othersWaiting(event).filter(other -> isStuck(other) && haveSameName(other, event)));
  }

  /** Triggers the events that the new status of this event unblocks. */
  void onStatus(SerfEvent event) {
    if (isSent.test(event)) {
      onSent(event);
    } else if (isStuck(event)) {
      triggerFirst(othersWaiting(event).filter(not(this::isStuck)));
    }
  }

  /** Treats an event as stuck after its reconciliation has failed. */
  void onError(SerfEvent event) {
    if (failedEvents.add(event.getMetadata().getUid())) {
      triggerFirst(othersWaiting(event).filter(not(this::isStuck)));
    }
  }

  private void triggerFirst(Stream<SerfEvent> candidates) {
    candidates.min(CREATION_ORDER).map(ResourceID::fromResource).ifPresent(trigger);
  }

  /** Other events of the same namespace and cluster that are still to be sent. */
  private Stream<SerfEvent> othersWaiting(SerfEvent event) {
    return othersUnfinished(event).filter(not(isSent));
  }

  private Stream<SerfEvent> othersUnfinished(SerfEvent event) {
    var cluster = event.getSpec().clusterRef().from(event);
    var now = clock.instant();
    return events.apply(event.getMetadata().getNamespace()).stream()
        .filter(other -> !isFinal(EventStatusTransitions.statusOf(other)))
        .filter(other -> other.getSpec().clusterRef().from(other).equals(cluster))
        .filter(
            other -> !Objects.equals(other.getMetadata().getUid(), event.getMetadata().getUid()))
        .filter(other -> now.isBefore(MessageSender.deadlineOf(other)));
  }

  private boolean isStuck(SerfEvent event) {
    return failedEvents.contains(event.getMetadata().getUid())
        || isStuck(EventStatusTransitions.statusOf(event));
  }

  private static boolean isStuck(SerfEventStatus status) {
    return status
        .condition(Conditions.READY)
        .filter(ready -> STUCK.contains(ready.reason()))
        .isPresent();
  }

  private static boolean isFinal(SerfEventStatus status) {
    return status.phase() != null && status.phase().isFinal();
  }

  private static boolean haveSameName(SerfEvent one, SerfEvent other) {
    return one.getSpec().name().equals(other.getSpec().name());
  }

  /** Triggers the events that waited for an event that was deleted or has finished. */
  void forget(SerfEvent event) {
    failedEvents.remove(event.getMetadata().getUid());
    onSent(event);
  }
}
