package io.kserf.operator.kubernetes.tenants;

import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.kserf.operator.common.resources.TenantLimits;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The objects that wait for a reconciliation. Each namespace has its own queue and threads, which
 * exist only while it has work. An object is queued at most once, and is never processed by two
 * threads at once. Timers are paced, and take turns with changes. Thread-safe.
 */
final class WorkQueue {
  private final Function<ResourceID, Optional<Duration>> work;
  private final ExecutorService threads;
  private final ReentrantLock lock = new ReentrantLock();
  private final Map<Optional<String>, Lane> lanes = new HashMap<>(); // guarded by lock

  /** The work of one namespace. Times are those of {@link System#nanoTime}. */
  private final class Lane {
    final Condition changed = lock.newCondition();
    final Set<ResourceID> triggered = new LinkedHashSet<>();
    final Set<ResourceID> running = new HashSet<>();
    final Map<ResourceID, Long> timers = new HashMap<>();
    long pausedUntil = System.nanoTime();
    boolean isTimersTurn;
    int workers;
  }

  /**
   * @param work processes an object, and returns when to process it again; must not throw
   */
  WorkQueue(String name, Function<ResourceID, Optional<Duration>> work) {
    this.work = work;
    threads = Executors.newThreadPerTaskExecutor(Thread.ofVirtual().name(name).factory());
  }

  /** Processes an object as soon as its namespace has a free thread. */
  void add(ResourceID id) {
    lock.lock();
    try {
      var lane = lanes.computeIfAbsent(id.getNamespace(), _ -> new Lane());
      lane.triggered.add(id);
      lane.changed.signalAll();
      if (lane.workers < TenantLimits.THREADS && !threads.isShutdown()) {
        lane.workers++;
        threads.execute(() -> run(lane));
      }
    } finally {
      lock.unlock();
    }
  }

  /** Takes an object out of the queue, so that deleted objects cannot fill it. */
  void remove(ResourceID id) {
    lock.lock();
    try {
      if (lanes.get(id.getNamespace()) instanceof Lane lane) {
        lane.triggered.remove(id);
        lane.timers.remove(id);
      }
    } finally {
      lock.unlock();
    }
  }

  private void run(Lane lane) {
    lock.lock();
    try {
      while (take(lane) instanceof ResourceID id) {
        lane.triggered.remove(id);
        lane.timers.remove(id);
        lane.running.add(id);
        Optional<Duration> next;
        lock.unlock();
        try {
          next = work.apply(id);
        } finally {
          lock.lock();
          lane.running.remove(id);
        }
        next.ifPresent(delay -> lane.timers.put(id, System.nanoTime() + delay.toNanos()));
        lane.changed.signalAll();
      }
    } catch (InterruptedException _) {
      // The queue was closed.
    } finally {
      if (--lane.workers == 0) {
        lanes.values().remove(lane);
      }
      lock.unlock();
    }
  }

  /** Waits for the next object. Returns null if the namespace has no more work. */
  private @Nullable ResourceID take(Lane lane) throws InterruptedException {
    while (!threads.isShutdown()) {
      long now = System.nanoTime();
      var first =
          lane.timers.entrySet().stream().min(Comparator.comparingLong(it -> it.getValue() - now));
      if (first.isEmpty() && lane.triggered.isEmpty() && lane.running.isEmpty()) {
        return null;
      }
      long delay =
          first
              .map(it -> Math.max(it.getValue() - now, lane.pausedUntil - now))
              .orElse(Long.MAX_VALUE);
      lane.isTimersTurn = !lane.isTimersTurn;
      if (delay <= 0 && (lane.isTimersTurn || lane.running.containsAll(lane.triggered))) {
        lane.pausedUntil = now + TenantLimits.PACE.toNanos();
        return first.orElseThrow().getKey();
      }
      for (var id : lane.triggered) {
        if (!lane.running.contains(id)) {
          return id;
        }
      }
      var _ = lane.changed.awaitNanos(delay);
    }
    return null;
  }

  /** Starts no more work, and returns whether the running work has finished in time. */
  boolean close(Duration timeout) {
    lock.lock();
    try {
      threads.shutdown();
      lanes.values().forEach(lane -> lane.changed.signalAll());
    } finally {
      lock.unlock();
    }
    try {
      return threads.awaitTermination(timeout.toNanos(), TimeUnit.NANOSECONDS);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return false;
    } finally {
      threads.shutdownNow();
    }
  }
}
