package io.kserf.daemon.metrics;

import java.util.HashMap;
import java.util.Map;

/**
 * The metrics of one interval, by name. At most {@value #MAX_EXTERNAL_NAMES} names can come from
 * outside the agent, such as the names of user events.
 */
final class Interval {
  static final int MAX_EXTERNAL_NAMES = 64;

  final long startMillis;
  final Map<String, Aggregate> gauges = new HashMap<>();
  final Map<String, Aggregate> counters = new HashMap<>();
  final Map<String, Aggregate> samples = new HashMap<>();
  private int externalNames;

  Interval(long startMillis) {
    this.startMillis = startMillis;
  }

  /** Whether an external name can be added to these metrics. A new name counts toward the limit. */
  boolean admits(Map<String, Aggregate> metrics, String name) {
    return metrics.containsKey(name) || ++externalNames <= MAX_EXTERNAL_NAMES;
  }
}
