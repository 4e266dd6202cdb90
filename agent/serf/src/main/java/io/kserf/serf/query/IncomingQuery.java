package io.kserf.serf.query;

import io.kserf.serf.ClusterEvent;
import io.kserf.serf.SerfException;
import io.kserf.serf.runtime.SerfContext;
import io.kserf.serf.wire.QueryMessage;
import io.kserf.serf.wire.QueryResponse;
import io.kserf.serf.wire.SerfMessage;
import io.kserf.swim.SwimException;
import org.jspecify.annotations.Nullable;

/** A query that targets this member. It can be answered once, before its deadline. */
public final class IncomingQuery implements ClusterEvent.Responder {
  private final QueryMessage query;
  private final SerfContext context;
  private final QueryResponder queryResponder;
  private final long deadlineNanos;
  private boolean answered;

  IncomingQuery(QueryMessage query, SerfContext context, QueryResponder queryResponder) {
    this.query = query;
    this.context = context;
    this.queryResponder = queryResponder;
    long now = context.nowNanos();
    // A forged timeout must not overflow the deadline.
    this.deadlineNanos =
        now + Math.clamp(query.timeoutNanos(), 0, Long.MAX_VALUE - Math.max(now, 0));
  }

  public String name() {
    return query.name();
  }

  public long lamportTime() {
    return query.lamportTime();
  }

  /** Returns the payload, or an empty array if the payload is nil. */
  public byte[] payload() {
    return query.payload() == null ? new byte[0] : query.payload();
  }

  /** Returns the event for the application: the query, or the user event that the query carries. */
  public ClusterEvent toEvent() {
    if (query.isEvent()) {
      return new ClusterEvent.User(query.lamportTime(), query.name(), payload().clone(), false);
    }
    return new ClusterEvent.Query(
        query.lamportTime(), query.name(), payload().clone(), deadlineNanos, this);
  }

  void acknowledge() {
    try {
      queryResponder.send(
          query,
          new QueryResponse(
              query.lamportTime(), query.id(), context.self(), QueryResponse.ACK, null));
    } catch (SwimException | SerfException e) {
      context.reject(() -> "serf: failed to send ack for query " + name() + ": " + e.getMessage());
    }
  }

  @Override
  public void respond(byte[] payload) {
    if (!fits(payload)) {
      throw new SerfException(
          "response exceeds limit of " + context.settings().queryResponseSizeLimit() + " bytes");
    }
    if (answered) {
      throw new SerfException("response already sent");
    }
    if (context.nowNanos() > deadlineNanos) {
      throw new SerfException("response is past the deadline");
    }
    answered = true;
    try {
      queryResponder.send(query, responseWith(payload));
    } catch (SwimException e) {
      throw new SerfException("response not sent: " + e.getMessage(), e);
    }
  }

  /** Responds to one of Serf's own queries. A failure is only logged. */
  public void respondOrLog(SerfMessage response) {
    respondOrLog(response.encode());
  }

  /** Like {@link #respond}, but logs a failure. */
  public void respondOrLog(byte[] payload) {
    try {
      respond(payload);
    } catch (SerfException e) {
      context.reject(() -> "serf: Failed to respond to " + name() + " query: " + e.getMessage());
    }
  }

  /** Returns whether a response with this payload is within the size limit. */
  public boolean fits(byte[] payload) {
    return responseWith(payload).encode().length <= context.settings().queryResponseSizeLimit();
  }

  private QueryResponse responseWith(byte @Nullable [] payload) {
    return new QueryResponse(query.lamportTime(), query.id(), context.self(), 0, payload);
  }
}
