package io.kserf.interop;

import static io.kserf.interop.MixedCluster.SOON;
import static io.kserf.interop.MixedCluster.awaitAllAlive;
import static io.kserf.interop.MixedCluster.awaitAnswers;
import static io.kserf.interop.MixedCluster.awaitStatus;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Commands have the same effects with either kind of command line and agent. {@link SameCommandsIT}
 * compares what they print.
 */
@ParameterizedClass(name = "{0}")
@EnumSource(CliAndAgent.class)
@Tag("full")
class CommandLineIT {
  @RegisterExtension final MixedCluster cluster = new MixedCluster();

  @Parameter CliAndAgent cliAndAgent;

  private AgentPeer agent;
  private AgentPeer other;

  @BeforeEach
  void start() {
    cluster.encryptWith(MixedCluster.KEY);
    // Key commands wait longer in this profile than in "local", so all members answer even on a
    // busy machine.
    cluster.inProfile("lan");
    agent = cliAndAgent.agent(cluster);
    other = cluster.theirs("web2");
  }

  private void join() {
    agent.join(other);
    awaitAllAlive(agent, other);
  }

  @Test
  void eventsTagsAndKeysReachTheOthersWhileMonitorPrintsWhatHappens() {
    join();
    try (BackgroundProcess monitor = agent.begin("monitor", "-log-level=debug")) {
      await("the log that was written before")
          .atMost(SOON)
          .until(
              () -> monitor.output().stream().anyMatch(line -> line.contains("EventMemberJoin")));
      anEventIsDispatched();
      tagsAreSetAndDeleted();
      keysAreExchanged();
      await("the event")
          .atMost(SOON)
          .untilAsserted(
              () ->
                  assertThat(monitor.output())
                      .contains("Event Info:", "\tEvent: \"user\"", "\tName: \"deploy\""));

      monitor.signal("INT");
      assertThat(monitor.awaitEnd()).isZero();
    }
  }

  private void anEventIsDispatched() {
    assertThat(agent.run("event", "deploy", "v2"))
        .isEqualTo("Event 'deploy' dispatched! Coalescing enabled: true\n");

    await("the event at " + other.name())
        .atMost(SOON)
        .untilAsserted(() -> assertThat(other.userEvents()).containsExactly("deploy v2"));
  }

  private void tagsAreSetAndDeleted() {
    assertThat(agent.run("tags", "-set", "zone=a", "-delete", "role"))
        .isEqualTo("Successfully updated agent tags\n");

    await("the tags at " + other.name())
        .atMost(SOON)
        .untilAsserted(
            () ->
                assertThat(other.sees(agent).orElseThrow().tags())
                    .containsEntry("zone", "a")
                    .doesNotContainKey("role"));
  }

  private void keysAreExchanged() {
    String fresh = "JArCsXZ1gOvT5M0WCMBVug==";

    awaitKeys(List.of("-install", fresh), "Successfully installed key!");
    awaitKeys(List.of("-use", fresh), "Successfully changed primary key!");
    cluster.expectMessagesWithARemovedKey();
    awaitKeys(List.of("-remove", MixedCluster.KEY), "Successfully removed key!");

    awaitKeys(List.of("-list"), fresh + "  [2/2]\n");
    awaitAllAlive(agent, other);
  }

  /** Repeats the command if a busy member answered too late. The command is idempotent. */
  private void awaitKeys(List<String> command, String answer) {
    awaitAnswers(
        time -> agent.tryRun("keys", command.toArray(String[]::new)).output(),
        output -> assertThat(output).contains(answer));
  }

  @Test
  void aForcedLeaveTurnsAFailureIntoALeaveAndALeaveEndsTheAgent() {
    join();
    AgentPeer gone = cluster.theirs("web3");
    gone.join(other);
    awaitAllAlive(agent, other, gone);
    gone.kill();
    awaitStatus(agent, gone, "failed");

    assertThat(agent.run("force-leave", "web3")).isEmpty();

    awaitStatus(agent, gone, "left");

    agent.leave();

    awaitStatus(other, agent, "left");
    CommandRun.Result members = agent.tryRun("members");
    assertThat(members.exitCode()).isEqualTo(1);
    assertThat(members.output())
        .startsWith("Error connecting to Serf agent: dial tcp 127.")
        .contains(".1:7373: connect: connection refused\n");
  }
}
