package io.kserf.simulation.measurement;

import java.util.ArrayList;
import java.util.List;

/** Collects times in milliseconds, and computes their percentiles. */
public final class Percentiles {
  private final List<Long> millis = new ArrayList<>();

  public void add(long value) {
    millis.add(value);
  }

  public int size() {
    return millis.size();
  }

  /** The nearest-rank percentile, or NaN if no time was recorded. */
  public Measurement at(double percent) {
    if (millis.isEmpty()) {
      return Measurement.seconds(Double.NaN);
    }
    return Measurement.percentile(percent, millis.stream().mapToLong(Long::longValue));
  }
}
