package io.kserf.operator.agents.connection;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A broken network path: one agent does not reach a member over UDP or over TCP.
 *
 * @param from the agent that reports it
 * @param to the member
 * @param udp true for UDP, false for TCP
 * @param failures how often it was observed, without a long pause
 * @param lastSeen when it was last observed
 */
public record BlockedPath(String from, String to, boolean udp, int failures, Instant lastSeen) {
  /**
   * @param stats of the agent, by section and name
   */
  static List<BlockedPath> parse(Map<String, Map<String, String>> stats, String from, Instant now) {
    return Stream.of("udp", "tcp")
        .flatMap(transport -> parse(stats, transport, from, now))
        .toList();
  }

  private static Stream<BlockedPath> parse(
      Map<String, Map<String, String>> stats, String transport, String from, Instant now) {
    var ages = stats.getOrDefault(transport + "_failure_age_seconds", Map.of());
    return stats.getOrDefault(transport + "_failures", Map.of()).entrySet().stream()
        .map(
            failures ->
                new BlockedPath(
                    from,
                    failures.getKey(),
                    transport.equals("udp"),
                    Integer.parseInt(failures.getValue()),
                    now.minusSeconds(Long.parseLong(ages.getOrDefault(failures.getKey(), "0")))));
  }
}
