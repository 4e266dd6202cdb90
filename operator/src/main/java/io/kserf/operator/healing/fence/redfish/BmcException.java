package io.kserf.operator.healing.fence.redfish;

/** A request to a BMC has failed. The message is one line, and contains no credentials. */
public final class BmcException extends RuntimeException {
  private final boolean isPermanent;

  private BmcException(String message, boolean isPermanent) {
    super(message);
    this.isPermanent = isPermanent;
  }

  static BmcException permanent(String format, Object... arguments) {
    return new BmcException(format.formatted(arguments), true);
  }

  static BmcException temporary(String format, Object... arguments) {
    return new BmcException(format.formatted(arguments), false);
  }

  /**
   * Whether repeating the request is useless, or harmful: BMCs lock an account after a few wrong
   * passwords.
   */
  public boolean isPermanent() {
    return isPermanent;
  }
}
