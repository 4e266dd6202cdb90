package io.kserf.node;

import io.kserf.node.publishing.EventDispatcher;
import io.kserf.serf.ClusterEvent;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;
import java.util.function.Consumer;

/**
 * Publishes the events of one member. A subscriber receives the events that occur after it
 * subscribes. The first subscriber also receives the earlier events, such as the member's own join,
 * unless there are more than {@value EventDispatcher#MAX_EARLY_EVENTS}.
 *
 * <p>Each subscriber is called on a virtual thread, one event at a time. It may block, because the
 * member never waits for it. If a subscriber falls more than {@value EventDispatcher#BACKLOG}
 * events behind, its subscription fails with {@code onError} instead of skipping events. It can
 * then subscribe again, and should read {@link Serf#members()} to catch up. When the member stops,
 * the queued events are delivered, followed by {@code onComplete}.
 *
 * <p>To track which members are in the cluster, prefer {@link Serf#watchMembers()}, which is
 * simpler and never drops a slow subscriber.
 */
public final class SerfEvents implements Flow.Publisher<ClusterEvent> {
  private final EventDispatcher dispatcher;

  /** Internal to Kserf. Applications call {@link Serf#events()}. */
  public SerfEvents(EventDispatcher dispatcher) {
    this.dispatcher = dispatcher;
  }

  @Override
  public void subscribe(Flow.Subscriber<? super ClusterEvent> subscriber) {
    dispatcher.subscribe(subscriber);
  }

  /**
   * Passes every event to {@code handler}.
   *
   * @return a future that completes when the member stops. If the handler throws an exception or is
   *     too slow, the future fails and the reason is logged. Cancel the future to unsubscribe
   */
  public CompletableFuture<Void> subscribe(Consumer<? super ClusterEvent> handler) {
    return dispatcher.subscribe(handler);
  }
}
