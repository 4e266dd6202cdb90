package io.kserf.connections.sync;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.HashMap;
import java.util.Map;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/**
 * The response to a {@link SyncRequest}, also to one that was refused.
 *
 * @param challenge the ID with which the next request must be signed. It changes with every
 *     accepted request, so a request cannot be replayed, and changes are never applied to a list
 *     that the operator does not know
 * @param problem why this node would not reset its connections if another node failed now; null if
 *     it would
 * @param resets the number of connections reset since the last accepted request, by the dead node
 */
public record SyncReport(String challenge, @Nullable String problem, Map<String, Integer> resets) {
  public static final int MAX_BYTES = 1 << 16;

  public byte[] encode() {
    var text = new StringJoiner("\n").add("challenge " + challenge);
    if (problem != null) {
      text.add("problem " + problem);
    }
    resets.forEach((node, count) -> text.add("reset " + node + " " + count));
    return text.toString().getBytes(UTF_8);
  }

  /**
   * Ignores unknown lines, which later versions may add.
   *
   * @throws IllegalArgumentException if the body has no valid challenge
   */
  public static SyncReport decode(byte[] body) {
    String challenge = null;
    String problem = null;
    var resets = new HashMap<String, Integer>();
    for (var line : new String(body, UTF_8).lines().toList()) {
      var words = line.split(" ", -1);
      if (line.matches("challenge [-0-9a-f]{36}")) {
        challenge = words[1];
      } else if (line.matches("problem .{1,500}")) {
        problem = line.substring("problem ".length());
      } else if (line.matches("reset \\S{1,253} \\d{1,9}")) {
        resets.put(words[1], Integer.parseInt(words[2]));
      }
    }
    if (challenge == null) {
      throw new IllegalArgumentException("the response has no challenge");
    }
    return new SyncReport(challenge, problem, resets);
  }
}
