package io.kserf.daemon.log;

import io.kserf.swim.Log.Level;
import java.io.PrintStream;
import java.time.Clock;
import java.util.ArrayDeque;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * The agent's standard output. As text, it has Serf's format: headings after {@code ==> }, details
 * and log lines after four blanks, log lines held back until the agent runs. As JSON, each line is
 * an object, and is written at once. Writing never blocks: at most {@value #BACKLOG} lines wait for
 * a slow reader, the rest is dropped and counted.
 */
public final class ConsoleLog implements AutoCloseable {
  static final int BACKLOG = 8192;

  private static final String INDENT = "    ";
  private static final int MAX_HELD_LINES = 512;

  private final Clock clock;
  private final BoundedLogQueue<String> lines;
  private @Nullable Queue<String> heldLines = new ArrayDeque<>();
  private volatile LogFormat format;

  /**
   * @param format until another one is set
   */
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

  /** A heading with its level, which only JSON shows. */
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

  /** Written only as text. */
  public void emptyLine() {
    if (format == LogFormat.TEXT) {
      lines.add("");
    }
  }

  /** Shows a line of the log, or keeps it until {@link #release()}. */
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

  /** From now on log lines are shown, beginning with those that were held back. */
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

  /** Writes out what waits, for a second at most. */
  @Override
  public void close() {
    lines.close();
  }
}
