package io.kserf.serf;

import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The parameters of a query, with Serf's names. The record is immutable: each setter returns a
 * modified copy.
 *
 * <pre>{@code
 * QueryParams.DEFAULT.tag("env", "^prod$").requestAck(true).timeout(Duration.ofSeconds(5))
 * }</pre>
 *
 * @param nodes the names of the target members; empty for all members
 * @param tags an RE2 expression for each tag. A target must match all of them
 * @param requestAck whether each target acknowledges the query immediately
 * @param relayFactor the number of other members that relay each response, from 0 to 255
 * @param timeout zero or negative for the default, which grows with the cluster. With the LAN
 *     profile it is 3.2 s for up to 9 members, 6.4 s for up to 99, 9.6 s for up to 999, and so on
 */
public record QueryParams(
    List<String> nodes,
    Map<String, String> tags,
    boolean requestAck,
    int relayFactor,
    Duration timeout) {

  /** Targets all members, requests no acks or relays, and uses the default timeout. */
  public static final QueryParams DEFAULT =
      new QueryParams(List.of(), Map.of(), false, 0, Duration.ZERO);

  public QueryParams {
    nodes = List.copyOf(nodes);
    tags = Map.copyOf(tags);
  }

  /** Targets only the members with these names. Replaces any names that were set before. */
  public QueryParams nodes(Collection<String> names) {
    return new QueryParams(List.copyOf(names), tags, requestAck, relayFactor, timeout);
  }

  /**
   * Adds a condition: the member's tag must match the expression. A missing tag counts as empty.
   *
   * @param expression an RE2 expression that can match anywhere in the value: {@code prod} also
   *     matches {@code preprod}, but {@code ^prod$} does not. A malformed expression matches no
   *     member
   */
  public QueryParams tag(String key, String expression) {
    var changed = new HashMap<>(tags);
    changed.put(key, expression);
    return new QueryParams(nodes, changed, requestAck, relayFactor, timeout);
  }

  public QueryParams requestAck(boolean on) {
    return new QueryParams(nodes, tags, on, relayFactor, timeout);
  }

  /**
   * Sends an extra copy of each response through this many other members. Use it on lossy networks.
   */
  public QueryParams relayFactor(int relays) {
    return new QueryParams(nodes, tags, requestAck, relays, timeout);
  }

  /** Sets how long to wait for responses. Each receiver also uses this timeout as its deadline. */
  public QueryParams timeout(Duration wait) {
    return new QueryParams(nodes, tags, requestAck, relayFactor, wait);
  }
}
