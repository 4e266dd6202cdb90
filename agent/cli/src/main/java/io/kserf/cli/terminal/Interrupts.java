package io.kserf.cli.terminal;

/** Ctrl-C, for commands that must print or clean up something before they end. */
public interface Interrupts {
  /**
   * @param action makes the running command return soon; runs on another thread
   */
  void onInterrupt(Runnable action);
}
