package io.kserf.serf.runtime;

import io.kserf.serf.ClusterEvent;
import io.kserf.swim.runtime.CompletionHandler;
import java.util.List;

/** Receives the events of an instance, on the instance's thread. Implemented by the shell. */
public interface SerfListener {
  /** An event for the application, coalesced as configured. */
  void onEvent(ClusterEvent event);

  /** An event as it happens, before coalescing: for status that must not lag. */
  default void onRawEvent(ClusterEvent event) {}

  /**
   * The member list has changed. Serf has an event for most of these changes, but none for some,
   * such as when a member begins to leave or refutes its leave.
   */
  default void onMembersChanged() {}

  /**
   * This member is about to use these keys, the primary first. A shell with a keyring file writes
   * it without blocking and calls {@code done} when the file is on disk: only then do the keys
   * change. If that fails, this member keeps its present keys. Not called again before {@code done}
   * was called.
   */
  default void saveKeys(List<byte[]> keys, CompletionHandler<Void> done) {
    CompletionHandler.succeed(done);
  }

  /** This member lost the vote over its name and must shut down. */
  default void onNameConflictLost(String reason) {}
}
