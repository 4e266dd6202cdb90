package io.kserf.swim;

import java.util.List;

/**
 * Receives the metrics of an instance. Metrics use Serf's dotted names, such as {@code
 * memberlist.udp.sent}. All calls come from the instance's thread.
 */
public interface Telemetry {
  /** Adds to a counter. */
  void count(String name, long by);

  /**
   * Adds an observation to a distribution. The unit depends on the metric: bytes, milliseconds or a
   * queue depth.
   */
  void sample(String name, double value);

  /** Sets a gauge. */
  void gauge(String name, double value);

  /**
   * Increments a counter and a named part of it, such as the count for one user event name. Part
   * names come from the network and are unbounded, so they are ignored unless an implementation
   * limits them.
   */
  default void countNamed(String name, String part) {
    count(name, 1);
  }

  /** Adds an observation for a named part of a distribution, such as one script. */
  default void sampleNamed(String name, String part, double value) {
    sample(name, value);
  }

  /** Returns telemetry that discards all values. */
  static Telemetry none() {
    return all(List.of());
  }

  /** Returns telemetry that forwards all values to each of the receivers, in order. */
  static Telemetry all(List<? extends Telemetry> each) {
    return each.size() == 1 ? each.getFirst() : new TelemetryFanout(List.copyOf(each));
  }
}
