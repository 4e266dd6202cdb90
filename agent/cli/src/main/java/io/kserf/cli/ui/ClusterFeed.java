package io.kserf.cli.ui;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;

/**
 * The newest state of a cluster. Followers update it, and each open page waits for changes.
 * Thread-safe.
 */
public final class ClusterFeed {
  private ClusterState state = ClusterState.EMPTY; // guarded by this

  public synchronized ClusterState state() {
    return state;
  }

  /**
   * Waits until there is a newer state than {@code known}, at most for the timeout.
   *
   * @return the newest state: {@code known} itself if there is no other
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
   * @param change returns the new state, and must be quick
   */
  public synchronized void update(UnaryOperator<ClusterState> change) {
    ClusterState next = change.apply(state);
    if (!next.equals(state)) {
      state = next;
      notifyAll();
    }
  }
}
