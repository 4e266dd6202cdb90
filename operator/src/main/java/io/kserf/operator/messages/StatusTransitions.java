package io.kserf.operator.messages;

import io.kserf.api.v1alpha1.common.Condition;
import io.kserf.api.v1alpha1.common.HasConditions;
import io.kserf.api.v1alpha1.messages.HandlerResults;
import io.kserf.operator.common.resources.Conditions;
import io.kserf.operator.common.resources.Problem;
import io.kserf.operator.common.util.Durations;
import io.kserf.operator.handler.Delivery;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The transitions that the statuses of SerfEvent and SerfQuery share. Pure.
 *
 * @param <S> the status
 */
abstract sealed class StatusTransitions<S extends HasConditions>
    permits EventStatusTransitions, QueryStatusTransitions {
  /** The condition that is true when all pods and scripts have accepted the message. */
  static final String DELIVERED = "Delivered";

  /** The reason if no pod or script gets the message. */
  static final String NO_HANDLER = "NoHandler";

  static final String HANDLER_FAILED = "HandlerFailed";

  final S previous;
  final int attempts;
  final @Nullable Long generation;
  private final Instant now;

  StatusTransitions(S previous, int attempts, @Nullable Long generation, Instant now) {
    this.previous = previous;
    this.attempts = attempts;
    this.generation = generation;
    this.now = now;
  }

  /** Whether the status is final. */
  abstract boolean isOver();

  /** The status of a message that cannot be handed to an agent yet. */
  abstract S waiting(Problem problem);

  /** Why the message is not sent again; empty if it has attempts left. */
  Optional<Problem> outOfAttempts() {
    return Optional.empty();
  }

  /** The status of a message that may or may not have been sent, and will be sent again. */
  abstract S unknownOutcome(String why);

  /** The status of a message that the operator has given up on. */
  abstract S failed(Problem problem);

  /** The status of a restored message. */
  abstract S skipped();

  /** The status of a sent message, with the responses so far. */
  abstract S progress(SentMessage.Progress progress);

  /** The reason for waiting that the status last reported. */
  final Optional<String> lastProblem() {
    return previous.condition(Conditions.READY).map(Condition::message);
  }

  /** When the object may be deleted; empty if it is unfinished or has no time to live. */
  final Optional<Instant> expiry(@Nullable String timeToLive) {
    if (!isOver() || timeToLive == null) {
      return Optional.empty();
    }
    return previous
        .condition(Conditions.RECONCILING)
        .map(reconciling -> reconciling.lastTransitionTime().plus(Durations.parse(timeToLive)));
  }

  final Conditions conditions() {
    return new Conditions(previous.conditions(), generation, now);
  }

  /** The conditions of a message that has a problem before its handlers could report. */
  final List<Condition> notSent(Problem problem) {
    return conditions().setNotReady(problem).setFalse(DELIVERED, problem.reason(), "").list();
  }

  /** A restored message is ready, so that it does not block the tool that has restored it. */
  final List<Condition> notSentAgain() {
    var message =
        "this object was restored, and the original may have been sent: to send it again, create it with another name or without the annotation "
            + MessageAnnotations.ORIGINAL;
    return conditions().setReady("Restored", message).setUnknown(DELIVERED, "Restored", "").list();
  }

  /** The reason and message of the condition {@value #DELIVERED}. */
  record Verdict(String reason, String message) {
    static Verdict of(Delivery.Progress handlers) {
      var results = handlers.results().orElse(null);
      if (results == null) {
        return new Verdict(
            NO_HANDLER,
            "no SerfHandler is registered for this name, and no script has confirmed the message");
      }
      if (results.expected() == 0) {
        return new Verdict(NO_HANDLER, "the SerfHandlers for this name select no ready pod");
      }
      var message =
          "%d of %d pods and scripts have accepted it"
                  .formatted(results.accepted(), results.expected())
              + (results.notReady() == 0
                  ? ""
                  : ", and %d more pods were not ready".formatted(results.notReady()))
              + results.failures().stream().findFirst().map(Verdict::describe).orElse("");
      if (results.accepted() == results.expected()) {
        return new Verdict(DELIVERED, message);
      }
      return new Verdict(handlers.isOver() ? HANDLER_FAILED : "Delivering", message);
    }

    private static String describe(HandlerResults.Failure failure) {
      return "; %s: %s"
          .formatted(
              failure.pod() == null ? "node " + failure.node() : "pod " + failure.pod(),
              failure.message());
    }

    List<Condition> addTo(Conditions conditions) {
      return conditions.set(DELIVERED, reason.equals(DELIVERED), reason, message).list();
    }
  }
}
