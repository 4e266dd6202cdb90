package io.kserf.interop;

import static io.kserf.interop.MixedCluster.awaitAllAlive;
import static io.kserf.interop.MixedCluster.awaitAnswers;
import static io.kserf.interop.MixedCluster.awaitStatus;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Both kinds of agents send the same metrics of one cluster in the same form. */
@Order(1)
@Tag("full")
class MetricsIT {
  /** Go runtime metrics, and metrics that depend on an agent's current health. */
  private static final Pattern BY_CHANCE =
      Pattern.compile(".*\\.(runtime\\..*|memberlist\\.(degraded\\..*|health\\.score))");

  /** Metrics that only Kserf has. See docs/reference/metrics.md. */
  private static final Pattern KSERFS_OWN =
      Pattern.compile(".*\\.memberlist\\.(detection|dropped\\..*)");

  private static final Pattern NUMBER = Pattern.compile("[0-9]+");

  private static final int MAX_LEAVES = 5;

  @RegisterExtension final MixedCluster cluster = new MixedCluster();

  private AgentPeer agent(String name, Binary binary, StatsdServer statsd) throws IOException {
    Path config = cluster.file(name + ".json");
    Files.writeString(config, "{\"statsd_addr\": \"%s\"}".formatted(statsd.address()));
    return cluster.agent(
        name,
        binary,
        Binary.SERF,
        "-config-file=" + config,
        "-snapshot=" + cluster.file(name + ".snapshot"),
        "-event-handler=member-join=true");
  }

  /**
   * The metrics without those that vary or that only Kserf has. Replaces the name of the handler's
   * file, which contains the agent's name.
   */
  private static Map<String, String> comparable(StatsdServer server, String agent) {
    var all = new TreeMap<String, String>();
    server.kinds().forEach((name, kind) -> all.put(name.replace(agent + ".events", "FILE"), kind));
    all.keySet().removeIf(name -> BY_CHANCE.matcher(name).matches());
    all.keySet().removeIf(name -> KSERFS_OWN.matcher(name).matches());
    return all;
  }

  @Test
  void statsdReceivesTheSameNamesAndKinds() throws IOException {
    cluster.encryptWith(MixedCluster.KEY);
    try (var atTheirs = StatsdServer.start();
        var atOurs = StatsdServer.start()) {
      AgentPeer theirs = agent("theirs", Binary.SERF, atTheirs);
      AgentPeer ours = agent("ours", Binary.KSERF, atOurs);
      ours.join(theirs);
      theirs.join(ours);
      LibraryPeer third = cluster.library("third");
      third.join(ours);
      awaitAllAlive(theirs, ours, third);
      causeWhatIsCounted(theirs, ours, third);
      // If the member's death overtakes its intent to leave, serf counts a failure instead.
      for (int i = 0;
          i < MAX_LEAVES && !(hasCountedLeave(atTheirs) && hasCountedLeave(atOurs));
          i++) {
        joinAndLeave(cluster.library("leaving-" + i), theirs, ours);
      }

      // Queues are measured every 30 s.
      await("the same names")
          .untilAsserted(
              () ->
                  assertThat(comparable(atOurs, "ours"))
                      .containsKey("serf-agent.serf.queue.Event")
                      .isEqualTo(comparable(atTheirs, "theirs")));
    }
  }

  private void causeWhatIsCounted(AgentPeer theirs, AgentPeer ours, LibraryPeer third) {
    for (AgentPeer agent : List.of(theirs, ours)) {
      agent.userEvent("ev:x y", "1");
      awaitAnswers(agent::ask, answers -> assertThat(answers).isNotEmpty());
    }
    third.setTag("new", "tag");
    for (AgentPeer agent : List.of(theirs, ours)) {
      await("the tag at " + agent.name())
          .until(() -> agent.sees(third).orElseThrow().tags().containsKey("new"));
    }
    cluster.expectComplaint("third");
    third.kill();
    awaitStatus(theirs, third, "failed");
    awaitStatus(ours, third, "failed");
    third.restart();
    third.join(theirs);
    awaitAllAlive(theirs, ours, third);
  }

  private static void joinAndLeave(LibraryPeer member, AgentPeer theirs, AgentPeer ours) {
    member.join(theirs);
    awaitStatus(theirs, member, "alive");
    awaitStatus(ours, member, "alive");
    member.leave();
    awaitStatus(theirs, member, "left");
    awaitStatus(ours, member, "left");
  }

  private static boolean hasCountedLeave(StatsdServer server) {
    return server.kinds().containsKey("serf-agent.serf.member.left");
  }

  @Test
  void theLastMinuteIsDumpedInTheSameForm() throws IOException {
    AgentPeer theirs = cluster.agent("theirs", Binary.SERF, Binary.SERF);
    AgentPeer ours = cluster.agent("ours", Binary.KSERF, Binary.SERF);
    ours.join(theirs);
    awaitAllAlive(theirs, ours);
    for (Pattern line :
        List.of(
            Pattern.compile(".*\\[C] 'serf-agent\\.serf\\.member\\.join': .*"),
            Pattern.compile(".*\\[S] 'serf-agent\\.memberlist\\.probeNode': .* Stddev: .*"),
            Pattern.compile(".*\\[G] 'serf-agent\\.memberlist\\.node\\.instances\\.alive': .*"))) {
      assertThat(dumped(ours, line)).isEqualTo(dumped(theirs, line));
    }
  }

  /** The first line of this kind, with every number replaced. */
  private static String dumped(AgentPeer agent, Pattern kind) {
    await("the dump of " + agent.name())
        .pollInterval(Duration.ofSeconds(1))
        .until(
            () -> {
              agent.sendSignal("USR1");
              return agent.log().stream().anyMatch(kind.asMatchPredicate());
            });
    String line = agent.log().stream().filter(kind.asMatchPredicate()).findFirst().orElseThrow();
    // A time with zero milliseconds is printed without a fraction, which happens for Kserf once in
    // a thousand times.
    return NUMBER.matcher(line).replaceAll("0").replace(".0 +0 UTC", " +0 UTC");
  }
}
