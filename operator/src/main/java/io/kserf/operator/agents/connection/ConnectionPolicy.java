package io.kserf.operator.agents.connection;

import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;

/**
 * Decides how the operator checks agents that are not observers. It stays connected to up to
 * {@value #MAX_CONNECTIONS} agents. In a larger cluster it polls them over short-lived connections,
 * a few at a time and when the {@link PollSchedule} selects them. Each queue starts up to 100
 * connections per second. Thread-safe.
 */
public final class ConnectionPolicy {
  /** The maximum number of agents that the operator stays connected to. */
  public static final int MAX_CONNECTIONS = 100;

  /** The queue for agents that answered their last request. */
  final ConnectionQueue answering = new ConnectionQueue(16);

  /**
   * The queue for agents that were never polled or did not answer. Their timeouts must not delay
   * the others.
   */
  final ConnectionQueue silent = new ConnectionQueue(64);

  /**
   * The queue for agents that others report as failed. A rack that loses power must be noticed
   * within seconds.
   */
  final ConnectionQueue urgent = new ConnectionQueue(64);

  private volatile int agentCount;

  public void setAgentCount(int count) {
    agentCount = count;
  }

  /** Whether agents are polled over short connections. */
  public boolean isPolling() {
    return agentCount > MAX_CONNECTIONS;
  }

  /**
   * Staggers new connections. If many TLS handshakes started at once in an operator that is short
   * of CPU, they would all time out, and so would their retries.
   */
  public static final class ConnectionQueue {
    /** The minimum interval between the starts of two connections. */
    public static final Duration TURN = Duration.ofMillis(10);

    private final Semaphore turn = new Semaphore(1, true);
    private final Semaphore polls;

    private ConnectionQueue(int maxConcurrentPolls) {
      polls = new Semaphore(maxConcurrentPolls, true);
    }

    /**
     * Waits until another connection may start. The caller must be a virtual thread: handshakes
     * occupy the carrier threads, so slow handshakes lengthen the wait.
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
     * Runs a poll once it is its turn and the concurrency limit allows it, and returns its result.
     */
    <T> T run(Supplier<T> poll) throws InterruptedException {
      polls.acquire();
      try {
        awaitTurn();
        return poll.get();
      } finally {
        polls.release();
      }
    }
  }
}
