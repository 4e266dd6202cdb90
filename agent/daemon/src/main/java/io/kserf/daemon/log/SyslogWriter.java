package io.kserf.daemon.log;

import io.kserf.swim.Log.Level;
import java.io.IOException;

/**
 * Sends the agent's log to syslog without the time and level, as Serf does. Writing never blocks:
 * up to {@value #BACKLOG} lines are queued, and further lines are dropped and counted.
 */
public final class SyslogWriter implements AutoCloseable {
  static final int BACKLOG = 1024;

  private static final String TAG = "serf";

  private static final int ERROR = 3;
  private static final int WARNING = 4;
  private static final int NOTICE = 5;
  private static final int INFORMATIONAL = 6;
  private static final int DEBUG = 7;

  private final BoundedLogQueue<Line> lines;

  private record Line(int severity, String text) {}

  SyslogWriter(Syslog syslog) {
    lines =
        new BoundedLogQueue<>(
            BACKLOG,
            "kserf-syslog",
            line -> syslog.write(line.severity(), line.text()),
            () -> {},
            dropped -> new Line(WARNING, dropped + " lines were dropped: syslog was too slow"));
  }

  /**
   * Connects to the daemon of this machine.
   *
   * @throws IOException if there is none
   */
  public static SyslogWriter open(Facility facility) throws IOException {
    return new SyslogWriter(LibcSyslog.open(TAG, facility));
  }

  public void write(LogLine line) {
    lines.add(new Line(severityOf(line.level()), line.message()));
  }

  /** As in Serf, DEBUG becomes informational, and INFO becomes a notice. */
  static int severityOf(Level level) {
    return switch (level) {
      case TRACE -> DEBUG;
      case DEBUG -> INFORMATIONAL;
      case INFO -> NOTICE;
      case WARN -> WARNING;
      case ERR -> ERROR;
    };
  }

  /** Waits up to five seconds for the queued lines to be written. */
  @Override
  public void close() {
    lines.close();
  }
}
