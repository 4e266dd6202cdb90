package io.kserf.cli.packet;

import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A JSON object that keeps its fields in the order in which they are added. */
final class FieldMap extends LinkedHashMap<String, @Nullable Object> {
  private static final long serialVersionUID = 1L;

  static FieldMap of(@Nullable Object... namesAndValues) {
    return new FieldMap().and(namesAndValues);
  }

  FieldMap and(@Nullable Object... namesAndValues) {
    for (int i = 0; i < namesAndValues.length; i += 2) {
      put((String) namesAndValues[i], namesAndValues[i + 1]);
    }
    return this;
  }

  FieldMap andIf(boolean condition, String name, @Nullable Object value) {
    return condition ? and(name, value) : this;
  }

  /** Describes a byte array. Null stands for nil on the wire. */
  static @Nullable Object hex(byte @Nullable [] bytes) {
    return bytes == null ? null : Map.of("hex", hexText(bytes));
  }

  static String hexText(byte[] bytes) {
    return HexFormat.of().formatHex(bytes);
  }
}
