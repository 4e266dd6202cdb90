package io.kserf.serf.gossip;

import io.kserf.serf.QueueDepths;
import io.kserf.serf.SerfException;
import io.kserf.serf.runtime.SerfContext;
import io.kserf.serf.wire.SerfMessage;
import io.kserf.swim.gossip.BroadcastQueue;
import io.kserf.swim.runtime.TransmitRound;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntSupplier;

/**
 * The queues of messages that are waiting to be gossiped. Without fair queueing, intents are sent
 * first, then queries, then events. Each kind has its own queue, so that a burst of one kind cannot
 * push out messages of another.
 */
public final class BroadcastQueues {
  private static final Duration CHECK_INTERVAL = Duration.ofSeconds(30);
  private static final int WARN_DEPTH = 128;
  private static final int MAX_DEPTH = 4096;

  private final SerfContext context;
  private final boolean fairQueueing;
  private final Runnable onQueued;
  private final IntSupplier maxMessageBytes;
  private final NamedQueue intents;
  private final NamedQueue queries;
  private final NamedQueue events;
  private int firstQueue;

  /** Whether all queues are empty. It is cached because every outgoing packet checks it. */
  private boolean isIdle = true;

  /** A queue, with its name in Serf's metrics and logs. */
  private record NamedQueue(String name, BroadcastQueue<byte[]> queue) {}

  /**
   * @param retransmits how many times each message is sent
   * @param fairQueueing whether the queues take turns to go first, so that none is starved
   * @param onQueued called after a message is queued
   * @param maxMessageBytes the size of the largest message that fits into a packet
   */
  public BroadcastQueues(
      SerfContext context,
      IntSupplier retransmits,
      boolean fairQueueing,
      Runnable onQueued,
      IntSupplier maxMessageBytes) {
    this.context = context;
    this.fairQueueing = fairQueueing;
    this.onQueued = onQueued;
    this.maxMessageBytes = maxMessageBytes;
    this.intents = new NamedQueue("Intent", queue(retransmits));
    this.queries = new NamedQueue("Query", queue(retransmits));
    this.events = new NamedQueue("Event", queue(retransmits));
  }

  private static BroadcastQueue<byte[]> queue(IntSupplier retransmits) {
    return new BroadcastQueue<>(retransmits, message -> message.length);
  }

  public void start() {
    context.every(CHECK_INTERVAL, () -> queues().forEach(this::reportDepth));
  }

  public void addIntent(byte[] message) {
    add(intents, message, () -> {});
  }

  /**
   * @param finished runs once, asynchronously, after the last transmission of the intent
   */
  public void addIntent(SerfMessage intent, Runnable finished) {
    // The queue calls back during a gossip tick, when the queues must not be changed.
    add(intents, intent.encode(), () -> context.runLater(finished));
  }

  public void addQuery(byte[] message) {
    add(queries, message, () -> {});
  }

  public void addEvent(byte[] message) {
    add(events, message, () -> {});
  }

  /** Returns the depths of all queues, given the depth of the SWIM layer's queue. */
  public QueueDepths depths(int membership) {
    return new QueueDepths(
        membership, intents.queue.size(), events.queue.size(), queries.queue.size());
  }

  public boolean hasBroadcasts() {
    return !isIdle;
  }

  /** Returns the messages that fit into {@code limit} bytes; see {@link BroadcastQueue#take}. */
  public List<byte[]> take(TransmitRound round, int overhead, int limit) {
    if (isIdle) {
      return List.of();
    }
    var taken = new ArrayList<byte[]>();
    int room = limit;
    for (NamedQueue named : queuesInTurn()) {
      for (byte[] message : named.queue().take(round, overhead, room)) {
        context.sample("serf.msgs.sent", message.length);
        room -= message.length + overhead;
        taken.add(message);
      }
    }
    if (fairQueueing && !taken.isEmpty()) {
      firstQueue = (firstQueue + 1) % queues().size();
    }
    isIdle = intents.queue.size() + queries.queue.size() + events.queue.size() == 0;
    return taken;
  }

  /** Returns the queues by priority, except that the queue whose turn it is comes first. */
  private List<NamedQueue> queuesInTurn() {
    if (firstQueue == 0) {
      return queues();
    }
    var ordered = new ArrayList<>(queues());
    ordered.addFirst(ordered.remove(firstQueue));
    return ordered;
  }

  private List<NamedQueue> queues() {
    return List.of(intents, queries, events);
  }

  /**
   * Checks the size of a local message before it takes effect.
   *
   * @throws SerfException if the message does not fit into a packet, so that no other member would
   *     receive it
   */
  public void requireFitsPacket(String what, byte[] message) {
    if (message.length > maxMessageBytes.getAsInt()) {
      throw new SerfException(
          "%s of %d bytes does not fit into a packet, which has room for %d"
              .formatted(what, message.length, maxMessageBytes.getAsInt()));
    }
  }

  private void add(NamedQueue named, byte[] message, Runnable finished) {
    if (message.length > maxMessageBytes.getAsInt()) {
      // A received message that is too large for a packet would stay in the queue forever.
      finished.run();
      return;
    }
    named.queue().add(message, finished);
    isIdle = false;
    onQueued.run();
    if (named.queue().size() > MAX_DEPTH) {
      // Serf prunes only at its next check. Until then, a flood could grow the queue without bound.
      named.queue().prune(MAX_DEPTH);
      context.reject(
          () ->
              "serf: %s queue depth exceeds limit (%d), dropping messages!"
                  .formatted(named.name(), MAX_DEPTH));
    }
  }

  private void reportDepth(NamedQueue named) {
    int depth = named.queue().size();
    context.sample("serf.queue." + named.name(), depth);
    if (depth >= WARN_DEPTH) {
      context.warn(() -> "serf: %s queue depth: %d".formatted(named.name(), depth));
    }
  }
}
