package io.kserf.operator.common.agents;

import java.time.Duration;

/**
 * How long the operator waits for agents.
 *
 * @param connect the timeout for a connection and its handshake
 * @param call the timeout for a request that an agent answers immediately
 * @param verifyAlive the timeout for an agent that other agents report as failed
 * @param slowCall the timeout for a join or a request that needs gossip. It exceeds the 10 s after
 *     which a dead address fails, so that the agent can report the reason
 * @param refresh the interval between requests to an agent that sends no events
 * @param debounce the delay between an event and the following request, because events come in
 *     bursts
 * @param backoffMin the delay before the second connection attempt
 * @param backoffMax the maximum delay between connection attempts
 */
public record AgentTimeouts(
    Duration connect,
    Duration call,
    Duration verifyAlive,
    Duration slowCall,
    Duration refresh,
    Duration debounce,
    Duration backoffMin,
    Duration backoffMax) {

  public static final AgentTimeouts DEFAULT =
      new AgentTimeouts(
          Duration.ofSeconds(2),
          Duration.ofSeconds(2),
          Duration.ofMillis(800),
          Duration.ofSeconds(15),
          Duration.ofSeconds(10),
          Duration.ofMillis(50),
          Duration.ofMillis(200),
          Duration.ofSeconds(10));
}
