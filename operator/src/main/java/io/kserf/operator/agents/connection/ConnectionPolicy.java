package io.kserf.operator.agents.connection;

import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.function.BooleanSupplier;

/**
 * How the operator checks agents that are not observers. It stays connected to up to {@value
 * #MAX_CONNECTIONS} agents. If there are more, it polls them over short connections, a few at a
 * time and {@value #POLLS_PER_SECOND} a second on average, so that neither memory nor handshakes
 * grow with the cluster. First polls and retries begin at up to 100 a second. Thread-safe.
 */
public final class ConnectionPolicy {
  /** The most agents to which the operator stays connected. */
  public static final int MAX_CONNECTIONS = 100;

  static final int POLLS_PER_SECOND = 10;

  /** For agents that answered their last request. */
  final ConnectionQueue answering = new ConnectionQueue(16);

  /**
   * For agents that were never asked or did not answer. Their timeouts must not delay the others.
   */
  final ConnectionQueue silent = new ConnectionQueue(64);

  /** For agents that others report failed: a rack without power must be noticed within seconds. */
  final ConnectionQueue urgent = new ConnectionQueue(64);

  private volatile int agentCount;

  /** Sets how many agents there are. */
  public void setAgentCount(int count) {
    agentCount = count;
  }

  /** Whether agents are polled over short connections. */
  public boolean isPolling() {
    return agentCount > MAX_CONNECTIONS;
  }

  /** The pause between two polls of one agent. */
  Duration pollInterval() {
    return Duration.ofSeconds(1).multipliedBy(agentCount).dividedBy(POLLS_PER_SECOND);
  }

  /**
   * Lets connections begin one after another. If many TLS handshakes began at once in an operator
   * that is short of processor time, all would time out, and so would their repetitions.
   */
  public static final class ConnectionQueue {
    /** The least time between the beginnings of two connections. */
    public static final Duration TURN = Duration.ofMillis(10);

    private final Semaphore turn = new Semaphore(1, true);
    private final Semaphore polls;

    private ConnectionQueue(int maxConcurrentPolls) {
      polls = new Semaphore(maxConcurrentPolls, true);
    }

    /**
     * Waits until another connection may begin. The caller must be a virtual thread: handshakes
     * occupy the carrier threads, so its sleep lasts longer if they are slow.
     */
    void awaitTurn() throws InterruptedException {
      turn.acquire();
      try {
        Thread.sleep(TURN);
      } finally {
        turn.release();
      }
    }

    /** Runs a poll in its turn, once few enough are under way, and returns its result. */
    boolean run(BooleanSupplier poll) throws InterruptedException {
      polls.acquire();
      try {
        awaitTurn();
        return poll.getAsBoolean();
      } finally {
        polls.release();
      }
    }
  }
}
