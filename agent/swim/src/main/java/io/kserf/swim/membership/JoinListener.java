package io.kserf.swim.membership;

/** Decides which addresses {@code Swim.joinEach} tries, and receives the results. */
@FunctionalInterface
public interface JoinListener {
  /** Returns whether to try this address now. If not, all remaining addresses are skipped too. */
  boolean shouldTry(JoinTarget target);

  /** Called when a member has answered at the address and its state has been merged. */
  default void answered(JoinTarget target) {}

  /**
   * Called when no member could be reached at the address.
   *
   * @param reason a sentence that names the address
   */
  default void failed(JoinTarget target, String reason) {}

  /**
   * Called when every attempted address has answered or failed, unless the instance stops first.
   */
  default void ended() {}
}
