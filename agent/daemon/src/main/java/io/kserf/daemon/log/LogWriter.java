package io.kserf.daemon.log;

import io.kserf.swim.Log;
import java.time.Clock;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.format.DateTimeFormatter;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The agent's log, in Serf's format {@code YYYY/MM/DD HH:MM:SS [LEVEL] component: text}. Passes
 * each line to the listeners, and keeps the last {@value #MAX_REPLAYED_LINES} lines for new
 * monitors regardless of the console's level. Thread-safe; listeners must not block.
 */
public final class LogWriter implements Log {
  /** How many earlier lines a new monitor receives. */
  public static final int MAX_REPLAYED_LINES = 512;

  private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyy/MM/dd HH:mm:ss");

  private final Clock clock;
  private final Deque<LogLine> remembered = new ArrayDeque<>(MAX_REPLAYED_LINES);
  private final List<Listener> listeners = new ArrayList<>();
  private volatile Level lowest = Level.DEBUG;
  private volatile Second second = new Second(Long.MIN_VALUE, "");

  public LogWriter(Clock clock) {
    this.clock = clock;
  }

  /** A formatted timestamp, cached because many lines share it during a burst of events. */
  private record Second(long epochSecond, String text) {}

  private record Listener(Level lowest, Consumer<LogLine> lines) {}

  /** Removes the listener. */
  public interface Registration {
    void cancel();
  }

  @Override
  public void log(Level level, Supplier<String> message) {
    if (level.compareTo(lowest) < 0) {
      return;
    }
    Instant now = clock.instant();
    String text = singleLine(message.get());
    var line = new LogLine(now, level, timeOf(now) + " [" + level + "] " + text, text);
    synchronized (this) {
      if (remembered.size() == MAX_REPLAYED_LINES) {
        remembered.removeFirst();
      }
      remembered.addLast(line);
      for (Listener listener : listeners) {
        if (line.passes(listener.lowest)) {
          listener.lines.accept(line);
        }
      }
    }
  }

  private String timeOf(Instant now) {
    Second last = second;
    if (last.epochSecond != now.getEpochSecond()) {
      String text = TIME.format(LocalDateTime.ofInstant(now, clock.getZone()));
      last = new Second(now.getEpochSecond(), text);
      second = last;
    }
    return last.text;
  }

  /** Passes on the remembered lines, then each new one, without a gap between them. */
  public synchronized Registration replayAndFollow(Level from, Consumer<LogLine> lines) {
    remembered.stream().filter(line -> line.passes(from)).forEach(lines);
    return follow(from, lines);
  }

  /** Passes on each new line whose level is at least {@code from}. */
  public synchronized Registration follow(Level from, Consumer<LogLine> lines) {
    var listener = new Listener(from, lines);
    listeners.add(listener);
    updateLowest();
    return () -> remove(listener);
  }

  private synchronized void remove(Listener listener) {
    listeners.removeIf(candidate -> candidate == listener);
    updateLowest();
  }

  /**
   * Trace lines are only created if a listener wants them: they would displace all other remembered
   * lines.
   */
  private void updateLowest() {
    boolean trace = listeners.stream().anyMatch(listener -> listener.lowest == Level.TRACE);
    lowest = trace ? Level.TRACE : Level.DEBUG;
  }

  /** Names and payloads come from the network, and a newline in one could forge a log line. */
  static String singleLine(String text) {
    return text.chars().anyMatch(Character::isISOControl)
        ? text.strip().replaceAll("[ \t\r\n]+", " ").replaceAll("\\p{Cc}", "?")
        : text;
  }
}
