package io.kserf.daemon.rpc;

import io.kserf.daemon.agent.Agent;
import io.kserf.rpc.protocol.RpcRequest;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.concurrent.CompletableFuture;

/**
 * Sends an event with an ID only once, so that a client can repeat its request after a crash or a
 * lost response. Thread-safe.
 */
final class RecentEvents {
  private static final int CAPACITY = 512;
  private static final int MAX_ID_LENGTH = 64;

  private final SequencedMap<String, CompletableFuture<Long>> lamportTimes = new LinkedHashMap<>();

  /** Returns the event's Lamport time. */
  CompletableFuture<Long> send(RpcRequest.Event event, Agent agent) {
    if (event.id().isEmpty()) {
      return agent.userEvent(event.name(), event.payload(), event.coalesce());
    }
    if (event.id().length() > MAX_ID_LENGTH) {
      return CompletableFuture.failedFuture(
          new IllegalArgumentException(
              "IdempotencyKey is longer than " + MAX_ID_LENGTH + " characters"));
    }
    synchronized (lamportTimes) {
      var time = lamportTimes.get(event.id());
      if (time == null || time.isCompletedExceptionally()) {
        time = agent.userEvent(event.name(), event.payload(), event.coalesce());
        lamportTimes.put(event.id(), time);
      }
      if (lamportTimes.size() > CAPACITY) {
        lamportTimes.pollFirstEntry();
      }
      return time;
    }
  }
}
