package io.kserf.cli.doctor;

import static io.kserf.cli.doctor.Finding.fail;
import static io.kserf.cli.doctor.Finding.ok;
import static io.kserf.cli.doctor.Finding.warn;

import io.kserf.webhook.HttpTarget;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Clock;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.List;

/**
 * Compares a peer's clock with this host's, using the {@code Date} header of an HTTP response.
 *
 * @param address the {@code -http-addr} of the peer's agent
 */
record PeerClockCheck(String address, Clock clock) {
  /**
   * This exceeds the skew between two synchronised clocks plus the rounding error of the header.
   */
  static final Duration MAX_DIFFERENCE = Duration.ofSeconds(2);

  private static final Duration TIMEOUT = Duration.ofSeconds(3);

  /** The header is truncated to whole seconds, so on average it is half a second behind. */
  private static final Duration HALF_A_SECOND = Duration.ofMillis(500);

  List<Finding> run() {
    String check = "clock " + address;
    try {
      var uri = URI.create("http://" + address + "/q/health/live");
      var request = HttpTarget.request(uri).timeout(TIMEOUT).build();
      try (HttpClient http = HttpClient.newBuilder().connectTimeout(TIMEOUT).build()) {
        Instant before = clock.instant();
        var response = http.send(request, BodyHandlers.discarding());
        Instant after = clock.instant();
        String date = response.headers().firstValue("date").orElse("");
        return List.of(of(check, date, before, after));
      }
    } catch (IOException | IllegalArgumentException e) {
      return List.of(
          fail(
              check,
              "no HTTP response: " + (e.getMessage() == null ? "refused" : e.getMessage()),
              "check that this is the peer's -http-addr"));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return List.of();
    }
  }

  static Finding of(String check, String date, Instant before, Instant after) {
    Instant there;
    try {
      there = ZonedDateTime.parse(date, DateTimeFormatter.RFC_1123_DATE_TIME).toInstant();
    } catch (DateTimeException e) {
      return warn(check, "the response has no date", "check that this is the peer's -http-addr");
    }
    Instant here = before.plus(Duration.between(before, after).dividedBy(2));
    Duration ahead = Duration.between(here, there.plus(HALF_A_SECOND));
    String found =
        "%.1f s %s this host, accurate to 0.5 s"
            .formatted(ahead.abs().toMillis() / 1e3, ahead.isNegative() ? "behind" : "ahead of");
    return ahead.abs().compareTo(MAX_DIFFERENCE) <= 0
        ? ok(check, found)
        : warn(check, found, "synchronise both hosts with NTP (systemd-timesyncd, chrony)");
  }
}
