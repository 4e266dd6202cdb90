package io.kserf.connections.sync;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.kserf.swim.Address;
import io.kserf.swim.Cidr;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The body of {@code POST /sync}, in which the operator updates a node's list of watched nodes.
 *
 * <pre>
 * enforce changes
 * node-2 10.0.0.2:7946,10.0.0.2:10250 10.244.2.0/24
 * node-3
 * </pre>
 *
 * <p>A line with only a name removes that node, and a line with empty fields lists a {@link
 * WatchedNode#spared} node. The request is signed as a Standard Webhook whose ID is the receiver's
 * current {@link SyncReport#challenge}.
 *
 * @param isEnforced false if connections are only counted
 * @param isComplete whether the request replaces the list; otherwise it changes the list
 */
public record SyncRequest(
    boolean isEnforced, boolean isComplete, List<WatchedNode> nodes, List<String> removed) {
  public static final String PATH = "/sync";

  /** Enough for 10,000 nodes with addresses of both families. */
  public static final int MAX_BYTES = 4 << 20;

  public byte[] encode() {
    var text = new StringJoiner("\n");
    text.add((isEnforced ? "enforce" : "observe") + (isComplete ? " all" : " changes"));
    nodes.forEach(
        node -> text.add(node.name() + " " + join(node.probes()) + " " + join(node.pods())));
    removed.forEach(text::add);
    return text.toString().getBytes(UTF_8);
  }

  /**
   * @throws IllegalArgumentException if the body is malformed
   */
  public static SyncRequest decode(byte[] body) {
    var lines = List.of(new String(body, UTF_8).split("\n", -1));
    var head = lines.getFirst();
    if (!head.matches("(enforce|observe) (all|changes)")) {
      throw new IllegalArgumentException("the first line is not a mode and a scope");
    }
    var nodes = new ArrayList<WatchedNode>();
    var removed = new ArrayList<String>();
    for (var line : lines.subList(1, lines.size())) {
      var fields = line.split(" ", -1);
      switch (fields.length) {
        case 1 -> removed.add(line);
        case 3 ->
            nodes.add(
                new WatchedNode(
                    fields[0], split(fields[1], Address::parse), split(fields[2], Cidr::parse)));
        default -> throw new IllegalArgumentException("a node's line does not have three fields");
      }
    }
    return new SyncRequest(head.startsWith("enforce"), head.endsWith("all"), nodes, removed);
  }

  private static String join(List<?> values) {
    return values.stream().map(Object::toString).collect(Collectors.joining(","));
  }

  private static <T> List<T> split(String field, Function<String, T> parse) {
    return field.isEmpty() ? List.of() : Stream.of(field.split(",", -1)).map(parse).toList();
  }
}
