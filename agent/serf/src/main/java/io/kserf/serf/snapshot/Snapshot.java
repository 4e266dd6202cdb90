package io.kserf.serf.snapshot;

import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * The state that an instance starts from, and the store in which it records changes.
 *
 * @param store null if nothing is recorded
 * @param rejoinAfterLeave whether a member that has left rejoins the cluster when it restarts
 */
public record Snapshot(
    @Nullable SnapshotStore store, RecoveredState recoveredState, boolean rejoinAfterLeave) {
  /** Returns the snapshot of a member that starts empty and records nothing. */
  public static Snapshot none() {
    return new Snapshot(null, RecoveredState.nothing(), false);
  }

  /** Returns a copy in which each clock with an implausible time is reset. */
  public Snapshot withoutClocks(LongPredicate isImplausible) {
    return new Snapshot(store, recoveredState.withoutClocks(isImplausible), rejoinAfterLeave);
  }
}
