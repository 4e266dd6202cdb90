package io.kserf.simulation.scenario;

import io.kserf.swim.Pacing;
import io.kserf.swim.SwimConfig.Profile;
import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * The options of a run.
 *
 * @param nodes the number of members, at least 2
 * @param seed determines every random choice
 * @param runs how often the scenario runs, each time with the next seed
 * @param duration the virtual time per run, for scenarios that do not end by themselves
 * @param serfPacing whether members use Serf's gossip pacing instead of Kserf's
 * @param settings the options that are specific to the scenario
 */
record Options(
    int nodes,
    long seed,
    int runs,
    Duration duration,
    Profile profile,
    boolean serfPacing,
    Map<String, String> settings) {
  Options {
    if (nodes < 2 || nodes > 65_536) {
      throw new IllegalArgumentException("--nodes " + nodes + " is not in 2..65536");
    }
    if (runs < 1) {
      throw new IllegalArgumentException("--runs " + runs + " must be at least 1");
    }
    if (!duration.isPositive()) {
      throw new IllegalArgumentException("--duration " + duration + " must be positive");
    }
    settings = Collections.unmodifiableMap(new TreeMap<>(settings));
  }

  /** Creates options with the LAN profile and seed 1. */
  static Options of(int nodes, int runs, Duration duration) {
    return new Options(nodes, 1, runs, duration, Profile.LAN, false, Map.of());
  }

  /** Adds a scenario-specific setting with its default value. */
  Options with(String key, Object value) {
    var more = new TreeMap<>(settings);
    more.put(key, String.valueOf(value));
    return new Options(nodes, seed, runs, duration, profile, serfPacing, more);
  }

  /**
   * Checks that the cluster is large enough for the scenario.
   *
   * @throws IllegalArgumentException if it has fewer members
   */
  void requireNodes(int least) {
    if (nodes < least) {
      throw new IllegalArgumentException(
          "--nodes %d is too small: with these settings the scenario needs %d"
              .formatted(nodes, least));
    }
  }

  /** Reads a numeric setting. */
  double number(String key) {
    String value = settings.getOrDefault(key, "");
    try {
      return Double.parseDouble(value);
    } catch (NumberFormatException e) {
      throw new IllegalArgumentException("--set %s=%s is not a number".formatted(key, value), e);
    }
  }

  /** Reads a boolean setting. */
  boolean isOn(String key) {
    String value = settings.getOrDefault(key, "");
    if (!value.equals("true") && !value.equals("false")) {
      throw new IllegalArgumentException(
          "--set %s=%s is neither true nor false".formatted(key, value));
    }
    return Boolean.parseBoolean(value);
  }

  Pacing pacing() {
    return serfPacing ? Pacing.SERF : Pacing.EAGER;
  }

  /**
   * Returns these options, overridden by command-line flags.
   *
   * @throws IllegalArgumentException with a message for the user, if a flag or its value is invalid
   */
  Options withFlags(List<String> flags) {
    int nodes = this.nodes;
    long seed = this.seed;
    int runs = this.runs;
    Duration duration = this.duration;
    Profile profile = this.profile;
    var settings = new TreeMap<>(this.settings);
    for (Iterator<String> words = flags.iterator(); words.hasNext(); ) {
      String flag = words.next();
      switch (flag) {
        case "--nodes" -> nodes = value(flag, words, Integer::valueOf, "an integer");
        case "--seed" -> seed = value(flag, words, Long::valueOf, "an integer");
        case "--runs" -> runs = value(flag, words, Integer::valueOf, "an integer");
        case "--duration" ->
            duration =
                value(flag, words, Options::parseDuration, "a duration such as 90s, 10m or 2h");
        case "--profile" ->
            profile = value(flag, words, Options::parseProfile, "lan, wan, local or fast");
        case "--set" ->
            value(
                flag,
                words,
                text -> override(settings, text),
                "KEY=VALUE with one of " + settings.keySet());
        case "--serf-pacing" -> {} // It takes no value.
        default -> throw new IllegalArgumentException("unknown flag " + flag);
      }
    }
    return new Options(
        nodes, seed, runs, duration, profile, flags.contains("--serf-pacing"), settings);
  }

  private static <T> T value(
      String flag, Iterator<String> words, Function<String, T> parser, String expected) {
    if (!words.hasNext()) {
      throw new IllegalArgumentException(flag + " needs a value");
    }
    String text = words.next();
    try {
      return parser.apply(text);
    } catch (IllegalArgumentException | DateTimeParseException e) {
      throw new IllegalArgumentException("%s %s is not %s".formatted(flag, text, expected), e);
    }
  }

  private static Duration parseDuration(String text) {
    return Duration.parse("PT" + text);
  }

  private static Profile parseProfile(String text) {
    return Profile.valueOf(text.toUpperCase(Locale.ROOT));
  }

  /** Applies {@code KEY=VALUE} to an existing setting, and returns the previous value. */
  private static String override(Map<String, String> settings, String assignment) {
    String[] parts = assignment.split("=", 2);
    String previous = parts.length == 2 ? settings.replace(parts[0], parts[1]) : null;
    if (previous == null) {
      throw new IllegalArgumentException(assignment);
    }
    return previous;
  }
}
