package io.kserf.operator.agents.connection;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;

/**
 * Wakes one worker from a pause. A signal that arrives while the worker is busy is remembered, and
 * several signals count as one.
 */
public final class WakeSignal {
  private volatile CompletableFuture<Boolean> signalled = new CompletableFuture<>();

  public void signal() {
    signalled.complete(true);
  }

  /**
   * Completes with true on a signal, or with false after the timeout. Only one pause may be active
   * at a time.
   */
  CompletableFuture<Boolean> pause(Duration atMost) {
    return signalled
        .completeOnTimeout(false, atMost.toNanos(), TimeUnit.NANOSECONDS)
        .whenComplete((_, _) -> signalled = new CompletableFuture<>());
  }

  /** Like {@link #pause}, but blocks. An interrupt takes precedence over a pending signal. */
  public boolean await(Duration atMost) throws InterruptedException {
    if (Thread.interrupted()) {
      throw new InterruptedException();
    }
    try {
      return pause(atMost).get();
    } catch (ExecutionException e) {
      throw new IllegalStateException("a pause cannot fail", e);
    }
  }
}
