package io.kserf.daemon.log;

import io.kserf.swim.Log;
import java.time.Instant;

/**
 * A log line.
 *
 * @param text the line in Serf's format, with time and level but without a newline
 * @param message the part of {@code text} that starts with the component
 */
public record LogLine(Instant time, Log.Level level, String text, String message) {

  /** Whether the line's level is at least {@code lowest}. */
  public boolean passes(Log.Level lowest) {
    return level.compareTo(lowest) >= 0;
  }
}
