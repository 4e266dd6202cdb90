package io.kserf.operator.kubernetes.watches;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.Watcher;
import io.kserf.operator.common.resources.ResourceNames;
import io.kserf.operator.common.util.DiffableMap;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.HashSet;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Watches objects of one namespace, and keeps a summary of each. Failures are retried without a
 * limit. Thread-safe.
 *
 * <p>An informer cannot do this for the pods and ConfigMaps of a tenant. It buffers each change in
 * full, and parses it on the event loop that healing needs, so the cost of one large object would
 * be multiplied by the number of SerfHandlers that select it.
 *
 * @param <R> the kind
 * @param <S> the summary
 */
public final class WatchCache<R extends HasMetadata, S> implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(WatchCache.class);
  private static final long FIRST_PAUSE_MILLIS = 100;
  private static final long LONGEST_PAUSE_MILLIS = 3_200;

  private final StreamingClient<R> objects;
  private final Function<R, Optional<S>> summarize;
  private final Runnable changed;
  private final Semaphore quota;
  private final Duration jitter;
  private final Thread thread;
  private final CountDownLatch firstAttempt = new CountDownLatch(1);
  private volatile DiffableMap<S> byPath = DiffableMap.empty(); // written while holding this

  /** The resource version that the cache has reached; 0 before the first list. */
  private volatile long version;

  private volatile boolean isOverQuota;
  private volatile boolean isConnected;
  private volatile boolean isClosed; // written while holding this
  private volatile @Nullable RuntimeException lastFailure;

  /**
   * @param summarize returns nothing for an object that is ignored
   * @param changed is called when a summary has changed; must not block
   * @param quota a permit for each summary; caches may share it
   * @param jitter the longest random time that is added to the pause after a failure
   */
  public WatchCache(
      StreamingClient<R> objects,
      Function<R, Optional<S>> summarize,
      Runnable changed,
      Semaphore quota,
      Duration jitter) {
    this.objects = objects;
    this.summarize = summarize;
    this.changed = changed;
    this.quota = quota;
    this.jitter = jitter;
    thread = Thread.ofVirtual().name("watch-" + objects).unstarted(this::run);
  }

  /** A cache without a quota, for objects whose number no tenant controls. */
  public WatchCache(
      StreamingClient<R> objects, Function<R, Optional<S>> summarize, Runnable changed) {
    this(objects, summarize, changed, new Semaphore(Integer.MAX_VALUE), Duration.ZERO);
  }

  public WatchCache<R, S> start() {
    thread.start();
    return this;
  }

  /**
   * The summaries by {@code NAMESPACE/NAME}. Waits for the first list.
   *
   * @throws KubernetesClientException if no list has succeeded yet
   */
  public DiffableMap<S> snapshot() {
    try {
      firstAttempt.await();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
    if (version == 0) {
      throw Objects.requireNonNullElseGet(
          lastFailure,
          () -> new KubernetesClientException("the watch of " + objects + " was stopped"));
    }
    return byPath;
  }

  /** Whether the cache has caught up with a write that returned this object. */
  public boolean hasSeen(HasMetadata written) {
    return version >= ResourceNames.versionOf(written);
  }

  /** Whether an object was ever left out. The cache is then incomplete for good. */
  public boolean isOverQuota() {
    return isOverQuota;
  }

  /** Whether the watch has failed, and is not connected again. */
  public boolean isBroken() {
    return !isConnected && lastFailure != null;
  }

  private void run() {
    boolean mustList = true;
    long pause = FIRST_PAUSE_MILLIS;
    while (!isClosed) {
      try {
        if (mustList) {
          relist();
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

  private void relist() {
    var gone = new HashSet<>(byPath.keySet());
    long listed =
        objects.list(
            object -> {
              gone.remove(ResourceNames.pathOf(object));
              set(ResourceNames.pathOf(object), summarize.apply(object).orElse(null));
            });
    gone.forEach(path -> set(path, null));
    version = listed;
  }

  private void onChange(Watcher.Action change, R object) {
    if (change == Watcher.Action.DELETED) {
      set(ResourceNames.pathOf(object), null);
    } else if (change != Watcher.Action.BOOKMARK) {
      set(ResourceNames.pathOf(object), summarize.apply(object).orElse(null));
    }
    version = ResourceNames.versionOf(object);
  }

  private void set(String path, @Nullable S summary) {
    synchronized (this) {
      var previous = byPath.get(path);
      if (isClosed || Objects.equals(previous, summary)) {
        return;
      }
      if (previous == null && !quota.tryAcquire()) {
        isOverQuota = true;
      } else {
        byPath = byPath.with(path, summary);
        quota.release(summary == null ? 1 : 0);
      }
    }
    changed.run();
  }

  @Override
  public synchronized void close() {
    quota.release(isClosed ? 0 : byPath.size());
    isClosed = true;
    firstAttempt.countDown();
    thread.interrupt();
  }
}
