package io.kserf.daemon.handler;

import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Deduplicates deliveries to one receiver. A SerfEvent reaches an agent twice, in either order: by
 * gossip, and from the operator, which resends it until it has read the outcome. Only the first
 * copy is delivered. The log keeps the outcomes of all unfinished events, which the receiver's
 * queue bounds, and of at least the last {@value #CAPACITY} finished events. Thread-safe.
 */
final class DeliveryLog {
  /** Serf accepts a gossiped copy that is late by up to this many events. */
  static final int CAPACITY = 512;

  /** The entries by event ID, in delivery order. */
  private final SequencedMap<String, Entry> entries = new LinkedHashMap<>();

  /**
   * Events with and without a target use different Lamport clocks, so two events can have the same
   * id. An entry therefore stands for at most one gossiped copy and one SerfEvent.
   *
   * @param uid of the SerfEvent or SerfQuery; empty until the operator's copy has arrived
   */
  private record Entry(
      CompletableFuture<HandlerOutcome> outcome, boolean wasGossiped, String uid) {}

  /**
   * Returns the outcome of a gossiped event. Calls {@code deliver} unless the operator's copy came
   * first.
   */
  synchronized CompletableFuture<HandlerOutcome> onGossip(
      String id, Supplier<CompletableFuture<HandlerOutcome>> deliver) {
    Entry known = entries.get(id);
    return put(
        id,
        known == null || known.wasGossiped
            ? new Entry(deliver.get(), true, "")
            : new Entry(known.outcome, true, known.uid));
  }

  /**
   * Returns the outcome of the operator's message. Calls {@code deliver} if this is its first copy.
   */
  synchronized CompletableFuture<HandlerOutcome> onOperator(
      String id, String uid, Supplier<CompletableFuture<HandlerOutcome>> deliver) {
    Entry known = entries.get(id);
    return put(
        id,
        known != null && (known.uid.isEmpty() || known.uid.equals(uid))
            ? new Entry(known.outcome, known.wasGossiped, uid)
            : new Entry(deliver.get(), false, uid));
  }

  private CompletableFuture<HandlerOutcome> put(String id, Entry entry) {
    Entry known = entries.put(id, entry);
    if (known == null || !known.outcome.equals(entry.outcome)) {
      entries.putLast(id, entry);
      forgetOldestFinished();
    }
    return entry.outcome;
  }

  /**
   * Removes at most one entry, because many events may finish before the operator reads their
   * outcomes.
   */
  private void forgetOldestFinished() {
    var finished =
        entries.entrySet().stream().filter(entry -> entry.getValue().outcome.isDone()).toList();
    if (finished.size() > CAPACITY) {
      entries.remove(finished.getFirst().getKey());
    }
  }
}
