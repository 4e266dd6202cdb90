package io.kserf.simulation.scenario;

import java.util.ArrayList;
import java.util.List;

/**
 * Curves over time.
 *
 * @param title what is drawn
 * @param yLabel what goes up, with its unit; time in seconds goes to the right
 */
record Chart(String title, String yLabel, List<Curve> curves) {
  Chart(String title, String yLabel) {
    this(title, yLabel, new ArrayList<>());
  }

  /** One curve, empty at first. */
  Curve curve(String name) {
    var curve = new Curve(name, new ArrayList<>());
    curves.add(curve);
    return curve;
  }

  /** A curve that stays at each value until the next point. */
  record Curve(String name, List<Point> points) {
    void point(double seconds, double value) {
      points.add(new Point(seconds, value));
    }
  }

  record Point(double seconds, double value) {}
}
