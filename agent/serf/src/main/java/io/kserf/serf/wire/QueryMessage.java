package io.kserf.serf.wire;

import io.kserf.swim.MalformedMessageException;
import io.kserf.swim.msgpack.MsgpackReader;
import io.kserf.swim.msgpack.MsgpackWriter;
import io.kserf.swim.msgpack.StructSchema;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A query to the members that match all of its filters.
 *
 * @param id distinguishes queries with the same Lamport time; an unsigned 32-bit integer
 * @param addr the IP address for responses, as raw bytes
 * @param sourceNode the sender's name; empty in queries from Serf before 0.9
 * @param filters the encoded {@link QueryFilter}s
 * @param flags an unsigned 32-bit combination of {@link #ACK}, {@link #NO_BROADCAST} and {@link
 *     #EVENT}. Unknown flags are ignored
 * @param relayFactor the number of other members that relay each response, from 0 to 255
 */
public record QueryMessage(
    long lamportTime,
    long id,
    byte @Nullable [] addr,
    int port,
    String sourceNode,
    @Nullable List<byte[]> filters,
    long flags,
    int relayFactor,
    long timeoutNanos,
    String name,
    byte @Nullable [] payload)
    implements SerfMessage {
  /** Every member that matches the filters acknowledges the query. */
  public static final int ACK = 1;

  /** Receivers do not rebroadcast the query. */
  public static final int NO_BROADCAST = 2;

  /**
   * A Kserf extension that makes receivers deliver the query as a user event. Serf reads only the
   * two lowest bits and rebroadcasts the bytes unchanged, so its members deliver a query.
   */
  public static final int EVENT = 1 << 30;

  static final int TYPE = 4;
  private static final StructSchema FIELDS =
      StructSchema.of(
          "LTime",
          "ID",
          "Addr",
          "Port",
          "SourceNode",
          "Filters",
          "Flags",
          "RelayFactor",
          "Timeout",
          "Name",
          "Payload");

  public boolean wantsAck() {
    return (flags & ACK) != 0;
  }

  public boolean isBroadcast() {
    return (flags & NO_BROADCAST) == 0;
  }

  public boolean isEvent() {
    return (flags & EVENT) != 0;
  }

  /** Returns a copy that its receiver does not rebroadcast. */
  public QueryMessage withoutBroadcast() {
    return new QueryMessage(
        lamportTime,
        id,
        addr,
        port,
        sourceNode,
        filters,
        flags | NO_BROADCAST,
        relayFactor,
        timeoutNanos,
        name,
        payload);
  }

  static QueryMessage readBody(MsgpackReader in) {
    long lamportTime = 0;
    long id = 0;
    byte[] addr = null;
    int port = 0;
    String sourceNode = "";
    List<byte[]> filters = null;
    long flags = 0;
    int relayFactor = 0;
    long timeoutNanos = 0;
    String name = "";
    byte[] payload = null;
    for (var struct = in.struct(FIELDS); struct.next(); ) {
      switch (struct.field()) {
        case "LTime" -> lamportTime = LamportTime.read(in);
        case "ID" -> id = in.uint32();
        case "Addr" -> addr = in.bytes();
        case "Port" -> port = in.uint16();
        case "SourceNode" -> sourceNode = in.string();
        case "Filters" -> filters = in.nil() ? null : WireLists.read(in, QueryMessage::readFilter);
        case "Flags" -> flags = in.uint32();
        case "RelayFactor" -> relayFactor = in.uint8();
        case "Timeout" -> timeoutNanos = in.int64();
        case "Name" -> name = in.string();
        case "Payload" -> payload = in.bytes();
        default -> in.skip();
      }
    }
    return new QueryMessage(
        lamportTime,
        id,
        addr,
        port,
        sourceNode,
        filters,
        flags,
        relayFactor,
        timeoutNanos,
        name,
        payload);
  }

  private static byte[] readFilter(MsgpackReader in) {
    byte[] filter = in.bytes();
    if (filter == null) {
      throw new MalformedMessageException("a query filter is nil");
    }
    return filter;
  }

  @Override
  public void writeBody(MsgpackWriter out) {
    out.mapHeader(11);
    out.field("Addr").bytes(addr);
    WireLists.write(out.field("Filters"), filters, MsgpackWriter::bytes);
    out.field("Flags").unsigned(flags);
    out.field("ID").unsigned(id);
    out.field("LTime").unsigned(lamportTime);
    out.field("Name").string(name);
    out.field("Payload").bytes(payload);
    out.field("Port").unsigned(port);
    out.field("RelayFactor").unsigned(relayFactor);
    out.field("SourceNode").string(sourceNode);
    out.field("Timeout").signed(timeoutNanos);
  }
}
