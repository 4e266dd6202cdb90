package io.kserf.rpc;

import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/** The clock of an {@link RpcReconnector}, with a sleep that other threads can cut short. */
interface WakeableTimer {
  long nanoTime();

  /** Sleeps for the given time, or until {@link #wakeUp} is called. */
  void await(Duration atMost) throws InterruptedException;

  /** Ends the current sleep, or the next one if no thread is sleeping. Thread-safe. */
  void wakeUp();

  /** Discards earlier calls of {@link #wakeUp}. */
  void reset();

  /** Uses the system clock. */
  final class Real implements WakeableTimer {
    private final Semaphore wakeUps = new Semaphore(0);

    @Override
    public long nanoTime() {
      return System.nanoTime();
    }

    @Override
    public void await(Duration atMost) throws InterruptedException {
      if (wakeUps.tryAcquire(atMost.toNanos(), TimeUnit.NANOSECONDS)) {
        wakeUps.drainPermits();
      }
    }

    @Override
    public void wakeUp() {
      wakeUps.release();
    }

    @Override
    public void reset() {
      wakeUps.drainPermits();
    }
  }
}
