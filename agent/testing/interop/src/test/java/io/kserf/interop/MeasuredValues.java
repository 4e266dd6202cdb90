package io.kserf.interop;

import java.util.Arrays;
import java.util.stream.DoubleStream;

/** A series of measurements. */
record MeasuredValues(double[] sorted) {
  static MeasuredValues of(DoubleStream values) {
    double[] all = values.toArray();
    Arrays.sort(all);
    return new MeasuredValues(all);
  }

  /** The quantile for this share, from 0 to 1. */
  double at(double share) {
    return sorted[(int) Math.max(0, Math.ceil(share * sorted.length) - 1)];
  }
}
