package io.kserf.swim;

import java.util.List;

/** Forwards each value to several receivers without allocating memory. */
final class TelemetryFanout implements Telemetry {
  private final Telemetry[] receivers;

  TelemetryFanout(List<? extends Telemetry> receivers) {
    this.receivers = receivers.toArray(Telemetry[]::new);
  }

  @Override
  public void count(String name, long by) {
    for (Telemetry telemetry : receivers) {
      telemetry.count(name, by);
    }
  }

  @Override
  public void sample(String name, double value) {
    for (Telemetry telemetry : receivers) {
      telemetry.sample(name, value);
    }
  }

  @Override
  public void gauge(String name, double value) {
    for (Telemetry telemetry : receivers) {
      telemetry.gauge(name, value);
    }
  }

  @Override
  public void countNamed(String name, String part) {
    for (Telemetry telemetry : receivers) {
      telemetry.countNamed(name, part);
    }
  }

  @Override
  public void sampleNamed(String name, String part, double value) {
    for (Telemetry telemetry : receivers) {
      telemetry.sampleNamed(name, part, value);
    }
  }
}
