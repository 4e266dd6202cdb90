package io.kserf.operator.agents;

import io.kserf.api.v1alpha1.common.MemberSelector;
import io.kserf.rpc.RpcQuery;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * A query, or a user event that is sent as a query.
 *
 * @param event whether members deliver it as a user event, so that acknowledging it is enough
 * @param relayFactor how many other members relay a copy of each answer
 * @param timeout zero for the agent's default
 */
public record QueryRequest(
    String name,
    byte[] payload,
    Map<String, String> tags,
    List<String> nodes,
    boolean event,
    int relayFactor,
    Duration timeout) {

  /** A query to the members that match. */
  public static QueryRequest query(
      String name, byte[] payload, MemberSelector target, int relayFactor, Duration timeout) {
    return new QueryRequest(
        name, payload, wholeValueFilters(target), target.nodes(), false, relayFactor, timeout);
  }

  /** A user event for some members, which they only acknowledge. */
  public static QueryRequest event(String name, byte[] payload, MemberSelector target) {
    return new QueryRequest(
        name, payload, wholeValueFilters(target), target.nodes(), true, 0, Duration.ZERO);
  }

  /**
   * Anchors the expressions, because Serf's filters also match substrings and a target must match
   * the whole value.
   */
  private static Map<String, String> wholeValueFilters(MemberSelector target) {
    return target.tags().entrySet().stream()
        .collect(Collectors.toMap(Map.Entry::getKey, tag -> "^(?:" + tag.getValue() + ")$"));
  }

  RpcQuery toRpc() {
    return new RpcQuery(name, payload, nodes, tags, true, relayFactor, timeout, event);
  }

  /** Whether the target includes this name. Tags are not checked. */
  boolean targets(String member) {
    return nodes.isEmpty() || nodes.contains(member);
  }
}
