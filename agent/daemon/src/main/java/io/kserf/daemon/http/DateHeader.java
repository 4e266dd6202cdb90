package io.kserf.daemon.http;

import io.quarkus.vertx.http.runtime.filters.Filters;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;

/**
 * Adds the {@code Date} header to every response, as HTTP requires of a server with a clock (RFC
 * 9110, section 6.6.1). {@code kserf doctor} compares clocks by it.
 */
@Singleton
final class DateHeader {
  private static final int PRIORITY = 10;

  void register(@Observes Filters filters) {
    filters.register(
        exchange -> {
          exchange.response().putHeader("Date", now());
          exchange.next();
        },
        PRIORITY);
  }

  private static String now() {
    return DateTimeFormatter.RFC_1123_DATE_TIME.format(ZonedDateTime.now(ZoneOffset.UTC));
  }
}
