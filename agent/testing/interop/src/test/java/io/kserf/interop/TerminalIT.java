package io.kserf.interop;

import static io.kserf.interop.MixedCluster.awaitAllAlive;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Runs long-running commands in a terminal, and checks what they show and the state in which they
 * leave the terminal.
 */
@Tag("full")
class TerminalIT {
  @TempDir Path folder;

  @RegisterExtension final MixedCluster cluster = new MixedCluster();

  private AgentPeer agent;
  private AgentPeer other;
  private Screen screen;

  @BeforeEach
  void start() throws IOException {
    screen = new Screen(Files.createDirectory(folder.resolve("s")), 80, 24);
    agent = cluster.agent("web1", Binary.KSERF, Binary.SERF);
    other = cluster.theirs("web2");
  }

  @AfterEach
  void leaveTheTerminal() {
    screen.close();
  }

  private void type(Binary program, String command) {
    screen.type(
        "clear; %s %s -rpc-addr=%s; echo exit code $?"
            .formatted(program.orSkip(), command, agent.identity().hostAddress().rpcAddress()));
  }

  private void assertEndsClean(int exitCode) {
    screen.awaitText(
        "the exit code",
        text -> text.lines().anyMatch(line -> line.endsWith("exit code " + exitCode)));
    assertThat(screen.isClean()).isTrue();
  }

  @ParameterizedTest
  @EnumSource(names = {"SERF", "KSERF"})
  void monitorShowsTheLogAndEventsUntilItIsInterrupted(Binary program) {
    type(program, "monitor");
    screen.awaitOutput("EventMemberJoin: web1");

    other.join(agent);
    screen.awaitOutput("EventMemberJoin: web2");
    other.userEvent("deploy", "v2");
    screen.awaitOutput("Name: \"deploy\"");

    screen.interrupt();
    assertEndsClean(0);
  }

  @ParameterizedTest
  @EnumSource(names = {"SERF", "KSERF"})
  void monitorFailsWhenTheAgentGoesAway(Binary program) {
    type(program, "monitor");
    screen.awaitOutput("EventMemberJoin: web1");

    agent.kill();

    assertEndsClean(1);
  }

  @Test
  void theTableOfMembersFollowsTheClusterAndTheWindow() {
    type(Binary.KSERF, "members -watch");
    screen.awaitText("the agent alone", text -> text.matches("web1 +\\S+ +alive +role=\\S+"));

    other.join(agent);
    screen.awaitText(
        "both", text -> text.matches("web1 +\\S+ +alive +role=\\S+\nweb2 +\\S+ +alive +role=\\S+"));

    // The terminal is narrower than the lines, which must be truncated rather than wrapped.
    screen.resize(30, 10);
    other.kill();
    screen.awaitText(
        "the failure", text -> text.matches("web1 +\\S+ +\\S+( .*)?\nweb2 +\\S+ +f\\S*( .*)?"));
    screen.resize(80, 2);
    other.restart();
    other.join(agent);
    screen.awaitText("a line for all", text -> text.matches("2 more: 2 alive"));

    screen.resize(80, 24);
    screen.interrupt();
    assertEndsClean(0);
  }

  @Test
  void theTableEndsWithALineWhenTheAgentGoesAway() {
    other.join(agent);
    awaitAllAlive(agent, other);
    type(Binary.KSERF, "members -watch");
    screen.awaitText("both", text -> text.contains("web1 ") && text.contains("web2 "));

    agent.leave();

    screen.awaitText("why", text -> text.contains("The agent closed the connection"));
    assertEndsClean(1);
  }
}
