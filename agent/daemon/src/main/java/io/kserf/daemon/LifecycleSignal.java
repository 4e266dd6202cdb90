package io.kserf.daemon;

/** A signal or event that {@link Daemon} handles. */
sealed interface LifecycleSignal {
  record Caught(UnixSignal signal) implements LifecycleSignal {}

  /**
   * At least one {@code -join} seed has responded.
   *
   * @param contacted the number of seeds that responded
   */
  record Joined(int contacted) implements LifecycleSignal {}

  /** None of the {@code -join} seeds responded. */
  record NotJoined(String why) implements LifecycleSignal {}

  /**
   * The agent has left the cluster. If a client requested the leave, it has received its response.
   */
  record Left() implements LifecycleSignal {}

  /** The member has stopped by itself. */
  record Stopped() implements LifecycleSignal {}

  /** {@code -retry-join} has used all of its retries. */
  record RetriesExhausted() implements LifecycleSignal {}
}
