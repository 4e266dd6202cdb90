package io.kserf.operator.kubernetes.watches;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.kserf.operator.common.resources.ResourceNames;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lists objects and then follows their changes, on a thread of its own, like client-go's reflector.
 * It stores nothing, and reads the next change only after its listener has returned, so no queue
 * can grow. Failures are retried without a limit. Thread-safe.
 */
public final class ListWatch<R extends HasMetadata> implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(ListWatch.class);
  private static final long FIRST_PAUSE_MILLIS = 100;
  private static final long LONGEST_PAUSE_MILLIS = 3_200;

  private final StreamingClient<R> objects;
  private final Listener<R> listener;
  private final Duration jitter;
  private final Thread thread;
  private final CountDownLatch firstAttempt = new CountDownLatch(1);

  /** The resource version up to which the listener is informed; 0 before the first list. */
  private volatile long version;

  private volatile boolean isConnected;
  private volatile boolean isClosed;
  private volatile @Nullable RuntimeException lastFailure;

  /** Called on the thread of the watch. */
  public interface Listener<R extends HasMetadata> {
    /** Replaces the known objects by a new list, and returns the list's resource version. */
    long relist(StreamingClient<R> objects);

    void onChange(R object, boolean isDeleted);
  }

  /**
   * @param jitter the longest random time that is added to the pause after a failure
   */
  public ListWatch(StreamingClient<R> objects, Listener<R> listener, Duration jitter) {
    this.jitter = jitter;
    this.objects = objects;
    this.listener = listener;
    thread = Thread.ofVirtual().name("watch-" + objects).unstarted(this::run);
  }

  public void start() {
    thread.start();
  }

  private void run() {
    boolean mustList = true;
    long pause = FIRST_PAUSE_MILLIS;
    while (!isClosed) {
      try {
        if (mustList) {
          version = listener.relist(objects);
          mustList = false;
          firstAttempt.countDown();
        }
        objects.watch(version, () -> isConnected = true, this::onChange);
        pause = FIRST_PAUSE_MILLIS;
      } catch (RuntimeException e) {
        mustList |=
            e instanceof KubernetesClientException refusal
                && refusal.getCode() == HttpURLConnection.HTTP_GONE;
        pause = isConnected ? FIRST_PAUSE_MILLIS : Math.min(2 * pause, LONGEST_PAUSE_MILLIS);
        isConnected = false;
        lastFailure = e;
        firstAttempt.countDown();
        LOG.debug("the watch of {} has failed, and is started again", objects, e);
        LockSupport.parkNanos(ThreadLocalRandom.current().nextLong(jitter.toNanos() + 1));
      }
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(pause));
    }
  }

  private void onChange(StreamingClient.Change change, R object) {
    if (change != StreamingClient.Change.BOOKMARK) {
      listener.onChange(object, change == StreamingClient.Change.DELETED);
    }
    version = ResourceNames.versionOf(object);
  }

  /**
   * Waits for the first attempt to list the objects.
   *
   * @throws RuntimeException the last failure, if no attempt has succeeded yet
   */
  void awaitListed() {
    try {
      firstAttempt.await();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
    if (!isListed()) {
      throw Objects.requireNonNullElseGet(
          lastFailure,
          () -> new KubernetesClientException("the watch of " + objects + " was stopped"));
    }
  }

  public boolean isListed() {
    return version != 0;
  }

  long version() {
    return version;
  }

  /** The name of the watch, if it has failed and is not connected again. */
  public Optional<String> ifBroken() {
    return isConnected || lastFailure == null ? Optional.empty() : Optional.of(objects.toString());
  }

  @Override
  public void close() {
    isClosed = true;
    firstAttempt.countDown();
    thread.interrupt();
  }
}
