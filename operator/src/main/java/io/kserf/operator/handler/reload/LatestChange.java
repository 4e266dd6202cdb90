package io.kserf.operator.handler.reload;

import io.kserf.operator.common.util.Instants;
import java.time.Duration;
import java.time.Instant;

/**
 * The latest known change of a SerfHandler's ConfigMaps and Secrets. Nothing on a node says which
 * change a volume holds, so a pod has the change if its files were written afterwards.
 *
 * @param time files that were written earlier do not have the change
 * @param syncedAt when every working kubelet has synchronized the volumes by itself. If a pod's
 *     files are still unchanged then, the change does not affect them, or was reverted.
 * @param settledAt until then, a kubelet may still be writing a change that came just before this
 *     one
 */
record LatestChange(Instant time, Instant syncedAt, Instant settledAt) {
  static final LatestChange NONE = new LatestChange(Instant.EPOCH, Instant.EPOCH, Instant.EPOCH);

  /** With the default {@code syncFrequency}, a kubelet needs up to 90 s. */
  static final Duration SYNC_TIME = Duration.ofMinutes(2);

  /** A kubelet can write a change this long before the operator learns of it. */
  private static final Duration WATCH_DELAY = Duration.ofSeconds(1);

  /**
   * The usual bound of that delay. The reports of two nodes can also overtake each other by this
   * time.
   */
  private static final Duration USUAL_DELAY = Duration.ofMillis(250);

  static LatestChange at(Instant time) {
    return new LatestChange(time, time.plus(SYNC_TIME), Instant.EPOCH);
  }

  /**
   * Returns the change that a pod's new files reveal. If they are seen late, other pods may have
   * received them earlier.
   */
  static LatestChange revealedBy(PodFiles files, boolean wasWatched, Instant now) {
    var margin =
        wasWatched && Instants.isWithin(files.arrivedAt(), WATCH_DELAY, now)
            ? Duration.ZERO
            : SYNC_TIME;
    return new LatestChange(
        files.arrivedAt().minus(margin), files.arrivedAt().plus(SYNC_TIME), Instant.EPOCH);
  }

  /**
   * Adds a change. Files that were written just before it are attributed to it, unless the previous
   * change explains them.
   */
  LatestChange merge(LatestChange other) {
    var allSyncedAt = Instants.later(syncedAt, other.syncedAt);
    if (!other.time.isAfter(time)) {
      return new LatestChange(time, allSyncedAt, settledAt);
    }
    if (Instants.isWithin(time, ReloadRollout.SETTLE_TIME, other.time)) {
      return new LatestChange(other.time, allSyncedAt, other.time.plus(ReloadRollout.SETTLE_TIME));
    }
    return new LatestChange(other.time.minus(USUAL_DELAY), allSyncedAt, settledAt);
  }

  boolean isIn(PodFiles files, boolean isNodeReady, Instant now) {
    return !files.arrivedAt().isBefore(time) || (isNodeReady && now.isAfter(syncedAt));
  }

  boolean mayBeIn(PodFiles files, boolean isNodeReady, Instant now) {
    return isIn(files, isNodeReady, now) || files.arrivedAt().isAfter(time.minus(WATCH_DELAY));
  }
}
