package io.kserf.operator.agents.connection;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;

/** Ends the pause of one worker. A signal while it works is kept, and several count as one. */
public final class WakeSignal {
  private volatile CompletableFuture<Boolean> signalled = new CompletableFuture<>();

  public void signal() {
    signalled.complete(true);
  }

  /** Completes with true at a signal, and with false after this long. One pause at a time. */
  CompletableFuture<Boolean> pause(Duration atMost) {
    return signalled
        .completeOnTimeout(false, atMost.toNanos(), TimeUnit.NANOSECONDS)
        .whenComplete((_, _) -> signalled = new CompletableFuture<>());
  }

  /** As {@link #pause}, but blocks. An interrupt comes before a signal that is waiting. */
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
