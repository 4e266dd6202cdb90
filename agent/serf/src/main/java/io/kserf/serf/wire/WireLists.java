package io.kserf.serf.wire;

import io.kserf.swim.msgpack.MsgpackReader;
import io.kserf.swim.msgpack.MsgpackWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes msgpack arrays as lists. Go encodes a nil slice as nil, not as an empty array.
 */
final class WireLists {
  private WireLists() {}

  /** Reads nil as an empty list. */
  static <T> List<T> read(MsgpackReader in, Function<MsgpackReader, T> element) {
    int count = in.arrayHeader();
    var list = new ArrayList<T>();
    for (int i = 0; i < count; i++) {
      list.add(element.apply(in));
    }
    return list;
  }

  static <T> void write(
      MsgpackWriter out, @Nullable List<T> list, BiConsumer<MsgpackWriter, T> element) {
    if (list == null) {
      out.nil();
    } else {
      out.arrayHeader(list.size());
      list.forEach(value -> element.accept(out, value));
    }
  }
}
