package io.kserf.swim.membership;

import io.kserf.swim.Telemetry;

/**
 * Lifeguard's local health score (Lifeguard §IV.A). Missed acks, missing nacks and refutations
 * raise it, answered probes lower it. A member with a high score is probably slow itself, so it
 * gives others more time instead of suspecting them.
 */
public final class LocalHealth {
  private final int max;
  private final Telemetry telemetry;
  private int score;

  /**
   * @param multiplier one above the highest score
   */
  public LocalHealth(int multiplier, Telemetry telemetry) {
    this.max = Math.max(0, multiplier - 1);
    this.telemetry = telemetry;
  }

  /** 0 is healthy. */
  public int score() {
    return score;
  }

  public void improve() {
    apply(-1);
  }

  public void worsen(int by) {
    apply(by);
  }

  /** The interval of a probe, stretched by the score. */
  public long stretch(long nanos) {
    return nanos * (score + 1);
  }

  private void apply(int delta) {
    int before = score;
    score = Math.clamp((long) score + delta, 0, max);
    if (score != before) {
      telemetry.gauge("memberlist.health.score", score);
    }
  }
}
