package io.kserf.daemon.rpc;

import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.msgpack.value.FloatValue;
import org.msgpack.value.Value;

/**
 * A message as text, without the values that vary between runs: addresses, wall clock and Lamport
 * times, coordinates, process statistics, and the order of members and keys. Fields that only Kserf
 * agents send are also removed.
 *
 * @param addresses replacements for addresses, both in text and in bytes
 */
record NormalisedMessage(Map<String, String> addresses) {
  /** The statistics that must match those of the recorded cluster. */
  private static final List<String> COMMON = List.of("members", "failed", "left", "encrypted");

  private static final Set<String> OURS = Set.of("PrimaryKeys", "FailureCause");

  String of(Value value) {
    return of("", value);
  }

  private String of(String name, Value value) {
    return switch (value.getValueType()) {
      case MAP -> ofMap(name, value.asMapValue().map());
      case ARRAY -> {
        var elements = new ArrayList<String>();
        value.asArrayValue().forEach(element -> elements.add(of(name, element)));
        if (name.equals("Members")) {
          elements.sort(null);
        }
        yield elements.toString();
      }
      case FLOAT -> number(value.asFloatValue());
      case BINARY ->
          name.equals("Addr")
              ? address(HexFormat.of().formatHex(value.asRawValue().asByteArray()))
              : "bytes " + HexFormat.of().formatHex(value.asRawValue().asByteArray());
      case STRING -> text(name, value.asStringValue().asString());
      default -> name.equals("LTime") ? "a time" : value.toJson();
    };
  }

  private String ofMap(String name, Map<Value, Value> fields) {
    var texts = new TreeMap<String, String>();
    fields.forEach(
        (key, field) -> {
          String fieldName = key.asStringValue().asString();
          boolean ofTheRun =
              name.equals("runtime") || name.equals("serf") && !COMMON.contains(fieldName);
          texts.put(fieldName, ofTheRun ? "some" : of(fieldName, field));
        });
    texts.keySet().removeAll(OURS);
    return texts.toString();
  }

  private static String number(FloatValue value) {
    return value.toDouble() == 0 ? "0.0" : "a number";
  }

  private String text(String name, String text) {
    String line = name.equals("Log") ? text.replaceFirst("^[0-9/]+ [0-9:]+ ", "") : text;
    // Kserf's errors may end with advice, and the errors of the older recorded agent contain no
    // port. Both recorded agents capitalize their errors, which Serf stopped doing in 0.11.0.
    return '"'
        + address(line)
            .replaceAll(" \\([^()]*\\?\\)", "")
            .replace("Failed to join", "failed to join")
            .replace("Removing the primary key", "removing the primary key")
            .replace("Requested key", "requested key")
            .replaceAll("(failed to join [0-9.]+):\\d+:", "$1:")
        + '"';
  }

  private String address(String text) {
    String replaced = text;
    for (Map.Entry<String, String> each : addresses.entrySet()) {
      replaced = replaced.replace(each.getKey(), each.getValue());
    }
    return replaced;
  }
}
