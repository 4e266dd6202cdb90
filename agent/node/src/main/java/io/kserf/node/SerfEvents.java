package io.kserf.node;

import io.kserf.serf.ClusterEvent;
import io.kserf.serf.SerfException;
import io.kserf.swim.Log;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Flow;
import java.util.concurrent.SubmissionPublisher;
import java.util.function.Consumer;

/**
 * Publishes the events of one member. A subscriber gets the events after its subscription. The
 * first subscriber also gets those since the start, such as the member's own join, unless they are
 * more than {@value #MAX_EARLY_EVENTS}.
 *
 * <p>Each subscriber is called on a virtual thread, one event at a time, and may block: the member
 * never waits for it. At most {@value #BACKLOG} events are queued for a subscriber. With one more,
 * its subscription ends at once with {@code onError}, because a gap in the events would be worse.
 * It can subscribe again, and should then read {@link Serf#members()} first. When the member has
 * stopped, the queued events are delivered, and {@code onComplete} follows.
 *
 * <p>To follow which members are in the cluster, {@link Serf#watchMembers()} is simpler, and does
 * not drop slow subscribers.
 */
public final class SerfEvents implements Flow.Publisher<ClusterEvent> {
  /** How many events wait for a slow subscriber. */
  public static final int BACKLOG = 1024;

  /** How many events wait for the first subscriber. */
  public static final int MAX_EARLY_EVENTS = 64;

  /** The most events that are collected before subscribers get them. */
  private static final int MAX_BATCH = 64;

  private final String memberName;
  private final Executor later;
  private final Log log;

  // All guarded by this; nothing blocks while it is held.
  private final List<SubmissionPublisher<ClusterEvent>> subscribers = new ArrayList<>();
  private final List<ClusterEvent> batch = new ArrayList<>();
  private List<ClusterEvent> earlyEvents = new ArrayList<>();
  private boolean keepsEarlyEvents = true;
  private boolean closed;

  /**
   * @param later runs a task after all packets that have just arrived are handled: waking a
   *     subscriber for each event of a burst takes longer than delivering the events
   */
  public SerfEvents(String memberName, Executor later, Log log) {
    this.memberName = memberName;
    this.later = later;
    this.log = log;
  }

  @Override
  public void subscribe(Flow.Subscriber<? super ClusterEvent> subscriber) {
    SubmissionPublisher<ClusterEvent> queue = SubscriberQueues.create(BACKLOG);
    queue.subscribe(subscriber);
    add(queue);
  }

  /**
   * Hands every event to {@code handler}. The future completes when the member has stopped, fails
   * when the handler throws or is too slow, which is logged as well, and ends the subscription when
   * it is cancelled.
   */
  public CompletableFuture<Void> subscribe(Consumer<? super ClusterEvent> handler) {
    SubmissionPublisher<ClusterEvent> queue = SubscriberQueues.create(BACKLOG);
    CompletableFuture<Void> end = queue.consume(handler);
    SubscriberQueues.logFailure(end, queue, "the events of " + memberName, this::isClosed, log);
    add(queue);
    return end;
  }

  private synchronized boolean isClosed() {
    return closed;
  }

  private synchronized void add(SubmissionPublisher<ClusterEvent> queue) {
    deliverBatch();
    earlyEvents.forEach(event -> queue.offer(event, null));
    earlyEvents = List.of();
    keepsEarlyEvents = false;
    if (closed) {
      queue.close();
    } else {
      subscribers.add(queue);
    }
  }

  /** Never blocks. */
  public synchronized void publish(ClusterEvent event) {
    if (keepsEarlyEvents) {
      earlyEvents.add(event);
      if (earlyEvents.size() > MAX_EARLY_EVENTS) {
        earlyEvents = List.of();
        keepsEarlyEvents = false;
      }
    }
    batch.add(event);
    if (batch.size() == 1) {
      later.execute(this::deliverBatch);
    } else if (batch.size() == MAX_BATCH) {
      deliverBatch();
    }
  }

  private synchronized void deliverBatch() {
    subscribers.removeIf(queue -> !queue.hasSubscribers() || !offerBatch(queue));
    batch.clear();
  }

  /** Returns false if the subscriber is too slow: it gets an error instead of a gap. */
  private boolean offerBatch(SubmissionPublisher<ClusterEvent> queue) {
    if (batch.stream().allMatch(event -> queue.offer(event, null) >= 0)) {
      return true;
    }
    String why =
        ("a subscriber to the events of %s was dropped: %d events wait for it already (handle"
                + " events faster, or hand them on to a queue of your own)")
            .formatted(memberName, BACKLOG);
    queue.closeExceptionally(new SerfException(why));
    return false;
  }

  public synchronized void close() {
    deliverBatch();
    closed = true;
    subscribers.forEach(SubmissionPublisher::close);
    subscribers.clear();
  }
}
