package io.kserf.connections;

import java.util.concurrent.Semaphore;

/**
 * {@code kserf canary}, which does nothing until it is stopped. The operator starts this command to
 * hold an address in each node's pod network. The kernel refuses the agents' probes, so a canary
 * answers even without CPU time.
 */
public final class CanaryMain {
  public static final String COMMAND = "canary";

  private CanaryMain() {}

  public static void main() {
    new Semaphore(0).acquireUninterruptibly();
  }
}
