package io.kserf.daemon.metrics;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.temporal.ChronoField;
import java.util.List;
import java.util.Locale;
import java.util.TreeMap;

/** Formats intervals as go-metrics does on SIGUSR1, with one line per metric. */
final class IntervalText {
  private final MetricNames names;
  private final Instant start;
  private final DateTimeFormatter goTime;

  /**
   * @param start the start time of the process; Go appends the elapsed time to each timestamp
   */
  IntervalText(MetricNames names, Instant start, ZoneId zone) {
    this.names = names;
    this.start = start;
    goTime =
        new DateTimeFormatterBuilder()
            .appendPattern("uuuu-MM-dd HH:mm:ss")
            .appendFraction(ChronoField.NANO_OF_SECOND, 0, 9, true)
            .appendPattern(" xx zzz")
            .toFormatter(Locale.ROOT)
            .withZone(zone);
  }

  /** Writes gauges, counters and samples in the same order as go-metrics, each sorted by name. */
  String of(List<Interval> intervals) {
    var text = new StringBuilder();
    for (Interval interval : intervals) {
      var time = "[" + goTime.format(Instant.ofEpochMilli(interval.startMillis)) + "]";
      new TreeMap<>(interval.gauges)
          .forEach(
              (name, gauge) ->
                  text.append(line(time, 'G', names.gauge(name), decimal(gauge.last()))));
      new TreeMap<>(interval.counters)
          .forEach(
              (name, values) -> text.append(line(time, 'C', names.plain(name), textOf(values))));
      new TreeMap<>(interval.samples)
          .forEach(
              (name, values) -> text.append(line(time, 'S', names.plain(name), textOf(values))));
    }
    return text.toString();
  }

  private static String line(String time, char kind, String name, String value) {
    return "%s[%c] '%s': %s\n".formatted(time, kind, MetricNames.onOneLine(name), value);
  }

  private String textOf(Aggregate values) {
    var text = new StringBuilder("Count: ").append(values.getCount());
    if (values.standardDeviation() > 0) {
      text.append(" Min: ").append(decimal(values.getMin()));
      text.append(" Mean: ").append(decimal(values.getAverage()));
      text.append(" Max: ").append(decimal(values.getMax()));
      text.append(" Stddev: ").append(decimal(values.standardDeviation()));
    }
    Instant last = Instant.ofEpochMilli(values.lastMillis());
    text.append(" Sum: ").append(decimal(values.getSum()));
    text.append(" LastUpdated: ").append(goTime.format(last));
    double sinceStart = Duration.between(start, last).toMillis() / 1e3;
    return text + String.format(Locale.ROOT, " m=%+.9f", sinceStart);
  }

  private static String decimal(double value) {
    return String.format(Locale.ROOT, "%.3f", value);
  }
}
