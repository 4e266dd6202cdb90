package io.kserf.serf.snapshot;

import org.jspecify.annotations.Nullable;

/** The kinds of lines in a snapshot. Each line is a prefix followed by a value. */
enum SnapshotRecord {
  /** A member joined. The value is its name, which may contain spaces, and its address. */
  ALIVE("alive: "),
  /** A member failed or left. The value is its name. */
  NOT_ALIVE("not-alive: "),
  /** The last Lamport time that was used for an intent. */
  CLOCK("clock: "),
  /** The Lamport time of the newest user event that was delivered. */
  EVENT_CLOCK("event-clock: "),
  /** The Lamport time of the newest query that was delivered. */
  QUERY_CLOCK("query-clock: "),
  /** This member left its cluster and must not rejoin automatically. There is no value. */
  LEAVE("leave"),
  /** An upper bound of the incarnations that this member announced. Serf reads it as a comment. */
  INCARNATION("# kserf incarnation: "),
  COMMENT("#"),
  /** Old versions of Serf wrote coordinates, which are ignored. */
  COORDINATE("coordinate: ");

  final String prefix;

  SnapshotRecord(String prefix) {
    this.prefix = prefix;
  }

  /** Returns the kind of a line without its line break, or null if it is unknown. */
  static @Nullable SnapshotRecord of(String line) {
    for (SnapshotRecord kind : values()) {
      if (kind == LEAVE ? line.equals(kind.prefix) : line.startsWith(kind.prefix)) {
        return kind;
      }
    }
    return null;
  }

  String line(Object value) {
    return prefix + value + "\n";
  }

  /** A forged name could contain a line break, and the rest would be read as another record. */
  static boolean isRecordable(String name) {
    return name.indexOf('\n') < 0;
  }
}
