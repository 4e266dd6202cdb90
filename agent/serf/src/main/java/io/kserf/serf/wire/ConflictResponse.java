package io.kserf.serf.wire;

import io.kserf.swim.msgpack.MsgpackReader;
import io.kserf.swim.msgpack.MsgpackWriter;
import io.kserf.swim.msgpack.StructSchema;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The response to a name conflict query.
 *
 * @param known the member that the responder lists under the contested name, or null if there is
 *     none
 */
public record ConflictResponse(@Nullable Known known) implements SerfMessage {
  static final int TYPE = 6;
  private static final StructSchema FIELDS =
      StructSchema.of(
          "Name",
          "Addr",
          "Port",
          "Tags",
          "Status",
          "ProtocolMin",
          "ProtocolMax",
          "ProtocolCur",
          "DelegateMin",
          "DelegateMax",
          "DelegateCur");

  /**
   * A member in Serf's encoding.
   *
   * @param status Serf's number for the status
   * @param versions six bytes: the lowest, highest and current version of memberlist, then of Serf
   */
  public record Known(
      String name,
      byte @Nullable [] addr,
      int port,
      Map<String, String> tags,
      int status,
      byte[] versions) {}

  static ConflictResponse readBody(MsgpackReader in) {
    if (in.nil()) {
      return new ConflictResponse(null);
    }
    String name = "";
    byte[] addr = null;
    int port = 0;
    Map<String, String> tags = Map.of();
    int status = 0;
    byte[] versions = new byte[6];
    for (var struct = in.struct(FIELDS); struct.next(); ) {
      switch (struct.field()) {
        case "Name" -> name = in.string();
        case "Addr" -> addr = in.bytes();
        case "Port" -> port = in.uint16();
        case "Tags" -> tags = Tags.readMap(in);
        case "Status" -> status = in.int32();
        case "ProtocolMin" -> versions[0] = (byte) in.uint8();
        case "ProtocolMax" -> versions[1] = (byte) in.uint8();
        case "ProtocolCur" -> versions[2] = (byte) in.uint8();
        case "DelegateMin" -> versions[3] = (byte) in.uint8();
        case "DelegateMax" -> versions[4] = (byte) in.uint8();
        case "DelegateCur" -> versions[5] = (byte) in.uint8();
        default -> in.skip();
      }
    }
    return new ConflictResponse(new Known(name, addr, port, tags, status, versions));
  }

  @Override
  public void writeBody(MsgpackWriter out) {
    if (known == null) {
      out.nil();
      return;
    }
    byte[] versions = known.versions();
    out.mapHeader(11);
    out.field("Addr").bytes(known.addr());
    out.field("DelegateCur").unsigned(versions[5] & 0xff);
    out.field("DelegateMax").unsigned(versions[4] & 0xff);
    out.field("DelegateMin").unsigned(versions[3] & 0xff);
    out.field("Name").string(known.name());
    out.field("Port").unsigned(known.port());
    out.field("ProtocolCur").unsigned(versions[2] & 0xff);
    out.field("ProtocolMax").unsigned(versions[1] & 0xff);
    out.field("ProtocolMin").unsigned(versions[0] & 0xff);
    out.field("Status").signed(known.status());
    out.field("Tags");
    Tags.writeMap(out, known.tags());
  }
}
