package io.kserf.swim.msgpack;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The field names of a struct, in the order of their declaration in Go. The positional encoding
 * uses this order.
 */
public final class StructSchema {
  private final String[] names;
  private final byte[][] keys;

  private StructSchema(String[] names) {
    this.names = names;
    this.keys = new byte[names.length][];
    for (int i = 0; i < names.length; i++) {
      keys[i] = names[i].getBytes(US_ASCII);
    }
  }

  /**
   * @param names distinct, non-empty ASCII names
   */
  public static StructSchema of(String... names) {
    return new StructSchema(names.clone());
  }

  /** Returns the name of the field at this position, or null if the struct has fewer fields. */
  @Nullable String name(int index) {
    return index < names.length ? names[index] : null;
  }

  /**
   * Returns the field name with exactly these bytes, or null. Comparing bytes avoids decoding keys.
   */
  @Nullable String find(byte[] bytes, int from, int length) {
    for (int i = 0; i < keys.length; i++) {
      byte[] key = keys[i];
      if (key.length == length
          && key[0] == bytes[from]
          && Arrays.equals(key, 0, length, bytes, from, from + length)) {
        return names[i];
      }
    }
    return null;
  }
}
