package io.kserf.cli;

/** Ctrl-C, for commands that must print or clean up something before they end. */
interface Interrupts {
  /**
   * @param action makes the running command return soon; runs on another thread
   */
  void onInterrupt(Runnable action);
}
