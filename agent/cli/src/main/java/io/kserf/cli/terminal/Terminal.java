package io.kserf.cli.terminal;

/** The terminal that output goes to. */
public interface Terminal {
  /** Lines and columns, 1 or more each. */
  record Size(int lines, int columns) {}

  /** Whether there is one; otherwise the output goes into a file or a pipe. */
  boolean isInteractive();

  /** As it is now. */
  Size size();

  /**
   * Replaces control characters. Names and tags come from other members, and could move the cursor
   * or forge lines.
   */
  static String clean(String text) {
    return text.replaceAll("[\\p{Cc}\\p{Zl}\\p{Zp}]", "?");
  }
}
