package io.kserf.daemon.flags;

import java.util.List;
import java.util.Map;

/** Formats values as Go source code, which is how {@code serf monitor} shows events. */
public final class GoSyntax {
  /** The largest integer that msgpack encodes as one signed byte, which Go prints as decimal. */
  private static final long SINGLE_BYTE = 127;

  private GoSyntax() {}

  public static String text(String text) {
    var quoted = new StringBuilder("\"");
    text.codePoints().forEach(c -> quoted.append(escaped(c)));
    return quoted.append('"').toString();
  }

  public static String number(long unsigned) {
    return unsigned >= 0 && unsigned <= SINGLE_BYTE
        ? Long.toString(unsigned)
        : "0x" + Long.toHexString(unsigned);
  }

  /** Formats a byte array that is a struct field. */
  public static String payload(byte[] bytes) {
    return bytes.length == 0 ? "<nil>" : "[]byte" + elements(bytes);
  }

  /** Formats a byte array inside a map or list. */
  public static String bytes(byte[] bytes) {
    return "[]uint8" + elements(bytes);
  }

  public static String list(List<String> elements) {
    return "[]interface {}{" + String.join(", ", elements) + "}";
  }

  /**
   * @param entries sorted by key, with values that are already formatted
   */
  public static String map(Map<String, String> entries) {
    List<String> pairs =
        entries.entrySet().stream().map(e -> text(e.getKey()) + ":" + e.getValue()).toList();
    return "map[interface {}]interface {}{" + String.join(", ", pairs) + "}";
  }

  private static String elements(byte[] bytes) {
    var elements = new StringBuilder("{");
    for (byte b : bytes) {
      elements
          .append(elements.length() == 1 ? "" : ", ")
          .append("0x")
          .append(Integer.toHexString(b & 0xff));
    }
    return elements.append('}').toString();
  }

  private static String escaped(int c) {
    return switch (c) {
      case '"' -> "\\\"";
      case '\\' -> "\\\\";
      case 0x07 -> "\\a";
      case '\b' -> "\\b";
      case '\f' -> "\\f";
      case '\n' -> "\\n";
      case '\r' -> "\\r";
      case '\t' -> "\\t";
      case 0x0b -> "\\v";
      default -> Character.isISOControl(c) ? control(c) : Character.toString(c);
    };
  }

  private static String control(int c) {
    return c < 0x80 ? "\\x%02x".formatted(c) : "\\u%04x".formatted(c);
  }
}
