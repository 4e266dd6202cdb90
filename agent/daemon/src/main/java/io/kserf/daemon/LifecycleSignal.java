package io.kserf.daemon;


/** A signal or event that {@link Daemon} handles. */
sealed interface LifecycleSignal {
  record Caught(UnixSignal signal) implements LifecycleSignal {}

  /**
   * A seed of {@code -join} has answered.
   *
   * @param contacted how many seeds have answered
   */
  record Joined(int contacted) implements LifecycleSignal {}

  /** No seed of {@code -join} has answered. */
  record NotJoined(String why) implements LifecycleSignal {}

  /** The agent has left the cluster, and the client that ordered it, if any, has its answer. */
  record Left() implements LifecycleSignal {}

  /** The member has stopped by itself. */
  record Stopped() implements LifecycleSignal {}

  /** No seed has answered, and no retry is left. */
  record RetriesExhausted() implements LifecycleSignal {}
}
