package io.kserf.daemon.log;

import io.kserf.swim.Log.Level;
import java.io.PrintStream;
import java.time.Clock;
import java.util.ArrayDeque;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * The agent's standard output. The text format is Serf's: headings start with {@code ==> }, other
 * lines are indented by four spaces, and log lines are held back until the agent runs. The JSON
 * format writes each line immediately as an object. Writing never blocks: up to {@value #BACKLOG}
 * lines are queued, and further lines are dropped and counted.
 */
public final class ConsoleLog implements AutoCloseable {
  static final int BACKLOG = 8192;

  private static final String INDENT = "    ";
  private static final int MAX_HELD_LINES = 512;

  private final Clock clock;
  private final BoundedLogQueue<String> lines;
  private @Nullable Queue<String> heldLines = new ArrayDeque<>();
  private volatile LogFormat format;

  public ConsoleLog(PrintStream out, LogFormat format, Clock clock) {
    this.format = format;
    this.clock = clock;
    lines =
        new BoundedLogQueue<>(
            BACKLOG, "kserf-console", out::println, out::flush, this::droppedLine);
  }

  /** Sets the format of all further lines. */
  public void setFormat(LogFormat format) {
    this.format = format;
  }

  public void heading(String text) {
    heading(Level.INFO, text);
  }

  /** Writes a heading. Only the JSON format shows its level. */
  public void heading(Level level, String text) {
    write(level, "==> ", text);
  }

  public void detail(String text) {
    write(Level.INFO, INDENT, text);
  }

  private void write(Level level, String prefix, String text) {
    lines.add(
        format == LogFormat.JSON
            ? JsonLine.of(clock.instant(), level, text.strip())
            : prefix + text);
  }

  /** Does nothing in the JSON format. */
  public void emptyLine() {
    if (format == LogFormat.TEXT) {
      lines.add("");
    }
  }

  /** Writes a log line, or holds it back until {@link #release()}. */
  public synchronized void logLine(LogLine line) {
    if (format == LogFormat.JSON) {
      lines.add(JsonLine.of(line));
      return;
    }
    String text = INDENT + line.text();
    if (heldLines == null) {
      lines.add(text);
    } else if (heldLines.size() < MAX_HELD_LINES) {
      heldLines.add(text);
    }
  }

  /** Writes the log lines that were held back, and stops holding back new ones. */
  public synchronized void release() {
    if (heldLines != null) {
      heldLines.forEach(lines::add);
      heldLines = null;
    }
  }

  private String droppedLine(long dropped) {
    String text = dropped + " lines were dropped: the reader was too slow";
    return format == LogFormat.JSON
        ? JsonLine.of(clock.instant(), Level.WARN, text)
        : INDENT + "(" + text + ")";
  }

  /** Waits up to five seconds for the queued lines to be written. */
  @Override
  public void close() {
    lines.close();
  }
}
