package io.kserf.operator.messages;

import io.kserf.api.v1alpha1.messages.HandlerResults;
import io.kserf.api.v1alpha1.messages.MessagePhase;
import io.kserf.api.v1alpha1.messages.SerfQuery;
import io.kserf.api.v1alpha1.messages.SerfQueryStatus;
import io.kserf.api.v1alpha1.messages.SerfQueryStatus.Response;
import io.kserf.api.v1alpha1.messages.SerfQueryStatusBuilder;
import io.kserf.healing.permission.Verdict;
import io.kserf.operator.agents.AgentSession;
import io.kserf.operator.agents.QueryProgress;
import io.kserf.operator.common.resources.Problem;
import io.kserf.operator.common.util.Listing;
import io.kserf.operator.handler.Delivery;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The transitions of a SerfQuery's status. Pure. */
final class QueryStatusTransitions extends StatusTransitions<SerfQueryStatus> {
  /** The maximum number of times that a query is sent if its agent is lost each time. */
  private static final int MAX_ATTEMPTS = 5;

  private static final int MAX_NAMES_LISTED = 20;

  /** The maximum total size of the responses in a status. */
  private static final int MAX_RESPONSE_BYTES = 32 << 10;

  QueryStatusTransitions(SerfQuery query, int attempts, Instant now) {
    super(statusOf(query), attempts, query.getMetadata().getGeneration(), now);
  }

  private static SerfQueryStatus statusOf(SerfQuery query) {
    return Objects.requireNonNullElse(query.getStatus(), SerfQueryStatus.empty());
  }

  @Override
  boolean isOver() {
    return previous.phase() != null && previous.phase().isFinal();
  }

  @Override
  Optional<Problem> outOfAttempts() {
    return attempts < MAX_ATTEMPTS
        ? Optional.empty()
        : Optional.of(
            Problem.permanent(
                "ResponsesLost",
                "the query was sent %d times and its answers were lost each time: check the conditions of the SerfCluster, and create a copy to try again"
                    .formatted(attempts)));
  }

  @Override
  SerfQueryStatus waiting(Problem problem) {
    return next(MessagePhase.PENDING).conditions(notSent(problem)).build();
  }

  @Override
  SerfQueryStatus unknownOutcome(String why) {
    return waiting(
        Problem.temporary(
            "ResponsesLost",
            "the agent was lost before the query finished, so the query will be sent again: "
                + why));
  }

  @Override
  SerfQueryStatus failed(Problem problem) {
    return next(MessagePhase.FAILED).conditions(notSent(problem)).build();
  }

  @Override
  SerfQueryStatus skipped() {
    return next(MessagePhase.SKIPPED).conditions(notSentAgain()).build();
  }

  @Override
  SerfQueryStatus progress(SentMessage.Progress progress) {
    boolean isOver =
        progress.handlers().isOver() && !progress.areMembersIn(QueryProgress.State.RUNNING);
    var verdict = Verdict.of(progress.handlers());
    var status =
        next(MessagePhase.DELIVERING)
            .sendTime(progress.sendTime().truncatedTo(ChronoUnit.SECONDS))
            .sentBy(progress.receipt().map(AgentSession.Receipt::sentBy).orElse(null))
            .handlers(progress.handlers().results().orElse(null));
    if (progress.members().orElse(null) instanceof QueryProgress members) {
      status
          .expected(members.expected().size())
          .acknowledged(members.acked().size())
          .responded(members.answered().size());
    }
    boolean isTruncated = addResponses(status, progress);
    var message =
        Stream.of(
                progress.members().map(QueryStatusTransitions::summary),
                progress.handlers().results().map(_ -> verdict.message()),
                Optional.of("some responses were truncated or omitted").filter(_ -> isTruncated))
            .flatMap(Optional::stream)
            .collect(Collectors.joining("; "));
    var conditions = conditions();
    var delivered =
        verdict.reason().equals(NO_HANDLER) ? verdictOfScripts(progress, verdict) : verdict;
    if (!isOver) {
      conditions.setNotReady(Problem.temporary("Delivering", message));
    } else if (verdict.reason().equals(HANDLER_FAILED)
        || (verdict.reason().equals(NO_HANDLER) && progress.members().isEmpty())) {
      status.phase(MessagePhase.FAILED);
      conditions.setNotReady(Problem.permanent(verdict.reason(), message));
    } else {
      status.phase(
          delivered.reason().equals(DELIVERED) ? MessagePhase.DELIVERED : MessagePhase.BROADCAST);
      conditions.setReady(reason(progress, verdict), message);
    }
    return status
        .truncated(isTruncated ? true : null)
        .conditions(delivered.addTo(conditions))
        .build();
  }

  /**
   * If no pod gets the query, it counts as delivered once a member has answered it with a script.
   */
  private static Verdict verdictOfScripts(SentMessage.Progress progress, Verdict unanswered) {
    return progress
        .members()
        .filter(members -> !members.answered().isEmpty())
        .map(members -> new Verdict(DELIVERED, summary(members)))
        .orElse(unanswered);
  }

  /** Adds as many responses as fit, and returns whether any was cut or left out. */
  private static boolean addResponses(
      SerfQueryStatusBuilder status, SentMessage.Progress progress) {
    var answers = new ArrayList<>(progress.handlers().answers());
    boolean isTruncated =
        answers.size() < progress.handlers().results().map(HandlerResults::accepted).orElse(0)
            || progress.members().filter(QueryProgress::truncated).isPresent();
    progress
        .members()
        .map(QueryProgress::answers)
        .orElseGet(TreeMap::new)
        .forEach((from, body) -> answers.add(new Delivery.Answer(from, "", body, false)));
    var responses = new ArrayList<Response>();
    int bytes = 0;
    for (var answer : answers) {
      boolean fits =
          responses.size() < SerfQueryStatus.MAX_RESPONSES
              && bytes + answer.body().length <= MAX_RESPONSE_BYTES;
      if (fits) {
        responses.add(response(answer));
        bytes += answer.body().length;
      }
      isTruncated |= !fits || answer.isCut();
    }
    status.responses(responses);
    return isTruncated;
  }

  private static Response response(Delivery.Answer answer) {
    var pod = answer.pod().isEmpty() ? null : answer.pod();
    Boolean isCut = answer.isCut() ? true : null;
    try {
      var text =
          StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(answer.body())).toString();
      return new Response(answer.node(), pod, text, null, isCut);
    } catch (CharacterCodingException e) {
      return new Response(
          answer.node(), pod, null, Base64.getEncoder().encodeToString(answer.body()), isCut);
    }
  }

  /** A member without a handler for the query never responds. */
  private static String reason(SentMessage.Progress progress, Verdict verdict) {
    if (progress.members().stream().allMatch(members -> members.unanswered().isEmpty())) {
      return "AllResponded";
    }
    return verdict.reason().equals(DELIVERED) ? "AllPodsResponded" : "TimedOut";
  }

  private static String summary(QueryProgress progress) {
    var unacknowledged = progress.unacknowledged();
    var text =
        "%d of %d members have acknowledged the query, %d have answered"
            .formatted(
                progress.acked().size(), progress.expected().size(), progress.answered().size());
    if (unacknowledged.isEmpty() || progress.state() == QueryProgress.State.RUNNING) {
      return text;
    }
    return text
        + "; no acknowledgement from: "
        + Listing.ofFirst(MAX_NAMES_LISTED, unacknowledged, ", ");
  }

  private SerfQueryStatusBuilder next(MessagePhase phase) {
    return SerfQueryStatusBuilder.builder()
        .observedGeneration(generation)
        .phase(phase)
        .attempts(attempts);
  }
}
