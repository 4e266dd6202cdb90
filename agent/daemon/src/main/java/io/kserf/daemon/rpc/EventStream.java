package io.kserf.daemon.rpc;

import io.kserf.rpc.protocol.RpcEncoder;
import io.kserf.serf.ClusterEvent;
import io.kserf.serf.event.HandlerFilter;
import io.kserf.swim.Log;
import io.kserf.swim.Log.Level;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/** Sends the events that match a {@code stream} request to the client. */
final class EventStream implements Consumer<ClusterEvent> {
  private final long seq;
  private final List<HandlerFilter> filters;
  private final WriteQueue.StreamQueue stream;
  private final PendingQueries pendingQueries;
  private final String client;
  private final Log log;
  private final AtomicLong dropped = new AtomicLong();

  EventStream(
      long seq,
      List<HandlerFilter> filters,
      WriteQueue.StreamQueue stream,
      PendingQueries pendingQueries,
      String client,
      Log log) {
    this.seq = seq;
    this.filters = filters;
    this.stream = stream;
    this.pendingQueries = pendingQueries;
    this.client = client;
    this.log = log;
  }

  /** Never blocks. */
  @Override
  public void accept(ClusterEvent event) {
    if (filters.stream().noneMatch(filter -> filter.matches(event))) {
      return;
    }
    if (stream.offer(RpcEncoder.response(seq, "", RpcEvents.of(event, pendingQueries::add)))) {
      long lost = dropped.getAndSet(0);
      if (lost > 0) {
        log.log(
            Level.WARN,
            () -> "agent.ipc: %s is reading again; %d events were dropped".formatted(client, lost));
      }
    } else if (!stream.isClosed() && dropped.getAndIncrement() == 0) {
      log.log(
          Level.WARN,
          () -> "agent.ipc: Dropping events to %s: it does not read them".formatted(client));
    }
  }
}
