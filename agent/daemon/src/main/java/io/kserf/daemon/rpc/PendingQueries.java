package io.kserf.daemon.rpc;

import io.kserf.serf.ClusterEvent;
import io.kserf.serf.SerfException;
import java.util.LinkedHashMap;
import java.util.SequencedMap;

/**
 * The queries that a connection's streams have delivered and that its client may still respond to.
 * The queries are numbered from 1, in the order of delivery. Thread-safe.
 */
final class PendingQueries {
  /** Beyond this limit, the oldest queries are dropped. */
  static final int CAPACITY = 1024;

  private final SequencedMap<Long, ClusterEvent.Query> pending = new LinkedHashMap<>();
  private long lastId;

  /** Returns the ID that the client uses to respond to the query. */
  synchronized long add(ClusterEvent.Query query) {
    pending.values().removeIf(PendingQueries::isOver);
    pending.put(++lastId, query);
    if (pending.size() > CAPACITY) {
      pending.pollFirstEntry();
    }
    return lastId;
  }

  /**
   * @throws SerfException with Serf's text if the query is unknown or no longer accepts a response
   */
  void respond(long id, byte[] payload) {
    ClusterEvent.Query query;
    synchronized (this) {
      query = pending.get(id);
    }
    if (query == null || isOver(query)) {
      throw new SerfException("No pending queries matching ID");
    }
    try {
      query.responder().respond(payload);
    } catch (SerfException e) {
      throw new SerfException("failed to respond to key query: " + e.getMessage(), e);
    }
  }

  private static boolean isOver(ClusterEvent.Query query) {
    return !query.isOpen(System.nanoTime());
  }
}
