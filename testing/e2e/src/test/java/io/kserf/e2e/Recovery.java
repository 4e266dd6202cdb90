package io.kserf.e2e;

import io.kserf.e2e.RequestLog.Losses;
import io.kserf.e2e.RequestLog.Request;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.TreeMap;

/**
 * What one client has experienced in an {@link Outage}.
 *
 * @param lostWrites the acknowledged writes that the database no longer has
 * @param staleWrites the writes that a primary acknowledged after its successor had acknowledged
 *     one
 * @param load this machine's load average just before the outage
 */
record Recovery(Downtime downtime, int lostWrites, int staleWrites, double load) {
  /**
   * The time for which a client was not served.
   *
   * @param ended false if the client was still not served when the run ended, so that the time is a
   *     lower bound
   */
  record Downtime(double seconds, boolean ended) {
    /** The longest time without a successful request. */
    static Downtime of(List<Request> requests, Instant from, Instant to) {
      var served =
          requests.stream()
              .filter(request -> request.succeeded() && request.end() <= to.toEpochMilli())
              .toList();
      return new Downtime(
          Losses.of(served, from, to, 0).longestGap(),
          served.stream().anyMatch(request -> request.end() > to.minusSeconds(2).toEpochMilli()));
    }

    /**
     * The time until the last failed request started, even if other requests succeeded meanwhile.
     */
    static Downtime untilLastFailure(List<Request> requests, Instant from, Instant to) {
      long last =
          requests.stream()
              .filter(request -> !request.succeeded())
              .mapToLong(Request::start)
              .max()
              .orElse(from.toEpochMilli());
      return new Downtime(
          (last - from.toEpochMilli()) / 1e3, last < to.minusSeconds(2).toEpochMilli());
    }

    /** The median is a lower bound if it could grow with the runs that have not ended. */
    static Downtime median(List<Downtime> runs) {
      double least = Times.median(runs, Downtime::seconds);
      double most = Times.median(runs, run -> run.ended ? run.seconds : Double.POSITIVE_INFINITY);
      return new Downtime(least, least == most);
    }

    @Override
    public String toString() {
      return String.format(Locale.ROOT, "%s%.1f s", ended ? "" : "more than ", seconds);
    }
  }

  static int countStaleWrites(List<Request> ofClient, List<Request> ofAllClients) {
    var firstByTimeline = new TreeMap<Integer, Long>();
    ofAllClients.forEach(write -> firstByTimeline.merge(write.timeline(), write.end(), Math::min));
    return (int)
        ofClient.stream()
            .filter(write -> write.timeline() > 0)
            .filter(
                write ->
                    firstByTimeline.tailMap(write.timeline(), false).values().stream()
                        .anyMatch(first -> first <= write.end()))
            .count();
  }
}
