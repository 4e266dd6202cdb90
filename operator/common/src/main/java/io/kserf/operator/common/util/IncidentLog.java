package io.kserf.operator.common.util;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import org.slf4j.Logger;

/**
 * Logs changes of state, in an amount that does not grow with the size of a failure. Not
 * thread-safe.
 *
 * <p>A control loop reports each abnormal state in every pass, and a line is written only when the
 * state is new. For each state, at most {@value #LINES_PER_MINUTE} lines are written per minute,
 * and one further line for each topic counts the rest.
 */
public final class IncidentLog {
  private static final int LINES_PER_MINUTE = 30;
  private static final Duration MINUTE = Duration.ofMinutes(1);

  private final Logger logger;
  private final String source;
  private final InstantSource clock;
  private final Map<Topic, Window> windows = new EnumMap<>(Topic.class);
  private Map<Key, String> previousStates = new HashMap<>();
  private Map<Key, String> states = new HashMap<>();

  /** What a line is about. */
  public enum Topic {
    CLUSTER("the cluster"),
    HEALTH("the health of nodes"),
    HEALING("new healings"),
    HELD("held actions"),
    TRAFFIC("traffic and node conditions"),
    FAILURE("failed requests");

    private final String title;

    Topic(String title) {
      this.title = title;
    }
  }

  private record Key(Topic topic, String subject) {}

  /** The lines of one topic within one minute. */
  private static final class Window {
    final Instant start;
    final Map<String, Integer> written = new HashMap<>();
    final Map<String, Integer> omitted = new TreeMap<>();

    Window(Instant start) {
      this.start = start;
    }
  }

  /**
   * @param source starts each line
   */
  public IncidentLog(Logger logger, String source, InstantSource clock) {
    this.logger = logger;
    this.source = source;
    this.clock = clock;
  }

  /**
   * Reports an abnormal state, and logs it unless the subject had it in the previous pass.
   *
   * @param state one of a few values, without names and numbers
   */
  public void report(Topic topic, String subject, String state, String line) {
    var key = new Key(topic, subject);
    states.put(key, state);
    if (!state.equals(previousStates.get(key)) && admit(topic, state)) {
      logger.warn("{}: {}", source, line);
    }
  }

  /**
   * Reports a normal state, and logs it if the subject had an abnormal one in the previous pass.
   */
  public void resolve(Topic topic, String subject, String state, String line) {
    if (previousStates.containsKey(new Key(topic, subject))) {
      event(topic, state, line);
    }
  }

  /**
   * Carries the subject's state over to the next pass, because this pass knows nothing about it.
   */
  public void keep(Topic topic, String subject) {
    states.computeIfAbsent(new Key(topic, subject), previousStates::get);
  }

  /**
   * Logs something that has happened once.
   *
   * @param kind one of a few values, without names and numbers
   */
  public void event(Topic topic, String kind, String line) {
    if (admit(topic, kind)) {
      logger.info("{}: {}", source, line);
    }
  }

  /**
   * Logs the first failure of each kind of request within a minute, and counts the others.
   *
   * @param request one of a few values, such as {@code reading Leases}
   */
  public void failure(String request, String reason) {
    if (admit(Topic.FAILURE, request)) {
      logger.warn("{}: {} has failed: {}", source, request, reason);
    }
  }

  /** Like {@link #failure}, for an unexpected exception, whose stack trace is logged. */
  public void error(String task, Throwable error) {
    if (admit(Topic.FAILURE, task)) {
      logger.error("{}: {} has failed unexpectedly", source, task, error);
    }
  }

  /** Forgets the subjects that this pass has not reported. */
  public void endPass() {
    previousStates = states;
    states = new HashMap<>();
    for (var topic : Topic.values()) {
      closeExpiredWindow(topic);
    }
  }

  private boolean admit(Topic topic, String kind) {
    closeExpiredWindow(topic);
    var window = windows.computeIfAbsent(topic, _ -> new Window(clock.instant()));
    int limit = topic == Topic.FAILURE ? 1 : LINES_PER_MINUTE;
    if (window.written.getOrDefault(kind, 0) == limit) {
      window.omitted.merge(kind, 1, Integer::sum);
      return false;
    }
    window.written.merge(kind, 1, Integer::sum);
    return true;
  }

  private void closeExpiredWindow(Topic topic) {
    var window = windows.get(topic);
    if (window == null || Instants.isWithin(window.start, MINUTE, clock.instant())) {
      return;
    }
    windows.remove(topic);
    if (!window.omitted.isEmpty()) {
      var counts =
          window.omitted.entrySet().stream().map(it -> it.getKey() + ": " + it.getValue()).toList();
      logger.warn(
          "{}: further lines about {} were left out in the last minute ({})",
          source,
          topic.title,
          String.join("; ", counts));
    }
  }
}
