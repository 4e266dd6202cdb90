package io.kserf.serf.snapshot;

/**
 * Stores a snapshot, typically in a file. The methods are called on the instance's thread. They
 * must not block, and must take effect in the order of the calls.
 */
public interface SnapshotStore {
  /** Appends lines, which are written within half a second. */
  void append(byte[] lines);

  /**
   * Replaces the whole content atomically, so that a crash leaves either the old or the new
   * content.
   */
  void compact(byte[] all);

  /** Makes all earlier writes survive a power failure. */
  void sync();

  /**
   * Returns whether a write has failed since the last successful compaction. If so, lines may be
   * missing, and the caller must periodically retry {@link #compact} to repair the snapshot.
   */
  boolean hasFailed();
}
