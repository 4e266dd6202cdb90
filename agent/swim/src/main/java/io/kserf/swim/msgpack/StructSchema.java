package io.kserf.swim.msgpack;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The names of a struct's fields in the order of their declaration in Go, which is the order of the
 * positional form.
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
   * @param names ASCII, none empty, each at most once
   */
  public static StructSchema of(String... names) {
    return new StructSchema(names.clone());
  }

  /** Returns the name of the field at this position, or null if the struct has fewer fields. */
  @Nullable String name(int index) {
    return index < names.length ? names[index] : null;
  }

  /** The name with exactly these bytes, or null. Compares bytes, so that no key is decoded. */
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
