package io.kserf.serf.snapshot;

import io.kserf.swim.Address;
import io.kserf.swim.Log;
import io.kserf.swim.msgpack.GoString;
import io.kserf.swim.table.Member;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.OptionalLong;
import java.util.regex.Pattern;

/**
 * Parses a snapshot. Malformed lines are skipped. A last line without a line break comes from an
 * incomplete write and is ignored.
 */
public final class SnapshotParser {
  /** No valid line is this long, because a name must fit into a gossip packet. */
  static final int MAX_LINE_BYTES = 64 * 1024;

  /** Keeps a file that is not a snapshot from flooding the log. */
  static final int MAX_WARNINGS = 10;

  private static final Pattern DIGITS = Pattern.compile("[0-9]+");

  private final boolean rejoinAfterLeave;
  private final Log log;
  private final LinkedHashMap<String, Address> alive = new LinkedHashMap<>();
  private long clock;
  private long eventClock;
  private long queryClock;
  private long incarnation;
  private long size;
  private long malformedLines;
  private byte[] line = new byte[256];
  private int lineLength;

  /**
   * @param rejoinAfterLeave whether to keep the records from before a leave
   */
  public SnapshotParser(boolean rejoinAfterLeave, Log log) {
    this.rejoinAfterLeave = rejoinAfterLeave;
    this.log = log;
  }

  /** Reads the next {@code length} bytes of the snapshot, which may end within a line. */
  public void read(byte[] bytes, int length) {
    for (int i = 0; i < length; i++) {
      if (bytes[i] != '\n') {
        add(bytes[i]);
        continue;
      }
      size += lineLength + 1;
      takeLine();
      lineLength = 0;
    }
  }

  private void add(byte b) {
    if (lineLength < MAX_LINE_BYTES) {
      if (lineLength == line.length) {
        line = Arrays.copyOf(line, 2 * lineLength);
      }
      line[lineLength] = b;
    }
    lineLength++;
  }

  private void takeLine() {
    if (lineLength > MAX_LINE_BYTES) {
      skip("Unrecognized snapshot line: it is longer than %d bytes".formatted(MAX_LINE_BYTES));
      return;
    }
    String text = GoString.decode(line, 0, lineLength);
    SnapshotRecord kind = SnapshotRecord.of(text);
    if (kind == null) {
      skip("Unrecognized snapshot line: " + text);
      return;
    }
    String value = text.substring(kind.prefix.length());
    switch (kind) {
      case ALIVE -> takeAlive(text, value);
      case NOT_ALIVE -> alive.remove(value);
      case CLOCK -> clock = time(value, clock);
      case EVENT_CLOCK -> eventClock = time(value, eventClock);
      case QUERY_CLOCK -> queryClock = time(value, queryClock);
      case LEAVE -> takeLeave();
      // Serf reads this line as a comment, so a malformed value causes no warning.
      case INCARNATION -> incarnation = number(value, Member.MAX_INCARNATION).orElse(incarnation);
      case COMMENT, COORDINATE -> {}
    }
  }

  private void takeAlive(String text, String value) {
    int space = value.lastIndexOf(' ');
    if (space < 0) {
      skip("Failed to parse address: " + text);
      return;
    }
    try {
      alive.put(value.substring(0, space), Address.parse(value.substring(space + 1)));
    } catch (IllegalArgumentException e) {
      skip("Failed to parse address: " + e.getMessage());
    }
  }

  private long time(String digits, long previous) {
    OptionalLong time = number(digits, Long.MAX_VALUE);
    if (time.isEmpty()) {
      skip("Failed to convert clock time: '%s' is not a number below 2^63".formatted(digits));
    }
    return time.orElse(previous);
  }

  private static OptionalLong number(String digits, long max) {
    try {
      long number = Long.parseLong(digits);
      return number <= max && DIGITS.matcher(digits).matches()
          ? OptionalLong.of(number)
          : OptionalLong.empty();
    } catch (NumberFormatException e) {
      return OptionalLong.empty();
    }
  }

  private void skip(String reason) {
    if (++malformedLines <= MAX_WARNINGS) {
      log.log(Log.Level.WARN, () -> "serf: " + reason);
    }
  }

  /** The incarnation is kept, because the cluster still remembers it after the leave. */
  private void takeLeave() {
    if (rejoinAfterLeave) {
      log.log(Log.Level.INFO, () -> "serf: Ignoring previous leave in snapshot");
      return;
    }
    alive.clear();
    clock = 0;
    eventClock = 0;
    queryClock = 0;
  }

  /** Returns the recovered state. Call this after the whole snapshot has been read. */
  public RecoveredState finish() {
    if (malformedLines > MAX_WARNINGS) {
      long more = malformedLines - MAX_WARNINGS;
      log.log(
          Log.Level.WARN,
          () -> "serf: Skipped %d more malformed lines in the snapshot".formatted(more));
    }
    return new RecoveredState(alive, clock, eventClock, queryClock, incarnation, size);
  }
}
