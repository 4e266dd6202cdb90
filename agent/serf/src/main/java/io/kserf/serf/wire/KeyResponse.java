package io.kserf.serf.wire;

import io.kserf.swim.msgpack.MsgpackReader;
import io.kserf.swim.msgpack.MsgpackWriter;
import io.kserf.swim.msgpack.StructSchema;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A member's response to a key query.
 *
 * @param result whether the operation succeeded
 * @param message the reason for a failure, or a remark; may be empty
 * @param keys the base64-encoded keys, primary key first; null unless keys are listed
 * @param primaryKey the base64-encoded primary key; empty in responses from Serf before 0.9
 */
public record KeyResponse(
    boolean result, String message, @Nullable List<String> keys, String primaryKey)
    implements SerfMessage {
  static final int TYPE = 8;
  private static final StructSchema FIELDS =
      StructSchema.of("Result", "Message", "Keys", "PrimaryKey");

  static KeyResponse readBody(MsgpackReader in) {
    boolean result = false;
    String message = "";
    List<String> keys = null;
    String primaryKey = "";
    for (var struct = in.struct(FIELDS); struct.next(); ) {
      switch (struct.field()) {
        case "Result" -> result = in.bool();
        case "Message" -> message = in.string();
        case "Keys" -> keys = in.nil() ? null : WireLists.read(in, MsgpackReader::string);
        case "PrimaryKey" -> primaryKey = in.string();
        default -> in.skip();
      }
    }
    return new KeyResponse(result, message, keys, primaryKey);
  }

  @Override
  public void writeBody(MsgpackWriter out) {
    out.mapHeader(4);
    WireLists.write(out.field("Keys"), keys, MsgpackWriter::string);
    out.field("Message").string(message);
    out.field("PrimaryKey").string(primaryKey);
    out.field("Result").bool(result);
  }

  /** Omits the keys, because the text may be logged. */
  @Override
  public String toString() {
    return "KeyResponse[result=%s, message=%s, %d keys]"
        .formatted(result, message, keys == null ? 0 : keys.size());
  }
}
