package io.kserf.serf.wire;

import io.kserf.swim.msgpack.MsgpackReader;
import io.kserf.swim.msgpack.MsgpackWriter;
import io.kserf.swim.msgpack.StructSchema;
import org.jspecify.annotations.Nullable;

/**
 * The payload of a key query.
 *
 * @param key the key to install, use or remove; empty when keys are listed
 */
public record KeyRequest(byte @Nullable [] key) implements SerfMessage {
  static final int TYPE = 7;
  private static final StructSchema FIELDS = StructSchema.of("Key");

  static KeyRequest readBody(MsgpackReader in) {
    byte[] key = null;
    for (var struct = in.struct(FIELDS); struct.next(); ) {
      key = in.bytes();
    }
    return new KeyRequest(key);
  }

  @Override
  public void writeBody(MsgpackWriter out) {
    out.mapHeader(1).field("Key").bytes(key);
  }

  /** Omits the key, because the text may be logged. */
  @Override
  public String toString() {
    return "KeyRequest[key=" + (key == null ? 0 : key.length) + " bytes]";
  }
}
