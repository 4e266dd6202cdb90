package io.kserf.rpc;

import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** A timer whose time the test controls. */
final class VirtualTimer implements WakeableTimer {
  private final BlockingQueue<Duration> sleeps = new LinkedBlockingQueue<>();
  private long now;
  private boolean wokenUp;

  /** Waits until the next sleep starts, and returns its length. */
  Duration nextSleep() throws InterruptedException {
    Duration sleep = sleeps.poll(1, TimeUnit.MINUTES);
    if (sleep == null) {
      throw new AssertionError("no thread went to sleep");
    }
    return sleep;
  }

  synchronized void advance(Duration time) {
    now += time.toNanos();
    notifyAll();
  }

  @Override
  public synchronized long nanoTime() {
    return now;
  }

  @Override
  public synchronized void await(Duration atMost) throws InterruptedException {
    long until = now + atMost.toNanos();
    sleeps.add(atMost);
    while (now < until && !wokenUp) {
      wait();
    }
    wokenUp = false;
  }

  @Override
  public synchronized void wakeUp() {
    wokenUp = true;
    notifyAll();
  }

  @Override
  public synchronized void reset() {
    wokenUp = false;
  }
}
