package io.kserf.serf.query;

import io.kserf.serf.runtime.SerfContext;
import io.kserf.serf.wire.QueryResponse;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Collects the responses to this member's queries until their deadlines. */
public final class QueryCollectors {
  /** Bounds the memory that responses with forged names can use for one query. */
  static final int MAX_RESPONDERS = 65_536;

  private final SerfContext context;
  private final Map<Long, ResponseCollector> byTime = new HashMap<>();
  private final Set<ResponseCollector> open = new LinkedHashSet<>();

  QueryCollectors(SerfContext context) {
    this.context = context;
  }

  /** Collects the responses to a query until {@code timeout} has passed. */
  void open(long lamportTime, long id, Duration timeout, QueryListener listener) {
    var collector = new ResponseCollector(lamportTime, id, listener);
    byTime.put(lamportTime, collector);
    open.add(collector);
    context.after(timeout, () -> close(collector));
  }

  public void onResponse(QueryResponse response) {
    ResponseCollector collector = byTime.get(response.lamportTime());
    if (collector == null) {
      context.reject(
          () ->
              "serf: reply for non-running query (LTime: %d, ID: %d) From: %s"
                  .formatted(response.lamportTime(), response.id(), response.from()));
    } else if (collector.id != response.id()) {
      context.reject(
          () ->
              "serf: query reply ID mismatch (Local: %d, Response: %d)"
                  .formatted(collector.id, response.id()));
    } else {
      collector.add(response);
    }
  }

  /** Ends all queries early, because this member is stopping. */
  public void closeAll() {
    List.copyOf(open).forEach(this::close);
  }

  private void close(ResponseCollector collector) {
    if (open.remove(collector)) {
      byTime.remove(collector.lamportTime, collector);
      context.guard("a query response", collector.listener::onDone);
    }
  }

  /**
   * Collects the responses to one query. Only the first ack and the first response of each member
   * count.
   */
  private final class ResponseCollector {
    private final long lamportTime;
    private final long id;
    private final QueryListener listener;
    private final Set<String> acknowledged = new HashSet<>();
    private final Set<String> responded = new HashSet<>();

    ResponseCollector(long lamportTime, long id, QueryListener listener) {
      this.lamportTime = lamportTime;
      this.id = id;
      this.listener = listener;
    }

    void add(QueryResponse response) {
      String from = response.from();
      if (response.isAck() && recordSender(acknowledged, from, "serf.query_duplicate_acks")) {
        context.count("serf.query_acks");
        context.guard("a query response", () -> listener.onAck(from));
      } else if (!response.isAck()
          && recordSender(responded, from, "serf.query_duplicate_responses")) {
        context.count("serf.query_responses");
        byte[] payload = response.payload() == null ? new byte[0] : response.payload();
        context.guard("a query response", () -> listener.onResponse(from, payload));
      }
    }

    private boolean recordSender(Set<String> seen, String from, String duplicates) {
      if (seen.size() < MAX_RESPONDERS && seen.add(from)) {
        return true;
      }
      context.count(duplicates);
      return false;
    }
  }
}
