package io.kserf.daemon.handler;

import io.kserf.serf.ClusterEvent;
import io.kserf.serf.SerfMember;
import io.kserf.swim.msgpack.GoString;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.StringJoiner;
import java.util.regex.Pattern;

/**
 * The input of a script that handles an event.
 *
 * @param environment Serf's variables, which are added to the agent's environment
 * @param standardInput the bytes for the script's standard input
 */
record HandlerInput(Map<String, String> environment, byte[] standardInput) {
  private static final Pattern INVALID_IN_VARIABLES = Pattern.compile("[^A-Z0-9_]");

  /**
   * @param self the member that runs the script
   */
  static HandlerInput of(ClusterEvent event, SerfMember self) {
    var environment = new HashMap<String, String>();
    environment.put("SERF_EVENT", kindOf(event));
    environment.put("SERF_SELF_NAME", self.name());
    environment.put("SERF_SELF_ROLE", self.tag("role"));
    self.tags().forEach((key, value) -> environment.put(variableOf(key), value));
    return switch (event) {
      case ClusterEvent.Members members ->
          new HandlerInput(environment, linesOf(members.members()));
      case ClusterEvent.User user -> {
        environment.put("SERF_USER_EVENT", user.name());
        environment.put("SERF_USER_LTIME", Long.toUnsignedString(user.lamportTime()));
        yield new HandlerInput(environment, withNewline(user.payload()));
      }
      case ClusterEvent.Query query -> {
        environment.put("SERF_QUERY_NAME", query.name());
        environment.put("SERF_QUERY_LTIME", Long.toUnsignedString(query.lamportTime()));
        yield new HandlerInput(environment, withNewline(query.payload()));
      }
    };
  }

  /** Serf's name for the kind of event. */
  static String kindOf(ClusterEvent event) {
    return switch (event) {
      case ClusterEvent.Members members -> members.kind().text();
      case ClusterEvent.User _ -> "user";
      case ClusterEvent.Query _ -> "query";
    };
  }

  private static String variableOf(String tag) {
    return "SERF_TAG_" + INVALID_IN_VARIABLES.matcher(tag.toUpperCase(Locale.ROOT)).replaceAll("_");
  }

  /** Writes one line per member: name, IP address, role and tags, separated by tabs. */
  private static byte[] linesOf(List<SerfMember> members) {
    var lines = new StringBuilder();
    for (SerfMember member : members) {
      var tags = new StringJoiner(",");
      member.tags().forEach((key, value) -> tags.add(escape(key + "=" + value)));
      String ip = member.address().ipText();
      String role = escape(member.tag("role"));
      lines.append(String.join("\t", escape(member.name()), ip, role, tags + "\n"));
    }
    return GoString.encode(lines.toString());
  }

  /** A tab or newline in a value must not end its column or line. */
  private static String escape(String text) {
    return text.replace("\t", "\\t").replace("\n", "\\n");
  }

  /** Scripts read lines, so a payload must end with a newline. */
  private static byte[] withNewline(byte[] payload) {
    if (payload.length == 0 || payload[payload.length - 1] == '\n') {
      return payload;
    }
    byte[] line = Arrays.copyOf(payload, payload.length + 1);
    line[payload.length] = '\n';
    return line;
  }
}
