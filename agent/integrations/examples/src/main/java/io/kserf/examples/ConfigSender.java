package io.kserf.examples;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.kserf.node.Query;
import io.kserf.node.QueryResult;
import io.kserf.node.Serf;
import io.kserf.node.SerfConfig;
import io.kserf.serf.QueryParams;
import io.kserf.serf.SerfMember;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Changes a setting on every member with the tag {@code env=prod}, and reports which members
 * applied it. Those members run a {@link ConfigReceiver}.
 *
 * <p>The change is a query instead of an event because the sender needs the result: each member
 * acknowledges it and responds with what it did. Queries are limited to 1,024 bytes by default, so
 * store larger data elsewhere and send its location and checksum.
 */
public final class ConfigSender {
  static final String QUERY = "config";

  // The value is a regular expression. Without ^ and $, it would also match "preprod".
  private static final QueryParams TO_PRODUCTION =
      QueryParams.DEFAULT.tag("env", "^prod$").requestAck(true).timeout(Duration.ofSeconds(5));

  private final Serf serf;

  /**
   * The result of a change.
   *
   * @param acks the members that received the change
   * @param answers what each member did, by member name
   * @param missing the members that did not respond in time. It is safe to send the change again
   */
  public record Outcome(Set<String> acks, Map<String, String> answers, Set<String> missing) {}

  public ConfigSender(Serf serf) {
    this.serf = serf;
  }

  /**
   * Blocks until all production members have responded, or for at most five seconds.
   *
   * @param change {@code key=value}
   */
  public Outcome send(String change) {
    Set<String> production = production();
    // The recipients are known, so there is no need to wait until the query's deadline.
    try (Query query = serf.query(QUERY, change.getBytes(UTF_8), TO_PRODUCTION)) {
      QueryResult result = query.await(production);
      Map<String, String> answers = new TreeMap<>(result.texts());
      Set<String> acks = new TreeSet<>(result.acks());
      // An ack can be lost even though the response arrives.
      acks.addAll(answers.keySet());
      production.removeAll(answers.keySet());
      return new Outcome(acks, answers, production);
    }
  }

  private Set<String> production() {
    return serf.members().stream()
        .filter(member -> member.isAlive() && member.tag("env").equals("prod"))
        .map(SerfMember::name)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** Sends a change and prints the result. Arguments: {@code NAME BIND SEED CHANGE}. */
  public static void main(String[] args) {
    try (Serf serf = Serf.create(SerfConfig.lan().name(args[0]).bind(args[1]))) {
      serf.join(List.of(args[2]));
      System.out.println(new ConfigSender(serf).send(args[3]));
      serf.leave();
    }
  }
}
