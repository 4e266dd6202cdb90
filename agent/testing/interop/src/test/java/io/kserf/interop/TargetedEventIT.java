package io.kserf.interop;

import static io.kserf.interop.MixedCluster.SOON;
import static io.kserf.interop.MixedCluster.awaitAllAlive;
import static io.kserf.interop.MixedCluster.awaitStatus;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Tests targeted events in mixed clusters. Selected HashiCorp members receive a query, selected
 * Kserf members receive an event, and other members receive nothing.
 */
@Tag("full")
class TargetedEventIT {
  @RegisterExtension final MixedCluster cluster = new MixedCluster();

  private AgentPeer member(String name, Binary agent, String... flags) {
    var all = new ArrayList<>(List.of(flags));
    all.add("-event-handler=query:deploy=(printf 'query '; cat; echo) >> '" + queries(name) + "'");
    return cluster.agent(name, agent, Binary.KSERF, all.toArray(String[]::new));
  }

  private String queries(String name) {
    return cluster.file(name + ".queries").toString();
  }

  /** The input that its handler for the query received. */
  private List<String> queriesAt(AgentPeer member) {
    return BackgroundProcess.lines(cluster.file(member.name() + ".queries")).stream()
        .filter(line -> !line.isEmpty())
        .toList();
  }

  private void awaitEvent(AgentPeer member) {
    await("the event at " + member.name())
        .atMost(SOON)
        .untilAsserted(() -> assertThat(member.userEvents()).containsExactly("deploy v2"));
    assertThat(queriesAt(member)).as("queries at %s", member.name()).isEmpty();
  }

  private void awaitQuery(AgentPeer member) {
    await("the query at " + member.name())
        .atMost(SOON)
        .untilAsserted(() -> assertThat(queriesAt(member)).containsExactly("query v2"));
    assertThat(member.userEvents()).as("events at %s", member.name()).isEmpty();
  }

  private void assertSilent(AgentPeer member) {
    assertThat(member.userEvents()).as("events at %s", member.name()).isEmpty();
    assertThat(queriesAt(member)).as("queries at %s", member.name()).isEmpty();
  }

  private static void join(AgentPeer first, AgentPeer... others) {
    var all = new ArrayList<AgentPeer>(List.of(first));
    for (AgentPeer other : others) {
      other.join(first);
      all.add(other);
    }
    awaitAllAlive(all);
  }

  /**
   * In the "local" profile, each member sends a message only twice, which occasionally misses a
   * member.
   */
  @BeforeEach
  void gossipMore() {
    cluster.inProfile("lan");
  }

  @Test
  void matchingMembersReceiveAndAcknowledgeItAndTheOthersReceiveNothing() {
    AgentPeer ours = member("web1", Binary.KSERF, "-tag=env=prod");
    AgentPeer ourOther = member("web2", Binary.KSERF, "-tag=env=prod");
    AgentPeer theirs = member("web3", Binary.SERF, "-tag=env=prod");
    AgentPeer theirOldest = member("web4", Binary.oldestSerf(), "-tag=env=prod");
    AgentPeer ourPreprod = member("web5", Binary.KSERF, "-tag=env=preprod");
    AgentPeer theirPreprod = member("web6", Binary.SERF, "-tag=env=preprod");
    join(ours, ourOther, theirs, theirOldest, ourPreprod, theirPreprod);

    String output = ourPreprod.run("event", "-timeout=20s", "-tag=env=prod", "deploy", "v2");

    assertThat(output.lines())
        .startsWith("Event 'deploy' dispatched to 4 members")
        .contains("Ack from 'web1'", "Ack from 'web2'", "Ack from 'web3'", "Ack from 'web4'")
        .endsWith("Acknowledged by 4 of 4 members")
        .hasSize(6);
    awaitEvent(ours);
    awaitEvent(ourOther);
    awaitQuery(theirs);
    awaitQuery(theirOldest);
    // When a later event has reached these two, the first one would have reached them, too.
    ourPreprod.run("event", "-timeout=20s", "-node=web5", "-node=web6", "deploy", "v2");
    awaitEvent(ourPreprod);
    awaitQuery(theirPreprod);
  }

  @Test
  void ifNoMemberMatchesThisIsReportedAndNothingIsSent() {
    AgentPeer ours = member("web1", Binary.KSERF, "-tag=env=preprod");

    for (String target : List.of("-node=unknown", "-tag=env=prod")) {
      CommandRun.Result result = ours.tryRun("event", target, "deploy", "v2");

      assertThat(result.exitCode()).isEqualTo(1);
      assertThat(result.output()).isEqualTo("No alive member matches: the event was not sent\n");
    }
    assertSilent(ours);
  }

  @Test
  void theirAgentSendsAPlainQueryForIt() {
    AgentPeer theirs = member("web1", Binary.SERF);
    AgentPeer ours = member("web2", Binary.KSERF);
    join(theirs, ours);

    String output = theirs.run("event", "-timeout=20s", "-node=web1", "-node=web2", "deploy", "v2");

    assertThat(output).endsWith("Acknowledged by 2 of 2 members\n");
    awaitQuery(theirs);
    awaitQuery(ours);
  }

  @Test
  void theirMembersForwardItUnchanged() {
    // Kserf's agent receives only what HashiCorp's agent forwards. A cluster's addresses count up
    // from .1.
    AgentPeer theirs = member("between", Binary.SERF);
    String first = theirs.address().replaceFirst("[.]1:.*", "");
    AgentPeer ours =
        member(
            "far",
            Binary.KSERF,
            "-cidr-allowed=" + first + ".1/32",
            "-cidr-allowed=" + first + ".2/32");
    AgentPeer sender = member("near", Binary.KSERF);
    cluster.expectComplaint("far|near");
    ours.join(theirs);
    sender.join(theirs);
    awaitStatus(sender, ours, "alive");

    // HashiCorp's agent forwards a message four times. After a pause, all four copies may return to
    // the sender, piggybacked on acks.
    var sent = new ArrayList<String>();
    await("an acknowledged event")
        .atMost(SOON)
        .untilAsserted(
            () -> {
              String payload = "v" + sent.size();
              sent.add("deploy " + payload);
              assertThat(sender.run("event", "-timeout=5s", "-node=far", "deploy", payload))
                  .endsWith("Acknowledged by 1 of 1 member\n");
            });

    await("the event at far").atMost(SOON).until(() -> ours.userEvents().contains(sent.getLast()));
    assertThat(ours.userEvents()).doesNotHaveDuplicates().isSubsetOf(sent);
    assertThat(queriesAt(ours)).isEmpty();
    assertSilent(theirs);
  }
}
