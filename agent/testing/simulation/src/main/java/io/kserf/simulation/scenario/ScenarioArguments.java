package io.kserf.simulation.scenario;

import io.kserf.swim.SwimConfig.Profile;
import java.nio.file.Path;
import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Queue;

/**
 * The flags that change a scenario's defaults, and how the result is written.
 *
 * @param replay the command that runs the same once more
 */
record ScenarioArguments(Options options, boolean json, Optional<Path> page, String replay) {

  /**
   * @throws IllegalArgumentException if a flag or its value is invalid, with a message for the user
   */
  static ScenarioArguments parse(String scenario, List<String> words, Options defaults) {
    Queue<String> rest = new ArrayDeque<>(words);
    Options options = defaults;
    boolean json = false;
    Optional<Path> page = Optional.empty();
    var replayWords = new ArrayList<>(List.of("agent/bin/kserf-sim", scenario));
    while (!rest.isEmpty()) {
      String flag = rest.remove();
      switch (flag) {
        case "--json" -> json = true;
        case "--html" -> page = Optional.of(Path.of(value(flag, rest)));
        default -> {
          List<String> restBefore = List.copyOf(rest);
          options = apply(flag, rest, options);
          replayWords.add(flag);
          replayWords.addAll(restBefore.subList(0, restBefore.size() - rest.size()));
        }
      }
    }
    if (!replayWords.contains("--seed")) {
      replayWords.addAll(List.of("--seed", String.valueOf(options.seed())));
    }
    return new ScenarioArguments(options, json, page, String.join(" ", replayWords));
  }

  private static Options apply(String flag, Queue<String> rest, Options o) {
    return switch (flag) {
      case "--nodes" -> o.withNodes(number(flag, rest));
      case "--seed" -> o.withSeed(number(flag, rest));
      case "--runs" -> o.withRuns(number(flag, rest));
      case "--duration" -> o.withDuration(duration(flag, rest));
      case "--profile" -> o.withProfile(profile(flag, rest));
      case "--serf-pacing" -> o.withSerfPacing(true);
      case "--set" -> set(value(flag, rest), o);
      default -> throw new IllegalArgumentException("unknown flag " + flag);
    };
  }

  private static Options set(String setting, Options o) {
    int equals = setting.indexOf('=');
    if (equals < 0) {
      throw new IllegalArgumentException("--set " + setting + " is not key=value");
    }
    return o.set(setting.substring(0, equals), setting.substring(equals + 1));
  }

  private static String value(String flag, Queue<String> rest) {
    String value = rest.poll();
    if (value == null) {
      throw new IllegalArgumentException(flag + " needs a value");
    }
    return value;
  }

  private static int number(String flag, Queue<String> rest) {
    String value = value(flag, rest);
    try {
      return Integer.parseInt(value);
    } catch (NumberFormatException e) {
      throw new IllegalArgumentException(flag + " " + value + " is no whole number", e);
    }
  }

  /** {@code 90s}, {@code 10m}, {@code 2h}. */
  private static Duration duration(String flag, Queue<String> rest) {
    String value = value(flag, rest);
    try {
      return Duration.parse("PT" + value);
    } catch (DateTimeParseException e) {
      throw new IllegalArgumentException(
          flag + " " + value + " is no duration such as 90s, 10m or 2h", e);
    }
  }

  private static Profile profile(String flag, Queue<String> rest) {
    String value = value(flag, rest);
    return Arrays.stream(Profile.values())
        .filter(profile -> profile.name().equalsIgnoreCase(value))
        .findFirst()
        .orElseThrow(
            () ->
                new IllegalArgumentException(
                    "%s %s is none of %s"
                        .formatted(
                            flag,
                            value,
                            Arrays.stream(Profile.values())
                                .map(profile -> profile.name().toLowerCase(Locale.ROOT))
                                .toList())));
  }
}
