package io.kserf.interop;

import static io.kserf.interop.AgentPeer.timeout;
import static io.kserf.interop.MixedCluster.SOON;
import static io.kserf.interop.MixedCluster.awaitAllAlive;
import static io.kserf.interop.MixedCluster.awaitAnswers;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Tests less common operations, started by either kind of agent in a cluster with the other kind.
 */
@ParameterizedClass(name = "begun by {0}")
@EnumSource(
    value = Binary.class,
    names = {"SERF", "KSERF"})
@Tag("full")
class RarerRulesIT {
  @RegisterExtension final MixedCluster cluster = new MixedCluster();

  @Parameter Binary kind;

  private AgentPeer agent;
  private AgentPeer other;

  @BeforeEach
  void start() {
    cluster.encryptWith(MixedCluster.KEY);
    // In the "local" profile, each member sends a message only twice, which occasionally misses a
    // member.
    cluster.inProfile("lan");
    agent = cluster.agent("agent", kind, Binary.SERF);
    other = cluster.agent("other", opposite(), Binary.SERF);
  }

  private Binary opposite() {
    return kind == Binary.SERF ? Binary.KSERF : Binary.SERF;
  }

  private static void awaitEvents(Peer peer, String... events) {
    await("the events at " + peer.name())
        .atMost(SOON)
        .untilAsserted(() -> assertThat(peer.userEvents()).containsExactly(events));
  }

  @Test
  void aJoiningMemberGetsOldEventsOnlyWithReplay() {
    AgentPeer late = cluster.agent("late", kind, Binary.SERF);
    other.userEvent("deploy", "v1");
    awaitEvents(other, "deploy v1");

    agent.run("join", "-replay", other.address());
    late.join(other);
    awaitAllAlive(agent, other, late);
    awaitEvents(agent, "deploy v1");

    other.userEvent("deploy", "v2");
    awaitEvents(agent, "deploy v1", "deploy v2");
    awaitEvents(late, "deploy v2");
  }

  @Test
  void aRelayedQueryIsAnsweredOnceByEach() {
    AgentPeer third = cluster.agent("third", opposite(), Binary.SERF);
    agent.join(other);
    third.join(other);
    awaitAllAlive(agent, other, third);

    var all = new ArrayList<List<String>>();
    awaitAnswers(
        time -> {
          var lines = agent.run("query", timeout(time), "-relay-factor=2", Peer.QUERY).lines();
          all.add(lines.toList());
          return all.getLast();
        },
        lines ->
            assertThat(lines)
                .containsExactlyInAnyOrder(
                    "Query 'whoami' dispatched",
                    "Ack from 'agent'",
                    "Ack from 'other'",
                    "Ack from 'third'",
                    "Response from 'agent': agent",
                    "Response from 'other': other",
                    "Response from 'third': third",
                    "Total Acks: 3",
                    "Total Responses: 3"));
    assertThat(all).allSatisfy(lines -> assertThat(lines).doesNotHaveDuplicates());
  }

  @Test
  void withoutNameResolutionAConflictIsOnlyLogged() throws IOException {
    cluster.expectComplaint("(?i)conflict");
    Path config = cluster.file("without.json");
    Files.writeString(config, "{\"disable_name_resolution\": true}");
    AgentPeer twin = cluster.agent("other", kind, Binary.SERF, "-config-file=" + config);
    agent.join(other);
    awaitAllAlive(agent, other);

    twin.join(agent);

    await("the twin's log")
        .atMost(SOON)
        .until(
            () ->
                twin.log().stream()
                    .anyMatch(line -> line.contains("unique! (Resolution enabled: false)")));
    assertThat(twin.log()).noneMatch(line -> line.contains("name conflict resolution"));
    assertThat(twin.isRunning()).isTrue();
  }
}
