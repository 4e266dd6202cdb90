package io.kserf.operator.agents.connection;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * A broken network path: one agent cannot reach a member over UDP or over TCP.
 *
 * @param from the agent that reports the path
 * @param to the member that it cannot reach
 * @param udp true for UDP, false for TCP
 * @param failures the number of recent failures
 * @param lastSeen when the last failure occurred
 */
public record BlockedPath(String from, String to, boolean udp, int failures, Instant lastSeen) {
  /** Reads the broken paths from an agent's statistics. */
  static List<BlockedPath> parse(Map<String, Map<String, String>> stats, String from, Instant now) {
    var paths = new ArrayList<BlockedPath>();
    for (var transport : List.of("udp", "tcp")) {
      var ages = stats.getOrDefault(transport + "_failure_age_seconds", Map.of());
      for (var failures : stats.getOrDefault(transport + "_failures", Map.of()).entrySet()) {
        var to = failures.getKey();
        int count = Integer.parseInt(failures.getValue());
        var lastSeen = now.minusSeconds(Long.parseLong(ages.getOrDefault(to, "0")));
        paths.add(new BlockedPath(from, to, transport.equals("udp"), count, lastSeen));
      }
    }
    return paths;
  }
}
