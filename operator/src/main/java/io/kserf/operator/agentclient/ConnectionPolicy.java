package io.kserf.operator.agentclient;

import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.function.BooleanSupplier;

/**
 * How the operator checks agents that are not observers. It stays connected to up to {@value
 * #MAX_CONNECTIONS} agents. If there are more, it polls them over short connections, a few at a
 * time and {@value #POLLS_PER_SECOND} a second on average, so that neither memory nor handshakes
 * grow with the cluster. Thread-safe.
 */
final class ConnectionPolicy {
  /** The most agents to which the operator stays connected. */
  static final int MAX_CONNECTIONS = 100;

  static final int POLLS_PER_SECOND = 10;

  /** There is no event when an agent begins to suspect a member. */
  private static final Duration SUSPECTS_INTERVAL = Duration.ofSeconds(1);

  private static final int MAX_CONCURRENT_POLLS = 16;

  /** A rack that loses its power must be noticed within seconds. */
  private static final int MAX_SILENT_POLLS = 64;

  /** The least time between the beginnings of two connections; see {@link #awaitTurn}. */
  private static final Duration TURN = Duration.ofMillis(10);

  private final Semaphore turn = new Semaphore(1, true);

  private final Semaphore answering = new Semaphore(MAX_CONCURRENT_POLLS, true);

  /** Agents that do not answer hold a permit until a timeout: they must not delay the others. */
  private final Semaphore silent = new Semaphore(MAX_SILENT_POLLS, true);

  private final BooleanSupplier suspectsWanted;
  private volatile int agentCount;

  /**
   * @param suspectsWanted whether a SerfHealingPolicy needs the suspected members
   */
  ConnectionPolicy(BooleanSupplier suspectsWanted) {
    this.suspectsWanted = suspectsWanted;
  }

  /** Sets how many agents there are. */
  void setAgentCount(int count) {
    agentCount = count;
  }

  /** Whether agents are polled over short connections. */
  boolean isPolling() {
    return agentCount > MAX_CONNECTIONS;
  }

  /**
   * The pause between two requests to an observer.
   *
   * @param usual the pause if no SerfHealingPolicy needs suspected members
   */
  Duration observerInterval(Duration usual) {
    return suspectsWanted.getAsBoolean() ? SUSPECTS_INTERVAL : usual;
  }

  /** The pause between two polls of one agent. */
  Duration pollInterval() {
    return Duration.ofSeconds(1).multipliedBy(agentCount).dividedBy(POLLS_PER_SECOND);
  }

  /**
   * Waits until another connection may begin. If many TLS handshakes began at once in an operator
   * that is short of processor time, all would time out, and so would their repetitions.
   *
   * <p>The caller must be a virtual thread. It then wakes up only when the handshakes that are
   * under way leave it a carrier thread, so that connections begin as fast as they are completed.
   */
  void awaitTurn() throws InterruptedException {
    turn.acquire();
    try {
      Thread.sleep(TURN);
    } finally {
      turn.release();
    }
  }

  /**
   * Waits until another agent may be polled.
   *
   * @param answers whether the agent will probably answer
   * @return to be released after the poll
   */
  Semaphore acquire(boolean answers) throws InterruptedException {
    var permits = answers ? answering : silent;
    permits.acquire();
    return permits;
  }
}
