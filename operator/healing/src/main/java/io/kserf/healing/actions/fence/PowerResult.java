package io.kserf.healing.actions.fence;

/**
 * The result of one request to a fence method.
 *
 * @param message one line without credentials; empty if the method has reported a power state
 * @param secret the {@link VerifiedSecrets#digest} of the Secret that has reported a power state;
 *     empty for Jobs and webhooks of users
 * @param isSent whether a request to change the power state may have reached the machine
 */
public record PowerResult(Kind kind, String message, String secret, boolean isSent) {
  /** The result if the request was no longer allowed when it was about to be sent. */
  public static final PowerResult WITHHELD = new PowerResult(Kind.WITHHELD, "", "", false);

  /** The kinds of results. */
  public enum Kind {
    ON,
    OFF,
    /** A Job or webhook has not finished. */
    RUNNING,
    WITHHELD,
    /** The device does not answer, or reports neither state. The request can be repeated soon. */
    SILENT,
    /** The device rejects the Secret. It may lock the account if the request is repeated. */
    REFUSED,
    /** A Job has failed, which may mean {@link #SILENT} or {@link #REFUSED}. */
    FAILED
  }

  /** Returns the result for a power state. */
  public static PowerResult of(boolean isOn, String secret, boolean isSent) {
    return new PowerResult(isOn ? Kind.ON : Kind.OFF, "", secret, isSent);
  }

  /** Returns a result without a power state. */
  public static PowerResult of(Kind kind, String message, boolean isSent) {
    return new PowerResult(kind, message, "", isSent);
  }
}
