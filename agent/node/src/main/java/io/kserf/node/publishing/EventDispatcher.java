package io.kserf.node.publishing;

import io.kserf.serf.ClusterEvent;
import io.kserf.swim.Log;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Flow;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Delivers a member's events to subscribers in batches. Thread-safe; no method blocks. */
public final class EventDispatcher {
  /** The maximum number of events that are queued for a slow subscriber. */
  public static final int BACKLOG = 1024;

  /** The maximum number of events that are kept for the first subscriber. */
  public static final int MAX_EARLY_EVENTS = 64;

  private static final int MAX_BATCH = 64;

  private final Executor later;
  private final Subscribers<ClusterEvent> subscribers;
  private final List<ClusterEvent> batch = new ArrayList<>();

  /** Null after the first subscription, or after too many events. */
  private @Nullable List<ClusterEvent> earlyEvents = new ArrayList<>();

  /**
   * @param later runs a task after the packets that have just arrived are handled. Waking a
   *     subscriber for each event of a burst would take longer than delivering the events
   */
  public EventDispatcher(String memberName, Executor later, Log log) {
    this.later = later;
    subscribers = new Subscribers<>("the events of " + memberName, BACKLOG, log);
  }

  public synchronized void subscribe(Flow.Subscriber<? super ClusterEvent> subscriber) {
    subscribers.add(subscriber, takeEarlyEvents());
  }

  public synchronized CompletableFuture<Void> subscribe(Consumer<? super ClusterEvent> handler) {
    return subscribers.add(handler, takeEarlyEvents());
  }

  private List<ClusterEvent> takeEarlyEvents() {
    deliverBatch(); // The pending batch is only for the existing subscribers.
    List<ClusterEvent> events = earlyEvents == null ? List.of() : earlyEvents;
    earlyEvents = null;
    return events;
  }

  public synchronized void publish(ClusterEvent event) {
    if (earlyEvents != null && earlyEvents.size() < MAX_EARLY_EVENTS) {
      earlyEvents.add(event);
    } else {
      earlyEvents = null;
    }
    batch.add(event);
    if (batch.size() == 1) {
      later.execute(this::deliverBatch);
    } else if (batch.size() == MAX_BATCH) {
      deliverBatch();
    }
  }

  private synchronized void deliverBatch() {
    subscribers.offerOrFail(batch);
    batch.clear();
  }

  public synchronized void close() {
    deliverBatch();
    subscribers.close();
  }
}
