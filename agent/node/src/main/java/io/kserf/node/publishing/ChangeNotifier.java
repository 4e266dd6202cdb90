package io.kserf.node.publishing;

import io.kserf.swim.Log;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;
import java.util.function.Supplier;

/**
 * Notifies subscribers that the member list has changed. At most one notification is queued for
 * each subscriber, because the subscriber reads the latest list when it handles the notification.
 */
public final class ChangeNotifier {
  private static final Object CHANGED = new Object();

  private final Subscribers<Object> subscribers;

  public ChangeNotifier(String memberName, Log log) {
    subscribers = new Subscribers<>("the members of " + memberName, 1, log);
  }

  /** Passes the result of {@code next}, if any, to the subscriber now and after each change. */
  public <T> void subscribe(Flow.Subscriber<? super T> subscriber, Supplier<Optional<T>> next) {
    subscribers.add(
        new RelaySubscriber<>(subscriber, _ -> next.get(), () -> null), List.of(CHANGED));
  }

  /** Runs {@code onChange} now and after each change. */
  public CompletableFuture<Void> subscribe(Runnable onChange) {
    return subscribers.add(_ -> onChange.run(), List.of(CHANGED));
  }

  public void signalChange() {
    subscribers.offer(CHANGED);
  }

  public void close() {
    subscribers.close();
  }
}
