package io.kserf.operator.messages;

import io.kserf.api.v1alpha1.messages.MessagePhase;
import io.kserf.api.v1alpha1.messages.SerfEvent;
import io.kserf.api.v1alpha1.messages.SerfEventStatus;
import io.kserf.api.v1alpha1.messages.SerfEventStatusBuilder;
import io.kserf.healing.permission.Verdict;
import io.kserf.operator.agents.QueryProgress;
import io.kserf.operator.common.resources.Problem;
import java.time.Instant;
import java.util.Objects;

/** The transitions of a SerfEvent's status. Pure. */
final class EventStatusTransitions extends StatusTransitions<SerfEventStatus> {

  EventStatusTransitions(SerfEvent event, int attempts, Instant now) {
    super(statusOf(event), attempts, event.getMetadata().getGeneration(), now);
  }

  static SerfEventStatus statusOf(SerfEvent event) {
    return Objects.requireNonNullElse(event.getStatus(), SerfEventStatus.empty());
  }

  @Override
  boolean isOver() {
    return previous.phase() != null && previous.phase().isFinal();
  }

  @Override
  SerfEventStatus waiting(Problem problem) {
    // The next operator continues a delivery, and must not gossip the event again.
    return next(previous.phase() == MessagePhase.DELIVERING
            ? MessagePhase.DELIVERING
            : MessagePhase.PENDING)
        .conditions(notSent(problem))
        .build();
  }

  @Override
  SerfEventStatus unknownOutcome(String why) {
    return waiting(
        Problem.temporary(
            "ResponseLost",
            "an agent received the event but did not respond, so the event will be sent again: "
                + why));
  }

  @Override
  SerfEventStatus failed(Problem problem) {
    return next(MessagePhase.FAILED).conditions(notSent(problem)).build();
  }

  @Override
  SerfEventStatus skipped() {
    return next(MessagePhase.SKIPPED).conditions(notSentAgain()).build();
  }

  @Override
  SerfEventStatus progress(SentMessage.Progress progress) {
    var verdict = Verdict.of(progress.handlers());
    var phase = phaseOf(progress, verdict);
    var status =
        next(phase)
            .sendTime(progress.sendTime())
            .handlers(progress.handlers().results().orElse(null));
    progress
        .receipt()
        .ifPresent(receipt -> status.sentBy(receipt.sentBy()).lamportTime(receipt.lamportTime()));
    if (progress.members().orElse(null) instanceof QueryProgress members) {
      status
          .expected(members.expected().size())
          .acknowledged(members.acked().size())
          .unacknowledged(
              members.unacknowledged().stream().limit(SerfEventStatus.MAX_NAMES).toList());
    }
    var conditions = conditions();
    switch (phase) {
      case PENDING, SENDING ->
          conditions.setNotReady(Problem.temporary("Sending", gossipSummary(status.build())));
      case DELIVERING ->
          conditions.setNotReady(Problem.temporary(verdict.reason(), verdict.message()));
      case FAILED, SKIPPED ->
          conditions.setNotReady(Problem.permanent(verdict.reason(), verdict.message()));
      case DELIVERED ->
          conditions.setReady(
              status.unacknowledged().isEmpty() ? verdict.reason() : gossipReason(status.build()),
              verdict.message());
      case BROADCAST ->
          conditions.setReady(gossipReason(status.build()), gossipSummary(status.build()));
    }
    return status.conditions(verdict.addTo(conditions)).build();
  }

  private static MessagePhase phaseOf(SentMessage.Progress progress, Verdict verdict) {
    if (progress.areMembersIn(QueryProgress.State.RUNNING)) {
      return MessagePhase.SENDING;
    }
    if (!progress.handlers().isOver()) {
      return MessagePhase.DELIVERING;
    }
    return switch (verdict.reason()) {
      case DELIVERED -> MessagePhase.DELIVERED;
      case NO_HANDLER ->
          progress.receipt().isPresent() ? MessagePhase.BROADCAST : MessagePhase.FAILED;
      default -> MessagePhase.FAILED;
    };
  }

  private static String gossipReason(SerfEventStatus status) {
    if (status.expected() == null) {
      return "Sent";
    }
    return status.unacknowledged().isEmpty() ? "Acknowledged" : "NotAcknowledgedByAll";
  }

  private static String gossipSummary(SerfEventStatus status) {
    return status.expected() == null
        ? "sent from " + status.sentBy()
        : "%d of %d members have acknowledged the event, which was sent from %s"
            .formatted(status.acknowledged(), status.expected(), status.sentBy());
  }

  private SerfEventStatusBuilder next(MessagePhase phase) {
    return SerfEventStatusBuilder.builder(previous)
        .observedGeneration(generation)
        .phase(phase)
        .attempts(attempts);
  }
}
