package io.kserf.operator.messages;

import io.kserf.api.v1alpha1.Condition;
import io.kserf.api.v1alpha1.SerfQuery;
import io.kserf.api.v1alpha1.SerfQueryStatus;
import io.kserf.api.v1alpha1.SerfQueryStatus.Phase;
import io.kserf.api.v1alpha1.SerfQueryStatus.Response;
import io.kserf.operator.Conditions;
import io.kserf.operator.Durations;
import io.kserf.operator.Listing;
import io.kserf.operator.Problem;
import io.kserf.operator.agentclient.QueryProgress;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The transitions of a SerfQuery's status. Pure. */
final class QueryStatusTransitions implements StatusTransitions<SerfQueryStatus> {
  /** How often a query is sent if each agent goes away before the end. */
  static final int MAX_ATTEMPTS = 5;

  private static final int MAX_NAMES_LISTED = 20;

  private final SerfQueryStatus previous;
  private final @Nullable Long generation;
  private final Instant now;

  private QueryStatusTransitions(SerfQueryStatus before, @Nullable Long generation, Instant now) {
    this.previous = before;
    this.generation = generation;
    this.now = now;
  }

  static QueryStatusTransitions of(SerfQuery query, Instant now) {
    return new QueryStatusTransitions(
        Objects.requireNonNullElse(query.getStatus(), SerfQueryStatus.empty()),
        query.getMetadata().getGeneration(),
        now);
  }

  /** All answers have arrived, or no more will. */
  boolean isOver() {
    return previous.phase() != null && previous.phase().isFinal();
  }

  /** It was sent {@link #MAX_ATTEMPTS} times. */
  boolean isOutOfAttempts() {
    return attempts() >= MAX_ATTEMPTS;
  }

  @Override
  public SerfQueryStatus waiting(Problem problem) {
    return notAnswered(Phase.PENDING, attempts(), problem);
  }

  @Override
  public SerfQueryStatus sending() {
    return notAnswered(
        Phase.ASKING,
        attempts() + 1,
        Problem.temporary("Sending", "the query is being handed to an agent"));
  }

  @Override
  public SerfQueryStatus unknownOutcome(String why) {
    return notAnswered(
        Phase.PENDING,
        attempts(),
        Problem.temporary(
            "ResponsesLost",
            "an agent was handed the query and went away before its end, so it is asked again: "
                + why));
  }

  @Override
  public SerfQueryStatus refused(String why) {
    return failed("Refused", "the agent refused the query: " + why);
  }

  @Override
  public SerfQueryStatus invalid(String why) {
    return failed("Malformed", why + ": create another SerfQuery");
  }

  SerfQueryStatus givenUp() {
    return failed(
        "ResponsesLost",
        "the query was handed to agents %d times and each time its answers were lost: look at the conditions of the SerfCluster, and create a copy to ask again"
            .formatted(attempts()));
  }

  @Override
  public SerfQueryStatus progress(QueryProgress progress) {
    boolean isOver = progress.state() == QueryProgress.State.OVER;
    var conditions =
        isOver
            ? conditions().setReady(reason(progress), summary(progress))
            : conditions().setNotReady(Problem.temporary("Asking", summary(progress)));
    return new SerfQueryStatus(
        generation,
        isOver ? Phase.DONE : Phase.ASKING,
        attempts(),
        progress.sentBy(),
        progress.sentAt().truncatedTo(ChronoUnit.SECONDS),
        progress.expected().size(),
        progress.acked().size(),
        progress.answered().size(),
        progress.answers().entrySet().stream()
            .map(answer -> response(answer.getKey(), answer.getValue()))
            .toList(),
        progress.truncated() ? true : null,
        conditions.list());
  }

  private static String reason(QueryProgress progress) {
    return progress.unanswered().isEmpty() ? "AllResponded" : "TimedOut";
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

  private static Response response(String from, byte[] answer) {
    try {
      var text = StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(answer)).toString();
      return new Response(from, text, null);
    } catch (CharacterCodingException e) {
      return new Response(from, null, Base64.getEncoder().encodeToString(answer));
    }
  }

  /** When the query may be deleted; empty if it is not over, or is to be kept. */
  Optional<Instant> expiry(@Nullable String timeToLive) {
    if (!isOver() || timeToLive == null) {
      return Optional.empty();
    }
    return previous
        .condition(Conditions.RECONCILING)
        .map(Condition::lastTransitionTime)
        .map(since -> since.plus(Durations.parse(timeToLive)));
  }

  private SerfQueryStatus failed(String reason, String message) {
    return notAnswered(Phase.FAILED, attempts(), Problem.permanent(reason, message));
  }

  private SerfQueryStatus notAnswered(Phase phase, int attempts, Problem why) {
    return new SerfQueryStatus(
        generation,
        phase,
        attempts,
        null,
        null,
        null,
        null,
        null,
        List.of(),
        null,
        conditions().setNotReady(why).list());
  }

  private Conditions conditions() {
    return new Conditions(previous.conditions(), generation, now);
  }

  private int attempts() {
    return Objects.requireNonNullElse(previous.attempts(), 0);
  }
}
