package io.kserf.rpc;

import io.kserf.rpc.protocol.RpcRequest;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * A query to the cluster, or a user event to some of its members. {@link #of} queries every member,
 * requests acks, and uses the agent's default timeout, which depends on the cluster's size.
 *
 * @param filterNodes the names of the members to query; empty for all members
 * @param filterTags regular expressions that a member's tags must match
 * @param relayFactor how many members relay a copy of each response, from 0 to 255
 * @param timeout zero selects the agent's default
 * @param event whether Kserf members deliver the message as a user event, which always requests
 *     acks. HashiCorp's agents send and deliver a plain query instead.
 */
public record RpcQuery(
    String name,
    byte[] payload,
    List<String> filterNodes,
    Map<String, String> filterTags,
    boolean requestAck,
    int relayFactor,
    Duration timeout,
    boolean event) {
  public static RpcQuery of(String name, byte[] payload) {
    return new RpcQuery(name, payload, List.of(), Map.of(), true, 0, Duration.ZERO, false);
  }

  /**
   * A query to which only those Kserf agents respond whose event handlers have problems. No handler
   * receives it.
   */
  public static RpcQuery forProblems() {
    var payload = "kserf-problems".getBytes(StandardCharsets.US_ASCII);
    return new RpcQuery("_serf_ping", payload, List.of(), Map.of(), false, 0, Duration.ZERO, false);
  }

  RpcRequest toRequest() {
    return new RpcRequest.Query(
        name, payload, filterNodes, filterTags, requestAck, relayFactor, timeout, event);
  }
}
