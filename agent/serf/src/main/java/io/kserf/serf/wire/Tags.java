package io.kserf.serf.wire;

import io.kserf.swim.MalformedMessageException;
import io.kserf.swim.msgpack.GoString;
import io.kserf.swim.msgpack.MsgpackReader;
import io.kserf.swim.msgpack.MsgpackWriter;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.UnaryOperator;

/** Encodes a member's tags as its metadata: a marker byte followed by a map. */
public final class Tags {
  private static final int MARKER = 0xff;

  private Tags() {}

  /** Writes the tags in the order of the map. */
  public static byte[] encode(Map<String, String> tags) {
    var out = new MsgpackWriter();
    out.rawByte(MARKER);
    writeMap(out, tags);
    return out.toByteArray();
  }

  /** Writes the format of Serf's protocol version 2, which contains only the role. */
  public static byte[] encodeRole(Map<String, String> tags) {
    return GoString.encode(tags.getOrDefault("role", ""));
  }

  /**
   * Decodes metadata in either format into a compact, unmodifiable map that keeps the wire order.
   *
   * @param intern returns an equal string, preferably one that is already in memory. Most members
   *     of a cluster have the same keys, and many have the same values
   * @throws MalformedMessageException if the marker is not followed by a map of strings
   */
  public static Map<String, String> decode(byte[] meta, UnaryOperator<String> intern) {
    Map<String, String> tags =
        meta.length == 0 || (meta[0] & 0xff) != MARKER
            ? Map.of("role", GoString.decode(meta, 0, meta.length))
            : readMap(new MsgpackReader(meta, 1, meta.length - 1));
    return tags.isEmpty() ? Map.of() : new TagMap(tags, intern);
  }

  static Map<String, String> readMap(MsgpackReader in) {
    int count = in.mapHeader();
    if (count <= 0) {
      return Map.of();
    }
    var tags = LinkedHashMap.<String, String>newLinkedHashMap(count);
    for (int i = 0; i < count; i++) {
      tags.put(in.string(), in.string());
    }
    return Collections.unmodifiableMap(tags);
  }

  static void writeMap(MsgpackWriter out, Map<String, String> tags) {
    out.mapHeader(tags.size());
    tags.forEach((key, value) -> out.string(key).string(value));
  }
}
