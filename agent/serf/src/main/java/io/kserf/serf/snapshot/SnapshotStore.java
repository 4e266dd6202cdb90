package io.kserf.serf.snapshot;

/**
 * Stores a snapshot, for an agent in a file. Called on the instance's thread. The methods return at
 * once, and take effect in the order of the calls.
 */
public interface SnapshotStore {
  /** Adds lines at the end, within half a second. */
  void append(byte[] lines);

  /**
   * Replaces the whole content with {@code all}, atomically: a crash leaves either the old or the
   * new content.
   */
  void compact(byte[] all);

  /** Makes everything so far survive a power failure. */
  void sync();

  /**
   * Whether an append or a compaction has failed since the last successful compaction. Lines may be
   * missing from then on. To repair that, callers must retry {@link #compact} from time to time.
   */
  boolean hasFailed();
}
