package io.kserf.swim.probe;

import io.kserf.swim.table.Member;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Probes that never overlap. If ticks come during a long one, one more probe follows it directly.
 */
final class ProbeLoop implements Probe.Listener {
  private final Probe.Services services;
  private final LongSupplier intervalNanos;
  private final Supplier<@Nullable Member> nextTarget;
  private final Probe.Listener listener;
  private boolean isProbing;
  private boolean missedTick;

  /**
   * @param intervalNanos limits a probe
   * @param nextTarget returns null if there is no member to probe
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

  /** Called once in each probe interval. */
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
      services.start(target, intervalNanos.getAsLong(), this);
    }
  }

  @Override
  public void onOverdue(Member target) {
    listener.onOverdue(target);
  }

  @Override
  public void onAckAfterEnd(Member target) {
    listener.onAckAfterEnd(target);
  }

  /** If a tick was missed, the next probe starts even if the listener throws. */
  @Override
  public void onResult(Member target, Probe.Result result) {
    isProbing = false;
    try {
      listener.onResult(target, result);
    } finally {
      if (missedTick) {
        probeNext();
      }
    }
  }
}
