package io.kserf.swim.probe;

import io.kserf.swim.table.Member;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs probes one at a time. If ticks occur during a long probe, one more probe starts as soon as
 * it ends.
 */
final class ProbeLoop {
  private final Probe.Services services;
  private final LongSupplier intervalNanos;
  private final Supplier<@Nullable Member> nextTarget;
  private final Probe.Listener listener;
  private boolean isProbing;
  private boolean missedTick;

  /**
   * @param intervalNanos the time limit for a probe
   * @param nextTarget returns the member to probe, or null if there is none
   */
  ProbeLoop(
      Probe.Services services,
      LongSupplier intervalNanos,
      Supplier<@Nullable Member> nextTarget,
      Probe.Listener listener) {
    this.services = services;
    this.intervalNanos = intervalNanos;
    this.nextTarget = nextTarget;
    this.listener = listener;
  }

  /** Called once per probe interval. */
  void tick() {
    if (isProbing) {
      missedTick = true;
    } else {
      probeNext();
    }
  }

  private void probeNext() {
    missedTick = false;
    Member target = nextTarget.get();
    if (target != null) {
      isProbing = true;
      new Probe(services, target, listener, this::onProbeEnded).start(intervalNanos.getAsLong());
    }
  }

  private void onProbeEnded() {
    isProbing = false;
    if (missedTick) {
      probeNext();
    }
  }
}
