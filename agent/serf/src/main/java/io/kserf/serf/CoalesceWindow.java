package io.kserf.serf;

import io.kserf.swim.runtime.Timers;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The time during which events are collected. The first event opens the window. It closes after the
 * quantum, or when no event arrived during the quiet period, whichever comes first.
 */
final class CoalesceWindow {
  // The values of Serf's agent. Serf's library leaves both to the application.
  private static final Duration QUANTUM = Duration.ofSeconds(3);
  private static final Duration QUIET_PERIOD = Duration.ofSeconds(1);

  private final SerfContext context;
  private final Runnable flush;
  private Timers.@Nullable ScheduledTask quantumTimer;
  private Timers.@Nullable ScheduledTask quietTimer;

  CoalesceWindow(SerfContext context, Runnable flush) {
    this.context = context;
    this.flush = flush;
  }

  /** An event was added. */
  void onEvent() {
    if (quantumTimer == null) {
      quantumTimer = context.after(QUANTUM, this::close);
    }
    if (quietTimer != null) {
      quietTimer.cancel();
    }
    quietTimer = context.after(QUIET_PERIOD, this::close);
  }

  /** Delivers the collected events. Has no effect if the window is not open. */
  void close() {
    if (quantumTimer == null || quietTimer == null) {
      return;
    }
    quantumTimer.cancel();
    quietTimer.cancel();
    quantumTimer = null;
    quietTimer = null;
    flush.run();
  }
}
