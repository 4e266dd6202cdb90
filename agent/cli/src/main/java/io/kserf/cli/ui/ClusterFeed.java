package io.kserf.cli.ui;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;

/**
 * The latest state of a cluster. Followers update it, and each open page waits for changes. This
 * class is thread-safe.
 */
public final class ClusterFeed {
  private ClusterState state = ClusterState.EMPTY; // guarded by this

  public synchronized ClusterState state() {
    return state;
  }

  /**
   * Waits for a state that is newer than {@code known}.
   *
   * @return the latest state, which is {@code known} itself if the timeout has expired
   */
  public synchronized ClusterState awaitNewerThan(ClusterState known, Duration timeout)
      throws InterruptedException {
    long deadline = System.nanoTime() + timeout.toNanos();
    while (state == known && deadline - System.nanoTime() > 0) {
      TimeUnit.NANOSECONDS.timedWait(this, deadline - System.nanoTime());
    }
    return state;
  }

  /**
   * @param change computes the new state while the lock is held, so it must be fast
   */
  public synchronized void update(UnaryOperator<ClusterState> change) {
    ClusterState next = change.apply(state);
    if (!next.equals(state)) {
      state = next;
      notifyAll();
    }
  }
}
