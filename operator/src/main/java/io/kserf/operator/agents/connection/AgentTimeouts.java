package io.kserf.operator.agents.connection;

import java.time.Duration;

/**
 * How long the operator waits for agents.
 *
 * @param connect for a connection and its handshake
 * @param call for a request that an agent answers at once
 * @param verifyAlive for an answer of an agent that others report failed
 * @param slowCall for a request that needs gossip, or a join: more than the 10 s after which a dead
 *     address fails, so that the agent can report the reason
 * @param refresh between two requests to an agent that sends no events
 * @param debounce between an event and the request that follows it, as events come in bursts
 * @param backoffMin before the second attempt to connect
 * @param backoffMax between attempts to connect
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
