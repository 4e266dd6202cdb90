package io.kserf.serf.wire;

import io.kserf.swim.MalformedMessageException;
import io.kserf.swim.msgpack.MsgpackReader;
import io.kserf.swim.msgpack.MsgpackWriter;
import io.kserf.swim.msgpack.StructSchema;
import java.util.List;

/** Selects the members that a query targets. */
public sealed interface QueryFilter {

  /** Matches members with one of these names. */
  record Nodes(List<String> names) implements QueryFilter {
    static final int TYPE = 0;
  }

  /**
   * Matches members whose tag contains a match of the RE2 expression. A missing tag counts as
   * empty.
   */
  record Tag(String tag, String expression) implements QueryFilter {
    static final int TYPE = 1;
  }

  /** Encodes this filter for a {@link QueryMessage}. */
  default byte[] encode() {
    var out = new MsgpackWriter();
    switch (this) {
      case Nodes(var names) ->
          WireLists.write(out.rawByte(Nodes.TYPE), names, MsgpackWriter::string);
      case Tag(var tag, var expression) -> {
        out.rawByte(Tag.TYPE).mapHeader(2);
        out.field("Expr").string(expression);
        out.field("Tag").string(tag);
      }
    }
    return out.toByteArray();
  }

  /**
   * @throws MalformedMessageException if the filter has an unknown type or malformed content
   */
  static QueryFilter decode(byte[] filter) {
    var in = new MsgpackReader(filter);
    int type = in.rawByte();
    if (type != Nodes.TYPE && type != Tag.TYPE) {
      throw new MalformedMessageException("query has unrecognized filter type: " + type);
    }
    try {
      return type == Nodes.TYPE
          ? new Nodes(WireLists.read(in, MsgpackReader::string))
          : readTag(in);
    } catch (MalformedMessageException e) {
      throw e.causing(
          "failed to decode " + (type == Nodes.TYPE ? "filterNodeType" : "filterTagType"));
    }
  }

  private static Tag readTag(MsgpackReader in) {
    StructSchema schema = StructSchema.of("Tag", "Expr");
    String tag = "";
    String expression = "";
    for (var struct = in.struct(schema); struct.next(); ) {
      switch (struct.field()) {
        case "Tag" -> tag = in.string();
        case "Expr" -> expression = in.string();
        default -> in.skip();
      }
    }
    return new Tag(tag, expression);
  }
}
