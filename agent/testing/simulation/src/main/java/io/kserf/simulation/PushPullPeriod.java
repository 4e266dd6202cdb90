package io.kserf.simulation;

import java.time.Duration;

/** The time between two push/pulls of a member, which grows with the cluster. */
final class PushPullPeriod {
  /** Up to this many members the period stays as configured. */
  private static final int THRESHOLD = 32;

  private PushPullPeriod() {}

  /** How long a member of a cluster of this size waits between two push/pulls. */
  static Duration pushPull(Duration interval, int members) {
    int doublings = 0;
    while ((long) THRESHOLD << doublings < members) {
      doublings++;
    }
    return interval.multipliedBy(doublings + 1L);
  }
}
