package io.kserf.swim.membership;

import io.kserf.swim.Telemetry;

/**
 * Lifeguard's local health score (Lifeguard §IV.A). Missed acks, missing nacks and refutations
 * raise the score, and answered probes lower it. A member with a high score is probably slow
 * itself, so it gives other members more time instead of suspecting them.
 */
public final class LocalHealth {
  private final int max;
  private final Telemetry telemetry;
  private int score;

  /**
   * @param multiplier the highest score plus 1
   */
  public LocalHealth(int multiplier, Telemetry telemetry) {
    this.max = Math.max(0, multiplier - 1);
    this.telemetry = telemetry;
  }

  /** Returns the score, where 0 means healthy. */
  public int score() {
    return score;
  }

  public void improve() {
    worsen(-1);
  }

  /** Scales a probe interval by the score. */
  public long stretch(long nanos) {
    return nanos * (score + 1);
  }

  public void worsen(int delta) {
    int before = score;
    score = Math.clamp((long) score + delta, 0, max);
    if (score != before) {
      telemetry.gauge("memberlist.health.score", score);
    }
  }
}
