package io.kserf.e2e;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The file to which {@code helper call} appends its requests. */
record RequestLog(Path file) {
  /** A request that has not ended after this time belongs to a client that has lost its power. */
  private static final Duration LONGEST_REQUEST = Duration.ofSeconds(11);

  private static final long RUNNING = 0;

  /**
   * Times are milliseconds since 1970. The start is also the ID of a write.
   *
   * @param timeline identifies the primary that has acknowledged a write, and increases with each
   *     promotion; for the kind {@code http-checksum}, it identifies the pod that has answered
   */
  record Request(long start, long end, boolean succeeded, int timeline) {}

  /**
   * What a client has lost.
   *
   * @param slow the requests that succeeded after more than a second
   * @param longestGap the longest time without a success, in seconds
   * @param lostWrites the acknowledged writes that the database no longer has
   */
  record Losses(int requests, int failed, int slow, double longestGap, int lostWrites) {
    static Losses of(List<Request> requests, Instant from, Instant to, int lostWrites) {
      var succeeded = requests.stream().filter(Request::succeeded).toList();
      long previous = from.toEpochMilli();
      long longest = 0;
      var ends = Stream.concat(succeeded.stream().map(Request::end), Stream.of(to.toEpochMilli()));
      for (long end : ends.sorted().toList()) {
        longest = Math.max(longest, end - previous);
        previous = end;
      }
      long slow = succeeded.stream().filter(request -> request.end - request.start > 1000).count();
      return new Losses(
          requests.size(),
          requests.size() - succeeded.size(),
          (int) slow,
          longest / 1e3,
          lostWrites);
    }
  }

  /** Returns the requests that started in this period, once they have ended. */
  List<Request> between(Instant from, Instant to) {
    return await("the requests in " + file + " have ended")
        .atMost(LONGEST_REQUEST.multipliedBy(2))
        .until(() -> read(from, to), requests -> requests.stream().noneMatch(RequestLog::mayRun))
        .stream()
        .filter(request -> request.end != RUNNING)
        .toList();
  }

  private static boolean mayRun(Request request) {
    return request.end == RUNNING
        && Instant.ofEpochMilli(request.start).plus(LONGEST_REQUEST).isAfter(Instant.now());
  }

  /** Whether the client is running, and all requests of the last seconds have succeeded quickly. */
  boolean isSteady() {
    var now = Instant.now();
    var requests = read(now.minusSeconds(3), now.minusMillis(500));
    return requests.size() >= 20 && requests.stream().allMatch(Request::succeeded);
  }

  /** Returns the requests that started in this period, including those that have not ended. */
  List<Request> read(Instant from, Instant to) {
    var byStart = new TreeMap<Long, Request>();
    try {
      for (var line : Files.exists(file) ? Files.readAllLines(file) : List.<String>of()) {
        var words = line.split(" ", 4);
        long start = Long.parseLong(words[0]);
        long end = words.length < 4 ? RUNNING : Long.parseLong(words[1]);
        boolean succeeded = end != RUNNING && words[2].equals("ok");
        byStart.put(
            start, new Request(start, end, succeeded, succeeded ? Integer.parseInt(words[3]) : 0));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return List.copyOf(byStart.subMap(from.toEpochMilli(), to.toEpochMilli()).values());
  }
}
