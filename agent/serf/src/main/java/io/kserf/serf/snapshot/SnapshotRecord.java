package io.kserf.serf.snapshot;

import io.kserf.swim.Address;
import io.kserf.swim.msgpack.GoString;
import java.util.List;

/** One line of a snapshot. {@link Object#toString} gives that line without its line break. */
public sealed interface SnapshotRecord {

  /** A member joined, or came back. Names may contain blanks, addresses never do. */
  record Alive(String name, Address address) implements SnapshotRecord {
    @Override
    public String toString() {
      return SnapshotText.ALIVE + name + " " + address;
    }
  }

  /** A member failed or left. */
  record NotAlive(String name) implements SnapshotRecord {
    @Override
    public String toString() {
      return SnapshotText.NOT_ALIVE + name;
    }
  }

  /** The last Lamport time that was used for intents. */
  record MemberClock(long time) implements SnapshotRecord {
    @Override
    public String toString() {
      return SnapshotText.CLOCK + time;
    }
  }

  /** The Lamport time of the newest user event that was delivered. */
  record EventClock(long time) implements SnapshotRecord {
    @Override
    public String toString() {
      return SnapshotText.EVENT_CLOCK + time;
    }
  }

  /** The Lamport time of the newest query that was delivered. */
  record QueryClock(long time) implements SnapshotRecord {
    @Override
    public String toString() {
      return SnapshotText.QUERY_CLOCK + time;
    }
  }

  /**
   * This member never announced a higher incarnation than this. Serf has no such record: to
   * HashiCorp's agents it is a comment.
   */
  record Incarnation(long limit) implements SnapshotRecord {
    @Override
    public String toString() {
      return SnapshotText.INCARNATION + limit;
    }
  }

  /** This member left its cluster, and must not rejoin it by itself. */
  record Leave() implements SnapshotRecord {
    @Override
    public String toString() {
      return SnapshotText.LEAVE;
    }
  }

  /** A line without effect: a comment, or a coordinate that an old version wrote. */
  record Comment(String text) implements SnapshotRecord {
    @Override
    public String toString() {
      return text;
    }
  }

  /**
   * Whether a member of this name can be recorded. A forged name may contain a line break, and the
   * text after it would be read as another record.
   */
  static boolean isRecordable(String name) {
    return name.indexOf('\n') < 0;
  }

  /** The lines with their line breaks, as bytes of a file. */
  static byte[] encode(List<SnapshotRecord> records) {
    var lines = new StringBuilder();
    records.forEach(record -> lines.append(record).append('\n'));
    return GoString.encode(lines.toString());
  }
}
