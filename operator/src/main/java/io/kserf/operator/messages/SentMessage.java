package io.kserf.operator.messages;

import io.kserf.operator.agents.AgentSession;
import io.kserf.operator.agents.QueryProgress;
import io.kserf.operator.agents.RunningQuery;
import io.kserf.operator.handler.Delivery;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * A SerfEvent or SerfQuery that was sent.
 *
 * @param receipt the receipt of the agent that gossips the message; empty if it is not gossiped
 * @param query collects the responses of members; empty if they send none
 * @param delivery the delivery to pods and scripts
 */
record SentMessage(
    Instant sendTime,
    Optional<AgentSession.Receipt> receipt,
    Optional<RunningQuery> query,
    Delivery delivery) {
  /** Most messages finish within this time, and so need no status before their outcome. */
  private static final Duration USUAL_TIME = Duration.ofSeconds(2);

  /** Gossip has reached the agents after this time, even if the operator has not. */
  private static final Duration SPREAD_TIME = Duration.ofSeconds(3);

  /** The responses so far. */
  record Progress(
      Instant sendTime,
      Optional<AgentSession.Receipt> receipt,
      Optional<QueryProgress> members,
      Delivery.Progress handlers) {
    /**
     * Whether the message has finished, has taken long, or waits only for receivers that are
     * unreachable.
     */
    boolean isWorthWriting(Instant now) {
      boolean areHandlersSettled =
          handlers.isOver()
              || handlers
                  .results()
                  .map(
                      results ->
                          results.accepted() + results.failures().size() >= results.expected())
                  .orElse(true);
      return (areHandlersSettled && !areMembersIn(QueryProgress.State.RUNNING))
          || !now.isBefore(sendTime.plus(USUAL_TIME));
    }

    boolean areMembersIn(QueryProgress.State state) {
      return members.filter(progress -> progress.state() == state).isPresent();
    }
  }

  Progress progress(Instant now) {
    return new Progress(
        sendTime, receipt, query.map(RunningQuery::progress), delivery.progress(now));
  }

  boolean isRecent(Instant now) {
    return now.isBefore(sendTime.plus(SPREAD_TIME));
  }

  /**
   * Gossip keeps no order, so a gossiped message must first be in the queues of the agents that
   * handle it.
   */
  boolean canBeOvertaken(Instant now) {
    return receipt.isPresent() && isRecent(now) && !delivery.hasReachedAgents();
  }

  void close() {
    query.ifPresent(RunningQuery::close);
    delivery.close();
  }
}
