package io.kserf.swim.membership;

/** Decides which addresses {@code Swim.joinEach} tries, and receives the results. */
@FunctionalInterface
public interface JoinListener {
  /** Whether to try this address now. If not, it is skipped, and all later ones too. */
  boolean shouldTry(JoinTarget target);

  /** A member answered there, and its state is merged. */
  default void answered(JoinTarget target) {}

  /**
   * No member could be reached there.
   *
   * @param reason a sentence that names the address
   */
  default void failed(JoinTarget target, String reason) {}

  /** Every address that was tried has answered or failed. Not called if the instance stops. */
  default void ended() {}
}
