package io.kserf.daemon.log;

/** The log of the operating system. */
interface Syslog {
  /**
   * Writes a line, and may block.
   *
   * @param severity from 0 (emergency) to 7 (debug)
   */
  void write(int severity, String text);
}
