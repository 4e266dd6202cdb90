package io.kserf.node.publishing;

import io.kserf.serf.SerfException;
import io.kserf.swim.Log;
import io.kserf.swim.Log.Level;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;
import java.util.concurrent.SubmissionPublisher;
import java.util.function.Consumer;

/**
 * The subscribers to one source of items. Each subscriber has its own queue and is called on a
 * virtual thread, so it may block without delaying the source or other subscribers. This class is
 * thread-safe, and none of its methods blocks.
 */
public final class Subscribers<T> {
  private final String subject;
  private final int capacity;
  private final Log log;
  private final List<SubmissionPublisher<T>> queues = new ArrayList<>();
  private volatile boolean closed;

  /**
   * @param subject describes the source in log messages
   * @param capacity the maximum number of items that are queued for each subscriber
   */
  public Subscribers(String subject, int capacity, Log log) {
    this.subject = subject;
    this.capacity = capacity;
    this.log = log;
  }

  /** Adds a subscriber, which receives {@code initial} before any later item. */
  public void add(Flow.Subscriber<? super T> subscriber, List<T> initial) {
    SubmissionPublisher<T> queue = newQueue();
    queue.subscribe(subscriber);
    register(queue, initial);
  }

  /** Adds a handler. Its failure is also logged, because few callers check the returned future. */
  CompletableFuture<Void> add(Consumer<? super T> handler, List<T> initial) {
    SubmissionPublisher<T> queue = newQueue();
    CompletableFuture<Void> end = queue.consume(handler);
    end.exceptionally(
        cause -> {
          if (cause == queue.getClosedException()) {
            log.log(Level.WARN, () -> "kserf: " + cause.getMessage());
          } else if (!end.isCancelled() && !closed) {
            // Once the member has stopped, its rejected calls are not the handler's fault.
            String message = "kserf: a subscriber to %s threw an exception and was removed: %s";
            log.log(Level.ERR, () -> message.formatted(subject, cause));
          }
          return null;
        });
    register(queue, initial);
    return end;
  }

  private SubmissionPublisher<T> newQueue() {
    return new SubmissionPublisher<>(
        task -> Thread.ofVirtual().name("kserf-subscriber").start(task), capacity);
  }

  private synchronized void register(SubmissionPublisher<T> queue, List<T> initial) {
    initial.forEach(item -> queue.offer(item, null));
    if (closed) {
      queue.close();
    } else {
      queues.add(queue);
    }
  }

  /** Queues the item for every subscriber whose queue is not full. */
  public synchronized void offer(T item) {
    queues.removeIf(queue -> !queue.hasSubscribers());
    queues.forEach(queue -> queue.offer(item, null));
  }

  /** Queues the items for every subscriber. A subscriber whose queue is full receives an error. */
  synchronized void offerOrFail(List<T> items) {
    queues.removeIf(queue -> !queue.hasSubscribers());
    for (SubmissionPublisher<T> queue : queues) {
      if (!items.stream().allMatch(item -> queue.offer(item, null) >= 0)) {
        String message =
            "a subscriber to %s was dropped because it fell %d events behind (handle events"
                + " faster, or pass them to your own queue)";
        queue.closeExceptionally(new SerfException(message.formatted(subject, capacity)));
      }
    }
  }

  /** Completes each subscription after its queued items have been delivered. */
  public synchronized void close() {
    closed = true;
    queues.forEach(SubmissionPublisher::close);
    queues.clear();
  }
}
