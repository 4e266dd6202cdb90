package io.kserf.healing.permission;

/** The answer of {@link Permissions#permit}. */
public sealed interface Permission {
  Permission ALLOWED = new Allowed();
  Permission DRY_RUN = new DryRun();

  /** The action may be taken now. */
  record Allowed() implements Permission {}

  /** The action is only reported, because the policy is in mode Observe. */
  record DryRun() implements Permission {}

  /**
   * The action has to wait.
   *
   * @param message one line with the numbers, for the log and the status
   */
  record Held(HoldReason reason, String message) implements Permission {}
}
