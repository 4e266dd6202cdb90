package io.kserf.serf.snapshot;

import io.kserf.swim.Address;
import io.kserf.swim.Log;
import io.kserf.swim.msgpack.GoString;
import java.util.Arrays;
import java.util.LinkedHashMap;

/**
 * Reads a snapshot from start to end. Malformed lines are skipped. A last line without a line break
 * is ignored, as its write was incomplete.
 */
public final class SnapshotParser {
  /** Longer than any record: a name has to fit a packet of gossip. */
  static final int MAX_LINE_BYTES = 64 * 1024;

  /** A file that is no snapshot at all must not fill the log. */
  static final int MAX_WARNINGS = 10;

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
    try {
      if (lineLength > MAX_LINE_BYTES) {
        throw new MalformedRecordException(
            "Unrecognized snapshot line: it is longer than %d bytes".formatted(MAX_LINE_BYTES));
      }
      take(SnapshotText.parse(GoString.decode(line, 0, lineLength)));
    } catch (MalformedRecordException e) {
      malformedLines++;
      if (malformedLines <= MAX_WARNINGS) {
        log.log(Log.Level.WARN, () -> "serf: " + e.getMessage());
      }
    }
  }

  private void take(SnapshotRecord record) {
    switch (record) {
      case SnapshotRecord.Alive(var name, var address) -> alive.put(name, address);
      case SnapshotRecord.NotAlive(var name) -> alive.remove(name);
      case SnapshotRecord.MemberClock(var time) -> clock = time;
      case SnapshotRecord.EventClock(var time) -> eventClock = time;
      case SnapshotRecord.QueryClock(var time) -> queryClock = time;
      case SnapshotRecord.Incarnation(var limit) -> incarnation = limit;
      case SnapshotRecord.Leave() -> takeLeave();
      case SnapshotRecord.Comment comment -> {}
    }
  }

  /** Keeps the incarnation, because the cluster remembers that of the member that left. */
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

  /** Returns the recovered state. Call it when the whole snapshot was read. */
  public RecoveredState finish() {
    if (malformedLines > MAX_WARNINGS) {
      long more = malformedLines - MAX_WARNINGS;
      log.log(
          Log.Level.WARN,
          () -> "serf: %d more lines of the snapshot make no sense".formatted(more));
    }
    return new RecoveredState(alive, clock, eventClock, queryClock, incarnation, size);
  }
}
