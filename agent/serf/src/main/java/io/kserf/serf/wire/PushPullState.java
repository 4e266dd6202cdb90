package io.kserf.serf.wire;

import io.kserf.swim.MalformedMessageException;
import io.kserf.swim.msgpack.MsgpackReader;
import io.kserf.swim.msgpack.MsgpackWriter;
import io.kserf.swim.msgpack.StructSchema;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Serf's part of a push/pull message: the sender's clocks, the latest intents and the recent user
 * events.
 *
 * @param statusTimes the Lamport time of the last intent, by member name
 * @param leftMembers the names of the members that left
 * @param eventSlots the length of the sender's ring of recent events, which is 512 by default
 * @param events the slots that are in use
 */
public record PushPullState(
    long lamportTime,
    long eventTime,
    long queryTime,
    Map<String, Long> statusTimes,
    List<String> leftMembers,
    int eventSlots,
    List<PastEvents> events)
    implements SerfMessage {
  public static final int TYPE = 2;
  private static final StructSchema FIELDS =
      StructSchema.of("LTime", "StatusLTimes", "LeftMembers", "EventLTime", "Events", "QueryLTime");

  /**
   * Decodes Serf's part of a push/pull message.
   *
   * @throws MalformedMessageException with Serf's log text if the state is malformed
   */
  public static PushPullState decodeRemote(byte[] state) {
    if (state[0] != TYPE) {
      throw new MalformedMessageException("Remote state has bad type prefix: " + (state[0] & 0xff));
    }
    try {
      return readBody(new MsgpackReader(state, 1, state.length - 1));
    } catch (MalformedMessageException e) {
      throw e.causing("Failed to decode remote state");
    }
  }

  static PushPullState readBody(MsgpackReader in) {
    long lamportTime = 0;
    long eventTime = 0;
    long queryTime = 0;
    Map<String, Long> statusTimes = Map.of();
    List<String> leftMembers = List.of();
    int eventSlots = 0;
    List<PastEvents> events = List.of();
    for (var struct = in.struct(FIELDS); struct.next(); ) {
      switch (struct.field()) {
        case "LTime" -> lamportTime = LamportTime.readOneOfMany(in);
        case "StatusLTimes" -> statusTimes = readStatusTimes(in);
        case "LeftMembers" -> leftMembers = WireLists.read(in, MsgpackReader::string);
        case "EventLTime" -> eventTime = LamportTime.readOneOfMany(in);
        case "Events" -> {
          eventSlots = Math.max(in.arrayHeader(), 0);
          events = readEvents(in, eventSlots);
        }
        case "QueryLTime" -> queryTime = LamportTime.readOneOfMany(in);
        default -> in.skip();
      }
    }
    return new PushPullState(
        lamportTime, eventTime, queryTime, statusTimes, leftMembers, eventSlots, events);
  }

  private static Map<String, Long> readStatusTimes(MsgpackReader in) {
    int count = Math.max(in.mapHeader(), 0);
    Map<String, Long> times = LinkedHashMap.newLinkedHashMap(count);
    for (int i = 0; i < count; i++) {
      times.put(in.string(), LamportTime.readOneOfMany(in));
    }
    return times;
  }

  /** Most slots are nil, and no memory is allocated for them. */
  private static List<PastEvents> readEvents(MsgpackReader in, int slots) {
    var events = new ArrayList<PastEvents>();
    for (int i = 0; i < slots; i++) {
      if (!in.nil()) {
        events.add(PastEvents.read(in));
      }
    }
    return events;
  }

  @Override
  public void writeBody(MsgpackWriter out) {
    out.mapHeader(6);
    out.field("EventLTime").unsigned(eventTime);
    out.field("Events").arrayHeader(eventSlots);
    for (PastEvents slot : bySlot()) {
      if (slot == null) {
        out.nil();
      } else {
        slot.write(out);
      }
    }
    out.field("LTime").unsigned(lamportTime);
    out.field("LeftMembers").arrayHeader(leftMembers.size());
    leftMembers.forEach(out::string);
    out.field("QueryLTime").unsigned(queryTime);
    out.field("StatusLTimes").mapHeader(statusTimes.size());
    statusTimes.forEach((name, time) -> out.string(name).unsigned(time));
  }

  /**
   * Returns the ring as it is encoded: the slot of an event is its time modulo the number of slots.
   */
  private @Nullable PastEvents[] bySlot() {
    var slots = new @Nullable PastEvents[eventSlots];
    for (PastEvents past : events) {
      slots[(int) (past.lamportTime() % eventSlots)] = past;
    }
    return slots;
  }
}
