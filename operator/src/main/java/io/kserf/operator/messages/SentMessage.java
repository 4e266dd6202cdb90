package io.kserf.operator.messages;

import io.kserf.operator.agents.AgentSession;
import io.kserf.operator.agents.QueryProgress;
import io.kserf.operator.agents.RunningQuery;
import io.kserf.operator.handler.Delivery;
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
  /** The responses so far. */
  record Progress(
      Instant sendTime,
      Optional<AgentSession.Receipt> receipt,
      Optional<QueryProgress> members,
      Delivery.Progress handlers) {
    boolean areMembersIn(QueryProgress.State state) {
      return members.filter(progress -> progress.state() == state).isPresent();
    }
  }

  Progress progress(Instant now) {
    return new Progress(
        sendTime, receipt, query.map(RunningQuery::progress), delivery.progress(now));
  }

  void close() {
    query.ifPresent(RunningQuery::close);
    delivery.close();
  }
}
