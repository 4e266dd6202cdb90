package io.kserf.serf.wire;

import io.kserf.swim.msgpack.MsgpackReader;
import io.kserf.swim.msgpack.MsgpackWriter;
import io.kserf.swim.msgpack.StructSchema;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The user events of one Lamport time, as replayed by push/pull. */
public record PastEvents(long lamportTime, List<PastEvent> events) {
  private static final StructSchema FIELDS = StructSchema.of("LTime", "Events");
  private static final StructSchema EVENT_FIELDS = StructSchema.of("Name", "Payload");

  /** A remembered user event. The coalesce flag is not kept. */
  public record PastEvent(String name, byte @Nullable [] payload) implements Comparable<PastEvent> {
    private static final byte[] EMPTY = {};

    /**
     * The heap overhead of an event, beyond its name and payload. The overhead in a push/pull is
     * smaller.
     */
    private static final int OVERHEAD_BYTES = 128;

    /** A nil payload equals an empty payload. */
    @Override
    public boolean equals(Object o) {
      return o instanceof PastEvent other
          && name.equals(other.name)
          && Arrays.equals(orEmpty(payload), orEmpty(other.payload));
    }

    @Override
    public int hashCode() {
      return 31 * name.hashCode() + Arrays.hashCode(orEmpty(payload));
    }

    /** Keeps hash sets fast if an attacker sends many events with the same hash. */
    @Override
    public int compareTo(PastEvent other) {
      int byName = name.compareTo(other.name);
      return byName != 0 ? byName : Arrays.compare(orEmpty(payload), orEmpty(other.payload));
    }

    /** Returns the approximate memory use of this event, in bytes. */
    public int size() {
      return OVERHEAD_BYTES + name.length() + orEmpty(payload).length;
    }

    private static byte[] orEmpty(byte @Nullable [] payload) {
      return payload == null ? EMPTY : payload;
    }
  }

  static PastEvents read(MsgpackReader in) {
    long lamportTime = 0;
    List<PastEvent> events = List.of();
    for (var struct = in.struct(FIELDS); struct.next(); ) {
      switch (struct.field()) {
        case "LTime" -> lamportTime = LamportTime.readOneOfMany(in);
        case "Events" -> events = WireLists.read(in, PastEvents::readEvent);
        default -> in.skip();
      }
    }
    return new PastEvents(lamportTime, events);
  }

  private static PastEvent readEvent(MsgpackReader in) {
    String name = "";
    byte[] payload = null;
    for (var struct = in.struct(EVENT_FIELDS); struct.next(); ) {
      switch (struct.field()) {
        case "Name" -> name = in.string();
        case "Payload" -> payload = in.bytes();
        default -> in.skip();
      }
    }
    return new PastEvent(name, payload);
  }

  void write(MsgpackWriter out) {
    out.mapHeader(2);
    out.field("Events").arrayHeader(events.size());
    for (PastEvent event : events) {
      out.mapHeader(2);
      out.field("Name").string(event.name());
      out.field("Payload").bytes(event.payload());
    }
    out.field("LTime").unsigned(lamportTime);
  }
}
