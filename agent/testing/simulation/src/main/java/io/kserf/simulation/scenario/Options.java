package io.kserf.simulation.scenario;

import io.kserf.swim.Pacing;
import io.kserf.swim.SwimConfig.Profile;
import java.time.Duration;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/**
 * The options of a run.
 *
 * @param nodes members of the cluster, at least 2
 * @param seed of everything that is random
 * @param runs how often the scenario runs, each time with the next seed
 * @param duration of each run in virtual time, if the scenario has no end of its own
 * @param serfPacing whether members gossip at Serf's pace instead of ahead of it
 * @param settings further options of this scenario, with a default for each key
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
      throw new IllegalArgumentException("--runs " + runs + " is not 1 or more");
    }
    if (!duration.isPositive()) {
      throw new IllegalArgumentException("--duration " + duration + " is not longer than zero");
    }
    settings = Collections.unmodifiableMap(new TreeMap<>(settings));
  }

  /** With the usual values of the others: profile LAN, seed 1. */
  static Options of(int nodes, int runs, Duration duration) {
    return new Options(nodes, 1, runs, duration, Profile.LAN, false, Map.of());
  }

  Options withNodes(int other) {
    return new Options(other, seed, runs, duration, profile, serfPacing, settings);
  }

  Options withSeed(long other) {
    return new Options(nodes, other, runs, duration, profile, serfPacing, settings);
  }

  Options withRuns(int other) {
    return new Options(nodes, seed, other, duration, profile, serfPacing, settings);
  }

  Options withDuration(Duration other) {
    return new Options(nodes, seed, runs, other, profile, serfPacing, settings);
  }

  Options withProfile(Profile other) {
    return new Options(nodes, seed, runs, duration, other, serfPacing, settings);
  }

  Options withSerfPacing(boolean other) {
    return new Options(nodes, seed, runs, duration, profile, other, settings);
  }

  /** The same with one more key, and its default value. */
  Options with(String key, Object value) {
    var more = new TreeMap<>(settings);
    more.put(key, String.valueOf(value));
    return new Options(nodes, seed, runs, duration, profile, serfPacing, more);
  }

  /**
   * Changes a setting of the scenario.
   *
   * @throws IllegalArgumentException if the scenario has no such key
   */
  Options set(String key, String value) {
    if (!settings.containsKey(key)) {
      throw new IllegalArgumentException(
          settings.isEmpty()
              ? "there is nothing to set here, not even " + key
              : "there is no '%s' to set (there are %s)".formatted(key, settings.keySet()));
    }
    return with(key, value);
  }

  /**
   * Checks that the cluster is large enough for the scenario.
   *
   * @throws IllegalArgumentException if it has fewer members
   */
  void requireNodes(int least) {
    if (nodes < least) {
      throw new IllegalArgumentException(
          "--nodes %d is too few: with these settings the scenario needs %d"
              .formatted(nodes, least));
    }
  }

  /** A setting that is a number. */
  double number(String key) {
    String value = settings.getOrDefault(key, "");
    try {
      return Double.parseDouble(value);
    } catch (NumberFormatException e) {
      throw new IllegalArgumentException("--set %s=%s is no number".formatted(key, value), e);
    }
  }

  /** A setting that is true or false. */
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
}
