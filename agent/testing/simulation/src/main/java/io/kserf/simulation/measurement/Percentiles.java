package io.kserf.simulation.measurement;

import java.util.ArrayList;
import java.util.List;

/** Times in milliseconds that were measured, and their percentiles. */
public final class Percentiles {
  private final List<Long> millis = new ArrayList<>();

  public void add(long value) {
    millis.add(value);
  }

  public int size() {
    return millis.size();
  }

  /** The smallest time that {@code percent} of all do not exceed; no number if there are none. */
  public Figure at(double percent) {
    if (millis.isEmpty()) {
      return Figure.seconds(Double.NaN);
    }
    return Figure.percentile(percent, millis.stream().mapToLong(Long::longValue));
  }
}
