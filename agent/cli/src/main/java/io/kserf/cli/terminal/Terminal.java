package io.kserf.cli.terminal;

/** The terminal that output goes to. */
public interface Terminal {
  /** Both dimensions are at least 1. */
  record Size(int lines, int columns) {}

  /** Whether the output goes to a terminal rather than a file or a pipe. */
  boolean isInteractive();

  /** Returns the current size. */
  Size size();

  /**
   * Replaces control characters. Names and tags come from other members, and could move the cursor
   * or forge lines.
   */
  static String clean(String text) {
    return text.replaceAll("[\\p{Cc}\\p{Zl}\\p{Zp}]", "?");
  }
}
