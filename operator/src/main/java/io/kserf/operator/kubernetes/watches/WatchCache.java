package io.kserf.operator.kubernetes.watches;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.kserf.operator.common.resources.ResourceNames;
import io.kserf.operator.common.util.DiffableMap;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a summary of each object of a {@link ListWatch}. Thread-safe.
 *
 * @param <R> the kind
 * @param <S> the summary
 */
public final class WatchCache<R extends HasMetadata, S> implements AutoCloseable {
  private final List<ListWatch<R>> watches;
  private final Function<R, Optional<S>> summarize;
  private final Consumer<S> changed;
  private final Semaphore quota;

  private volatile DiffableMap<S> byPath = DiffableMap.empty(); // written while holding this
  private volatile boolean isOverQuota;
  private boolean isClosed; // guarded by this

  /**
   * @param sources the objects to watch; at most one source for each namespace
   * @param summarize returns nothing for an object that is ignored
   * @param changed gets the old and the new summary of each change; must not block
   * @param quota a permit for each summary; caches may share it
   * @param jitter see {@link ListWatch}
   */
  public WatchCache(
      List<StreamingClient<R>> sources,
      Function<R, Optional<S>> summarize,
      Consumer<S> changed,
      Semaphore quota,
      Duration jitter) {
    this.summarize = summarize;
    this.changed = changed;
    this.quota = quota;
    watches =
        sources.stream().map(source -> new ListWatch<>(source, new Updater(), jitter)).toList();
  }

  /** A cache without a quota, for objects whose number no tenant controls. */
  public WatchCache(
      List<StreamingClient<R>> sources, Function<R, Optional<S>> summarize, Consumer<S> changed) {
    this(sources, summarize, changed, new Semaphore(Integer.MAX_VALUE), Duration.ZERO);
  }

  public WatchCache<R, S> start() {
    watches.forEach(ListWatch::start);
    return this;
  }

  /**
   * The summaries by {@code NAMESPACE/NAME}. Waits for the first list.
   *
   * @throws io.fabric8.kubernetes.client.KubernetesClientException if no list has succeeded yet
   */
  public DiffableMap<S> snapshot() {
    watches.forEach(ListWatch::awaitListed);
    return byPath;
  }

  /** Whether the cache has caught up with a write that returned this object. */
  public boolean hasSeen(HasMetadata written) {
    return watches.stream().allMatch(watch -> watch.version() >= ResourceNames.versionOf(written));
  }

  /** Whether an object was ever left out. The cache is then incomplete for good. */
  public boolean isOverQuota() {
    return isOverQuota;
  }

  public Stream<String> brokenWatches() {
    return watches.stream().flatMap(watch -> watch.ifBroken().stream());
  }

  private void set(String path, @Nullable S summary) {
    S previous;
    synchronized (this) {
      previous = byPath.get(path);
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
    Stream.concat(Stream.ofNullable(previous), Stream.ofNullable(summary)).forEach(changed);
  }

  @Override
  public synchronized void close() {
    watches.forEach(ListWatch::close);
    quota.release(isClosed ? 0 : byPath.size());
    isClosed = true;
  }

  private final class Updater implements ListWatch.Listener<R> {
    @Override
    public long relist(StreamingClient<R> objects) {
      var gone = new HashSet<>(byPath.keySet());
      gone.removeIf(path -> !objects.covers(path.split("/", 2)[0]));
      long version =
          objects.list(
              object -> {
                gone.remove(ResourceNames.pathOf(object));
                onChange(object, false);
              });
      gone.forEach(path -> set(path, null));
      return version;
    }

    @Override
    public void onChange(R object, boolean isDeleted) {
      set(ResourceNames.pathOf(object), isDeleted ? null : summarize.apply(object).orElse(null));
    }
  }
}
