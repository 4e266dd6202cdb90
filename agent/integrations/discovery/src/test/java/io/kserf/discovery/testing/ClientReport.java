package io.kserf.discovery.testing;

import java.time.Duration;
import java.util.Map;

/**
 * The impact of a fault on one client.
 *
 * @param calls the number of calls
 * @param errors each error and how often it occurred
 * @param slowest the duration of the longest call
 * @param noticed the time until the client removed the server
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
