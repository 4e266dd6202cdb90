package io.kserf.discovery.testing;

import java.time.Duration;
import java.util.Map;

/**
 * What a fault has cost one client.
 *
 * @param calls how many it made
 * @param errors of the calls that failed, and how often each occurred
 * @param slowest the longest call
 * @param noticed how long it took until the client no longer knew the server
 */
public record ClientReport(
    String client,
    ServerFault fault,
    int calls,
    Map<String, Integer> errors,
    Duration slowest,
    Duration noticed) {

  public int failed() {
    return errors.values().stream().mapToInt(Integer::intValue).sum();
  }

  /** A row of a table: client, fault, noticed after, failed calls, slowest call. */
  @Override
  public String toString() {
    return "| %s | %s | %.1f s | %d of %d | %.1f s |"
        .formatted(
            client, fault, noticed.toMillis() / 1e3, failed(), calls, slowest.toMillis() / 1e3);
  }
}
