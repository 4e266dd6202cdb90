package io.kserf.interop;

/** The measurements of a cluster of real agents, each with Kserf's goal. */
enum ClusterFigure {
  EVENT("user event, until every agent has it", "ms", 0.1),
  FIRST_FLOOD("first flood after the start, of 100 events", "s", 0.1),
  FLOOD_OF_100("flood of 100 events, until the last is everywhere", "s", 0.1),
  FLOOD_OF_500("flood of 500 events, until the last is everywhere", "s", 0.1),
  LOST("events of both floods that did not come within 2 minutes", "", 1),
  CRASH("crash, until all have seen it", "s", 0.8),
  JOIN("join of all, until there is one view", "s", 0.5),
  RPC("RPC members per second", "", 1.5),
  IDLE("idle, of a core", "%", 1);

  private final String text;
  private final String unit;
  private final double goal;

  /**
   * @param goal the highest acceptable ratio of Kserf's result to HashiCorp's, or the lowest for a
   *     rate
   */
  ClusterFigure(String text, String unit, double goal) {
    this.text = text;
    this.unit = unit;
    this.goal = goal;
  }

  String text() {
    return unit.isEmpty() ? text : text + " [" + unit + "]";
  }

  String goal() {
    return (this == RPC ? "≥ " : "≤ ") + goal;
  }
}
