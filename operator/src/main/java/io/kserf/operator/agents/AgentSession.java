package io.kserf.operator.agents;

import io.kserf.operator.common.resources.ProblemException;
import io.kserf.rpc.RpcClient;
import io.kserf.rpc.RpcException;
import io.kserf.rpc.RpcQuery;
import io.kserf.rpc.protocol.RpcMember;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A connection to one agent for sending one message. Methods block, up to a deadline. Not
 * thread-safe.
 */
public final class AgentSession implements AutoCloseable {
  /** The reason of the condition if no alive member matches the target of a message. */
  public static final String NO_MATCHING_MEMBER = "NoMatchingMember";

  private final String agent;
  private final RpcClient client;
  private final Runnable release;
  private boolean ownsConnection = true;

  /**
   * @param release takes the connection back
   */
  AgentSession(String agent, RpcClient client, Runnable release) {
    this.agent = agent;
    this.client = client;
    this.release = release;
  }

  /** The name of the agent. */
  public String agent() {
    return agent;
  }

  /**
   * Sends a user event, unless the agent has recently sent an event with this ID.
   *
   * @throws RpcException if the agent refused the event or did not answer; in the latter case the
   *     event may have been sent
   */
  public Receipt broadcast(String id, String name, byte[] payload, boolean coalesce) {
    client.userEventOnce(id, name, payload, coalesce);
    return receipt(client.lamportTime());
  }

  private Receipt receipt(long lamportTime) {
    return new Receipt(agent, Instant.now().truncatedTo(ChronoUnit.MILLIS), lamportTime);
  }

  /**
   * Names of the alive members that match, as the agent sees them.
   *
   * @throws ProblemException if there are none
   * @throws RpcException if the agent does not answer
   */
  public Set<String> matchingMembers(RpcQuery request) {
    var names =
        client.members(request.filterTags(), "alive", "").stream()
            .map(RpcMember::name)
            .filter(name -> request.filterNodes().isEmpty() || request.filterNodes().contains(name))
            .collect(Collectors.toSet());
    if (names.isEmpty()) {
      throw ProblemException.temporary(
          NO_MATCHING_MEMBER,
          "agent %s sees no alive member that matches spec.memberSelector: the message is sent as soon as one matches"
              .formatted(agent));
    }
    return names;
  }

  /**
   * Sends a query. The connection stays open until its responses are collected.
   *
   * @param expected names of the members that should acknowledge it
   * @param ended is called when the query is over or lost; must not block
   * @throws RpcException as with {@link #broadcast}
   */
  public RunningQuery ask(RpcQuery request, Set<String> expected, Runnable ended) {
    var query = RunningQuery.start(client, request, this::receipt, expected, ended);
    ownsConnection = false;
    return query;
  }

  @Override
  public void close() {
    if (ownsConnection) {
      ownsConnection = false;
      release.run();
    }
  }

  /** An event or query that an agent has accepted and gossips. */
  public record Receipt(String sentBy, Instant sendTime, long lamportTime) {}
}
