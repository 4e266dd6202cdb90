package io.kserf.rpc.protocol;

import io.kserf.swim.MalformedMessageException;
import io.kserf.swim.msgpack.MsgpackReader;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;

/**
 * A received struct, read by Serf's rules: names are case-sensitive, unknown fields are ignored,
 * and absent or nil fields have the zero value of the requested type. Each method throws a {@link
 * MalformedRpcException} if the field has a different type.
 */
final class MsgpackStruct {
  private static final byte NIL = (byte) 0xc0;
  private static final byte[] NO_BYTES = {};

  private final String structName;
  private final byte[] bytes;

  /** The offset of each field's value in {@link #bytes}. */
  private final Map<String, Integer> offsets;

  private MsgpackStruct(String structName, byte[] bytes, Map<String, Integer> offsets) {
    this.structName = structName;
    this.bytes = bytes;
    this.offsets = offsets;
  }

  /**
   * @param structName names the struct in error messages
   */
  static MsgpackStruct of(byte[] value, String structName) {
    return of(value, structName, List.of());
  }

  /**
   * @param fieldOrder the order of the fields if the struct is encoded as a list of values without
   *     names
   */
  static MsgpackStruct of(byte[] value, String structName, List<String> fieldOrder) {
    try {
      return readStruct(new MsgpackReader(value), value, structName, fieldOrder);
    } catch (MalformedMessageException e) {
      throw new MalformedRpcException(structName + ": " + e.getMessage());
    }
  }

  /** Reads the struct at the position of {@code in}. */
  private static MsgpackStruct readStruct(
      MsgpackReader in, byte[] bytes, String structName, List<String> fieldOrder) {
    var offsets = new LinkedHashMap<String, Integer>();
    if (!fieldOrder.isEmpty() && in.isArray()) {
      int count = in.arrayHeader();
      for (int i = 0; i < count; i++) {
        if (i < fieldOrder.size()) {
          offsets.put(fieldOrder.get(i), in.position());
        }
        in.skip();
      }
    } else {
      int count = in.mapHeader();
      for (int i = 0; i < count; i++) {
        offsets.put(in.string(), in.position());
        in.skip();
      }
    }
    return new MsgpackStruct(structName, bytes, offsets);
  }

  boolean has(String name) {
    Integer offset = offsets.get(name);
    return offset != null && bytes[offset] != NIL;
  }

  String string(String name) {
    return read(name, MsgpackReader::string, "");
  }

  /**
   * Also accepts a string, because older versions of msgpack did not distinguish strings from byte
   * arrays.
   */
  byte[] bytes(String name) {
    return read(name, in -> Objects.requireNonNullElse(in.bytes(), NO_BYTES), NO_BYTES);
  }

  boolean bool(String name) {
    return read(name, MsgpackReader::bool, false);
  }

  int u8(String name) {
    return read(name, MsgpackReader::uint8, 0);
  }

  int u16(String name) {
    return read(name, MsgpackReader::uint16, 0);
  }

  int i32(String name) {
    return read(name, MsgpackReader::int32, 0);
  }

  long i64(String name) {
    return read(name, MsgpackReader::int64, 0L);
  }

  /** Returns values above {@link Long#MAX_VALUE} as negative numbers. */
  long u64(String name) {
    return read(name, MsgpackReader::uint64, 0L);
  }

  double f64(String name) {
    return read(name, MsgpackReader::float64, 0.0);
  }

  List<Integer> ports(String name) {
    return list(name, MsgpackReader::uint16);
  }

  List<Double> doubles(String name) {
    return list(name, MsgpackReader::float64);
  }

  List<String> strings(String name) {
    return list(name, MsgpackReader::string);
  }

  Map<String, String> stringMap(String name) {
    return map(name, MsgpackReader::string);
  }

  Map<String, Integer> countMap(String name) {
    return map(name, MsgpackReader::int32);
  }

  MsgpackStruct struct(String name) {
    return read(
        name,
        in -> readStruct(in, bytes, path(name), List.of()),
        new MsgpackStruct(path(name), bytes, Map.of()));
  }

  List<MsgpackStruct> structs(String name) {
    return list(name, in -> readStruct(in, bytes, path(name), List.of()));
  }

  /** Returns the struct itself as a map of maps, which is the response to {@code stats}. */
  Map<String, Map<String, String>> sections() {
    var sections = new LinkedHashMap<String, Map<String, String>>();
    offsets.keySet().forEach(name -> sections.put(name, stringMap(name)));
    return sections;
  }

  private <T> List<T> list(String name, Function<MsgpackReader, T> element) {
    return read(
        name,
        in -> {
          int count = in.arrayHeader();
          var elements = new ArrayList<T>(Math.max(0, count));
          for (int i = 0; i < count; i++) {
            elements.add(element.apply(in));
          }
          return elements;
        },
        List.of());
  }

  private <T> Map<String, T> map(String name, Function<MsgpackReader, T> value) {
    return read(
        name,
        in -> {
          int count = in.mapHeader();
          var entries = new LinkedHashMap<String, T>();
          for (int i = 0; i < count; i++) {
            entries.put(in.string(), value.apply(in));
          }
          return entries;
        },
        Map.of());
  }

  private <T> T read(String name, Function<MsgpackReader, T> type, T defaultValue) {
    Integer offset = offsets.get(name);
    if (offset == null) {
      return defaultValue;
    }
    try {
      return type.apply(new MsgpackReader(bytes, offset, bytes.length - offset));
    } catch (MalformedMessageException e) {
      throw new MalformedRpcException(path(name) + ": " + e.getMessage());
    }
  }

  private String path(String name) {
    return structName + "." + name;
  }
}
