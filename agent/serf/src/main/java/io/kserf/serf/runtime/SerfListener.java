package io.kserf.serf.runtime;

import io.kserf.serf.ClusterEvent;
import io.kserf.swim.runtime.CompletionHandler;
import java.util.List;

/**
 * Receives the notifications of an instance, on the instance's thread. The shell implements this
 * interface.
 */
public interface SerfListener {
  /** Receives an event for the application, after any coalescing. */
  void onEvent(ClusterEvent event);

  /** Receives an event immediately, before coalescing. Use this for status that must not lag. */
  default void onRawEvent(ClusterEvent event) {}

  /**
   * Called when the member list has changed. Some changes have no event, such as a member that
   * starts to leave or refutes its leave.
   */
  default void onMembersChanged() {}

  /**
   * Called before this member starts to use these keys, of which the first is the primary key. A
   * shell with a keyring file writes the file without blocking, and completes {@code done} once the
   * file is on disk. The keys change only if {@code done} succeeds. The method is not called again
   * until {@code done} has completed.
   */
  default void saveKeys(List<byte[]> keys, CompletionHandler<Void> done) {
    CompletionHandler.succeed(done);
  }

  /** Called when this member has lost the vote on its name and must shut down. */
  default void onNameConflictLost(String reason) {}
}
