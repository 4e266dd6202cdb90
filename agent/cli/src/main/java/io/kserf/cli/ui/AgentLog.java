package io.kserf.cli.ui;

import io.kserf.rpc.protocol.RpcEvent;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Extracts from an agent's log what its event stream lacks: past events, and gossip key changes.
 * Both Kserf's and HashiCorp's agents send their last 512 log lines to a new monitor.
 */
final class AgentLog {
  private static final Pattern LINE =
      Pattern.compile("(\\d{4}/\\d\\d/\\d\\d \\d\\d:\\d\\d:\\d\\d) \\[INFO] (.*)");
  private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyy/MM/dd HH:mm:ss");

  private static final Pattern MEMBER_EVENT =
      Pattern.compile(
          "serf: EventMember(Join|Leave|Unreachable|Reachable|Failed|Update|Reap)(?: \\(forced\\))?: (.+)");

  /** Names may contain spaces. The member's address follows the name, except in these events. */
  private static final Set<String> WITHOUT_ADDRESS = Set.of("update", "reap");

  private static final Pattern MESSAGE =
      Pattern.compile("agent: Received event: (user|query)(?:-event)?: (.*)");

  /** Keys are changed by internal queries, which agents do not stream as events. */
  private static final Pattern KEY_QUERY =
      Pattern.compile("serf: Received ((?:install|use|remove)-key) query");

  private static final String NEW_CLIENT = "agent.ipc: Accepted client: ";

  /** If no line arrives for this long, the agent has sent all of its past lines. */
  private static final Duration END = Duration.ofMillis(300);

  private static final int MAX_LINES = 1000;

  /** Time zone offsets are multiples of 15 minutes. */
  private static final long ZONE_STEP_SECONDS = 900;

  private final Consumer<RpcEvent> keyQueries;
  private final BlockingQueue<String> received = new LinkedBlockingQueue<>(MAX_LINES);
  private boolean isPastRead; // guarded by this

  /**
   * @param keyQueries receives the key changes that are logged after {@link #readPast}
   */
  AgentLog(Consumer<RpcEvent> keyQueries) {
    this.keyQueries = keyQueries;
  }

  void onLine(String line) {
    synchronized (this) {
      if (!isPastRead) {
        received.offer(line);
        return;
      }
    }
    Matcher parts = LINE.matcher(line);
    if (parts.matches()) {
      keyQuery(parts.group(2)).ifPresent(keyQueries);
    }
  }

  /**
   * Returns the query that changed the agent's keys, if the message reports one.
   *
   * @param message a log line without its time and level
   */
  private static Optional<RpcEvent.Query> keyQuery(String message) {
    Matcher query = KEY_QUERY.matcher(message);
    return query.matches()
        ? Optional.of(new RpcEvent.Query(0, 0, "_serf_" + query.group(1), new byte[0]))
        : Optional.empty();
  }

  /**
   * Returns the events logged so far as JSON objects, oldest first. The log does not contain the
   * payloads of user events.
   *
   * @param connected when this client connected to the agent
   */
  List<Map<String, Object>> readPast(Instant connected) {
    var log = new ArrayList<String>();
    try {
      String line = received.poll(END.toMillis(), TimeUnit.MILLISECONDS);
      while (line != null && log.size() < MAX_LINES) {
        log.add(line);
        line = received.poll(END.toMillis(), TimeUnit.MILLISECONDS);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    synchronized (this) {
      received.drainTo(log);
      isPastRead = true;
    }
    return parse(log, connected);
  }

  /**
   * The log uses the agent's local time. Its zone is derived from the line that reports the last
   * client, which connected at {@code lastClient}.
   */
  private static List<Map<String, Object>> parse(List<String> log, Instant lastClient) {
    List<Matcher> lines = log.stream().map(LINE::matcher).filter(Matcher::matches).toList();
    ZoneOffset zone = ZoneOffset.UTC;
    for (Matcher line : lines) {
      if (line.group(2).startsWith(NEW_CLIENT)) {
        zone = zoneOf(LocalDateTime.parse(line.group(1), TIME), lastClient);
      }
    }
    List<Map<String, Object>> events = new ArrayList<>();
    for (Matcher line : lines) {
      Instant time = LocalDateTime.parse(line.group(1), TIME).toInstant(zone);
      event(line.group(2)).ifPresent(event -> events.add(withTime(event, time)));
    }
    return events;
  }

  static Map<String, Object> withTime(Map<String, Object> event, Instant time) {
    event.put("time", time.toString());
    return event;
  }

  private static ZoneOffset zoneOf(LocalDateTime local, Instant actual) {
    double seconds = Duration.between(actual, local.toInstant(ZoneOffset.UTC)).toSeconds();
    long offset = Math.round(seconds / ZONE_STEP_SECONDS) * ZONE_STEP_SECONDS;
    return ZoneOffset.ofTotalSeconds(Math.toIntExact(offset));
  }

  /** Returns the event in a log message as a JSON object without a time, if there is one. */
  private static Optional<Map<String, Object>> event(String message) {
    Matcher member = MEMBER_EVENT.matcher(message);
    if (member.matches()) {
      String kind = member.group(1).toLowerCase(Locale.ROOT);
      String rest = member.group(2);
      String name = WITHOUT_ADDRESS.contains(kind) ? rest : rest.replaceFirst(" \\S+$", "");
      return Optional.of(memberEvent("member-" + kind, List.of(name)));
    }
    Matcher sent = MESSAGE.matcher(message);
    return sent.matches()
        ? Optional.of(message(sent.group(1), sent.group(2), ""))
        : keyQuery(message).map(query -> message("query", query.name(), ""));
  }

  static Map<String, Object> memberEvent(String event, List<String> members) {
    return new TreeMap<>(Map.of("event", event, "members", members));
  }

  static Map<String, Object> message(String event, String name, String payload) {
    return new TreeMap<>(Map.of("event", event, "name", name, "payload", payload));
  }
}
