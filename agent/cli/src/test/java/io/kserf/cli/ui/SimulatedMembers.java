package io.kserf.cli.ui;

import io.kserf.rpc.protocol.RpcComparison;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;

/**
 * Simulated members for the web page, in racks within three zones that are 8, 12 and 20 ms apart.
 */
final class SimulatedMembers {
  private static final double[][] ZONES = {{0, 0}, {0.008, 0}, {0.009, 0.012}};

  private final Instant start = Instant.now();
  private final Random drift = new Random(1);
  private final Map<String, Map<String, Object>> members = new TreeMap<>();
  private final ClusterFeed feed = new ClusterFeed();

  SimulatedMembers(int size) {
    for (int i = 1; i <= size; i++) {
      put(i, "alive");
    }
    publish();
  }

  ClusterFeed feed() {
    return feed;
  }

  RpcComparison compare() {
    throw new UnsupportedOperationException("simulated members cannot be asked");
  }

  /** Adds or changes a member. The page sees it after {@link #publish}. */
  void put(int number, String status) {
    var place = new Random(number);
    double[] zone = ZONES[number % ZONES.length];
    locate(number, status, zone[0] + near(place), zone[1] + near(place));
  }

  /**
   * Most members are within a millisecond of each other. Like real coordinates, these always drift.
   */
  private double near(Random place) {
    return 0.0005 * place.nextGaussian() + 0.00001 * drift.nextGaussian();
  }

  /** Adds or changes a member that claims to be at the given position. */
  void locate(int number, String status, double x, double y) {
    put("web" + number, number, status, String.valueOf((char) ('a' + number % ZONES.length)), x, y);
  }

  /** Adds or changes a member with any name and zone. */
  void put(String name, int number, String status, String zone, double x, double y) {
    members.put(
        name,
        Map.of(
            "name", name,
            "addr", "10.0.%d.%d:7946".formatted(number / 250, number % 250 + 1),
            "status", status,
            "protocol", Map.of("max", 5, "min", 2, "version", 5),
            "tags",
                Map.of(
                    "role",
                    number % 4 == 0 ? "db" : "web",
                    "version",
                    number % 5 == 0 ? "1.9" : "1.10",
                    "zone",
                    zone),
            "coordinate",
                Map.of(
                    "vec",
                    List.of(x, y, 0, 0, 0, 0, 0, 0),
                    "error",
                    0.1,
                    "adjustment",
                    0,
                    "height",
                    0.0001)));
  }

  /** Replaces the tags of a member. */
  void setTags(int number, Map<String, String> tags) {
    setField(number, "tags", tags);
  }

  /** Makes an alive member unreachable, as the agent reports it. */
  void makeUnreachable(int number) {
    setField(number, "unreachable", true);
  }

  private void setField(int number, String field, Object value) {
    var member = new TreeMap<>(members.get("web" + number));
    member.put(field, value);
    members.put("web" + number, member);
  }

  /** Reports a member event immediately. */
  void tell(Duration ago, String event, String member) {
    addEvent(ago, Map.of("event", event, "members", List.of(member)));
  }

  /** Reports a query immediately. */
  void tellOfQuery(Duration ago, String name) {
    addEvent(ago, Map.of("event", "query", "name", name, "payload", ""));
  }

  /** Reports an operator Event immediately. */
  void tellFromOperator(Duration ago, String reason, String healing, String note) {
    addEvent(ago, Map.of("event", "operator", "reason", reason, "healing", healing, "note", note));
  }

  private void addEvent(Duration ago, Map<String, Object> event) {
    var timed = new TreeMap<>(event);
    timed.put("time", start.minus(ago).toString());
    feed.update(before -> before.withEvent(timed));
  }

  void publish() {
    publishFrom("10.0.0.1:7373");
  }

  /** Publishes the members as another agent sees them. */
  void publishFrom(String agent) {
    feed.update(before -> before.withMembers(agent, new TreeMap<>(members)));
  }
}
