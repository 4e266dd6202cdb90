package io.kserf.healing.simulation;

import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Runs a blocking pass in virtual time. The pass has its own thread, but that thread and the
 * simulator never run at the same time, so a run stays deterministic.
 */
final class SimulatedPass {
  private final Semaphore turnOfPass = new Semaphore(0);
  private final Semaphore turnOfSimulator = new Semaphore(0);
  private final Set<SimulatedPass> unfinished;
  private boolean isAbandoned;
  private @Nullable Throwable error;

  /** Ends a pass whose request has failed. */
  static final class RequestFailedException extends RuntimeException {
    RequestFailedException() {
      super(null, null, false, false);
    }
  }

  SimulatedPass(SimulatedCluster cluster) {
    unfinished = cluster.unfinishedPasses;
  }

  /** Runs the body until it waits for the first time, or ends. */
  void start(Runnable body) {
    unfinished.add(this);
    Thread.startVirtualThread(() -> run(body));
    awaitTurnOfSimulator();
  }

  private void run(Runnable body) {
    try {
      body.run();
    } catch (RuntimeException | Error e) {
      error = e;
    }
    unfinished.remove(this);
    turnOfSimulator.release();
  }

  /**
   * Starts a request, and lets the simulator run until the request has passed a result to its
   * callback.
   */
  <T> T await(Consumer<Consumer<T>> request) {
    var result = new AtomicReference<T>();
    request.accept(
        value -> {
          result.set(value);
          resume();
        });
    turnOfSimulator.release();
    turnOfPass.acquireUninterruptibly();
    if (isAbandoned) {
      throw new CancellationException();
    }
    return result.get();
  }

  /** Frees the thread of a pass that will never get its result. */
  void abandon() {
    isAbandoned = true;
    resume();
  }

  private void resume() {
    turnOfPass.release();
    awaitTurnOfSimulator();
  }

  private void awaitTurnOfSimulator() {
    turnOfSimulator.acquireUninterruptibly();
    if (error != null && !isAbandoned) {
      throw new AssertionError("a pass has thrown an exception", error);
    }
  }
}
