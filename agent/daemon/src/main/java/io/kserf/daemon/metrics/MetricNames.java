package io.kserf.daemon.metrics;

/**
 * Builds exported metric names from {@code serf-agent.} and the engine's name. Gauges that are sent
 * to a server also include the host name, because several hosts share the server.
 *
 * @param gaugePrefix the prefix of gauge names
 */
record MetricNames(String gaugePrefix) {
  private static final String PREFIX = "serf-agent.";

  /** Returns the names for an agent that does not send metrics to a server. */
  static MetricNames ofOneHost() {
    return new MetricNames(PREFIX);
  }

  /** Returns the names for an agent that shares a server with other agents. */
  static MetricNames of(String host) {
    return new MetricNames(PREFIX + host + ".");
  }

  /** The name of a counter or of samples. */
  String plain(String name) {
    return PREFIX + name;
  }

  String gauge(String name) {
    return gaugePrefix + name;
  }

  /**
   * Replaces spaces, as go-metrics does, and control characters. Parts of a name come from the
   * network, and a newline could forge a metric.
   */
  static String onOneLine(String name) {
    var line = new StringBuilder(name.length());
    for (char c : name.toCharArray()) {
      line.append(c == ' ' || Character.isISOControl(c) ? '_' : c);
    }
    return line.toString();
  }
}
