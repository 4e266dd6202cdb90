package io.kserf.serf.wire;

import io.kserf.swim.MalformedMessageException;
import io.kserf.swim.msgpack.MsgpackReader;
import io.kserf.swim.msgpack.MsgpackWriter;
import io.kserf.swim.msgpack.StructSchema;
import org.jspecify.annotations.Nullable;

/**
 * A request to forward {@code inner} to another member, which gives a query response a second path.
 *
 * @param port a signed integer on the wire
 * @param zone the zone of an IPv6 address; Serf leaves it empty
 * @param destName the recipient's name; empty in messages from Serf before 0.9
 * @param inner a complete Serf message, including its type byte
 */
public record RelayMessage(
    byte @Nullable [] ip, long port, String zone, String destName, byte[] inner)
    implements SerfMessage {
  static final int TYPE = 9;
  private static final StructSchema FIELDS = StructSchema.of("DestAddr", "DestName");
  private static final StructSchema ADDRESS_FIELDS = StructSchema.of("IP", "Port", "Zone");

  static RelayMessage readBody(MsgpackReader in) {
    byte[] ip = null;
    long port = 0;
    String zone = "";
    String destName = "";
    for (var struct = in.struct(FIELDS); struct.next(); ) {
      if (struct.field().equals("DestName")) {
        destName = in.string();
        continue;
      }
      for (var address = in.struct(ADDRESS_FIELDS); address.next(); ) {
        switch (address.field()) {
          case "IP" -> ip = in.bytes();
          case "Port" -> port = in.int64();
          case "Zone" -> zone = in.string();
          default -> in.skip();
        }
      }
    }
    if (in.remaining() == 0) {
      throw new MalformedMessageException("a relay carries no message");
    }
    return new RelayMessage(ip, port, zone, destName, in.rawBytes(in.remaining()));
  }

  @Override
  public void writeBody(MsgpackWriter out) {
    out.mapHeader(2);
    out.field("DestAddr").mapHeader(3);
    out.field("IP").bytes(ip);
    out.field("Port").signed(port);
    out.field("Zone").string(zone);
    out.field("DestName").string(destName);
    out.rawBytes(inner);
  }
}
