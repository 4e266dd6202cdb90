package io.kserf.cli.terminal;

/** Handles Ctrl-C for commands that must print or clean up before they exit. */
public interface Interrupts {
  /** Registers an action that makes the running command return soon. It runs on another thread. */
  void onInterrupt(Runnable action);
}
