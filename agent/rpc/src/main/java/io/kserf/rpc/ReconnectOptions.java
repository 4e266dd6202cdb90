package io.kserf.rpc;

import java.time.Duration;
import java.util.List;

/**
 * Configures an {@link RpcReconnector}.
 *
 * @param agents one or more equivalent agents. They are tried in order, starting with the agent
 *     that was reached last. The first agent's call timeout also limits the wait for a connection.
 * @param pauseMin the pause after the first round in which no agent was reached. Each later pause
 *     is twice as long, and jitter shortens every pause by up to half.
 * @param pauseMax the longest pause
 */
public record ReconnectOptions(List<RpcOptions> agents, Duration pauseMin, Duration pauseMax) {
  public ReconnectOptions {
    agents = List.copyOf(agents);
    if (agents.isEmpty()) {
      throw new IllegalArgumentException("the address of at least one agent is required");
    }
    if (!pauseMin.isPositive() || pauseMin.compareTo(pauseMax) > 0) {
      throw new IllegalArgumentException(
          "pauseMin (%s) must be positive and at most pauseMax (%s)".formatted(pauseMin, pauseMax));
    }
  }

  /** Returns options with pauses from 0.5 s to 30 s. */
  public static ReconnectOptions of(RpcOptions... agents) {
    return new ReconnectOptions(List.of(agents), Duration.ofMillis(500), Duration.ofSeconds(30));
  }

  public ReconnectOptions withPauses(Duration min, Duration max) {
    return new ReconnectOptions(agents, min, max);
  }
}
