package io.kserf.daemon.handler;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kserf.daemon.ProgramFile;
import io.kserf.serf.ClusterEvent;
import io.kserf.serf.ClusterEvent.Members.Kind;
import io.kserf.swim.Log.Level;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** With a real shell. */
@Order(1)
class EventHandlersTest {
  @TempDir Path directory;
  private Path output;
  private final HandlerFixture handlerFixture = new HandlerFixture();

  @BeforeEach
  void nameTheFile() {
    output = directory.resolve("output");
  }

  private String output() throws IOException {
    return Files.exists(output) ? Files.readString(output) : "";
  }

  @Test
  void scriptsRunInTheOrderOfConfigurationOneEventAtATime() {
    var handlers =
        handlerFixture.scripts(
            "user=sleep 0.2; echo first $SERF_USER_EVENT >> " + output,
            "user:b=echo second $SERF_USER_EVENT >> " + output);
    handlers.onEvent(HandlerFixture.user("a", ""));
    handlers.onEvent(HandlerFixture.user("b", ""));
    await().untilAsserted(() -> assertThat(output()).isEqualTo("first a\nfirst b\nsecond b\n"));
  }

  @Test
  void aScriptReadsThePayloadAsALineAndTheAgentsOwnEnvironment() {
    var handlers =
        handlerFixture.scripts(
            "user=cat > " + output + "; echo $SERF_SELF_ROLE $HOME >> " + output);
    handlers.onEvent(HandlerFixture.user("a", "no newline"));
    await()
        .untilAsserted(
            () ->
                assertThat(output()).isEqualTo("no newline\nweb " + System.getenv("HOME") + "\n"));
  }

  @Test
  void theOutputOfASuccessfulScriptAnswersAQueryOnceAndTheSecondIsLogged() {
    var handlers = handlerFixture.scripts("query=echo out; echo err >&2", "query:load=echo again");
    handlers.onEvent(handlerFixture.query("load", ""));
    await()
        .untilAsserted(
            () ->
                assertThat(handlerFixture.logged)
                    .contains(
                        "WARN agent: Failed to respond to query 'load': response already sent"));
    assertThat(handlerFixture.answers).containsExactly("out\nerr\n");
  }

  @Test
  void aScriptThatFailsIsLoggedAndAnswersNothing() {
    var handlers = handlerFixture.scripts("query=echo out; exit 3", "user=echo done > " + output);
    handlers.onEvent(handlerFixture.query("load", ""));
    handlers.onEvent(HandlerFixture.user("after", ""));
    await().untilAsserted(() -> assertThat(output()).isEqualTo("done\n"));
    assertThat(handlerFixture.answers).isEmpty();
    assertThat(handlerFixture.logged)
        .contains("ERR agent: Error invoking script 'echo out; exit 3': exit status 3");
  }

  @Test
  void onlyTheLastBytesOfALongOutputAreSent() {
    var handlers =
        handlerFixture.scripts("query=head -c 100000 /dev/zero | tr '\\000' x; printf END");
    handlers.onEvent(handlerFixture.query("q", ""));
    await().untilAsserted(() -> assertThat(handlerFixture.answers).hasSize(1));
    assertThat(handlerFixture.answers.getFirst())
        .hasSize(ProgramRun.KEPT_OUTPUT_BYTES)
        .endsWith("xEND");
    assertThat(handlerFixture.logged).anyMatch(line -> line.endsWith("output, truncated to 8192"));
  }

  @Test
  void aScriptThatDoesNotReadALongInputIsFine() {
    var handlers = handlerFixture.scripts("query=true; echo fine");
    handlers.onEvent(handlerFixture.query("q", "x".repeat(1_000_000)));
    await().untilAsserted(() -> assertThat(handlerFixture.answers).containsExactly("fine\n"));
  }

  @Test
  void aProcessLeftBehindDoesNotHoldUpTheNextEvent() {
    var handlers =
        handlerFixture.scripts(
            "user:a=" + waitWhileThereIs(directory) + " & echo started",
            "user:b=echo b > " + output);
    handlers.onEvent(HandlerFixture.user("a", ""));
    handlers.onEvent(HandlerFixture.user("b", ""));
    await().untilAsserted(() -> assertThat(output()).isEqualTo("b\n"));
  }

  @Test
  void aSlowScriptIsWarnedOfAndNotKilled() throws IOException {
    Path running = Files.createFile(directory.resolve("running"));
    var handlers =
        handlerFixture.scripts("user=" + waitWhileThereIs(running) + "; echo end > " + output);
    handlers.onEvent(HandlerFixture.user("a", ""));
    await()
        .untilAsserted(
            () ->
                assertThat(handlerFixture.logged)
                    .anyMatch(
                        line ->
                            line.startsWith(Level.WARN + " agent: Script 'while ")
                                && line.endsWith(" slow, execution exceeding 1s")));
    Files.delete(running);
    await().untilAsserted(() -> assertThat(output()).isEqualTo("end\n"));
  }

  /**
   * A command that exits when the file is deleted, which happens at the latest with the test's
   * directory.
   */
  private static String waitWhileThereIs(Path file) {
    return "while [ -e '%s' ]; do sleep 0.05; done".formatted(file);
  }

  @Test
  void replacedScriptsApplyFromTheNextEventOn() {
    var handlers = handlerFixture.scripts("user=echo old >> " + output);
    handlers.replace(EventHandler.ofScript("user=echo new >> " + output, Duration.ZERO));
    handlers.onEvent(HandlerFixture.user("a", ""));
    await().untilAsserted(() -> assertThat(output()).isEqualTo("new\n"));
  }

  private EventHandlers within(Duration timeout, Action... actions) {
    return handlerFixture.start(
        Stream.of(actions).map(action -> HandlerFixture.handler("*", action, timeout)).toList());
  }

  @Test
  void aProgramGetsItsArgumentsAsTheyAreWithoutAShell() {
    Path program = script("for word; do echo \"<$word>\"; done > " + output + "; cat >> " + output);
    var handlers =
        within(Duration.ZERO, new Action.Exec(List.of(program.toString(), "a b", "$HOME; rm", "")));
    handlers.onEvent(HandlerFixture.user("x", "in"));
    await().untilAsserted(() -> assertThat(output()).isEqualTo("<a b>\n<$HOME; rm>\n<>\nin\n"));
  }

  @Test
  void aProgramGetsTheSameInputAsAScriptAndAnswersQueriesLikeOne() {
    Path program = script("echo $SERF_EVENT $SERF_QUERY_NAME $SERF_SELF_NAME; cat");
    var handlers = within(Duration.ZERO, new Action.Exec(List.of(program.toString())));
    handlers.onEvent(handlerFixture.query("load", "now"));
    await()
        .untilAsserted(
            () -> assertThat(handlerFixture.answers).containsExactly("query load self\nnow\n"));
  }

  @Test
  void aProgramThatDoesNotExistIsLoggedAndCountedAsAFailure() {
    var handlers = within(Duration.ZERO, new Action.Exec(List.of("/no/such/program")));
    handlers.onEvent(HandlerFixture.user("x", ""));
    await()
        .untilAsserted(
            () ->
                assertThat(handlerFixture.logged)
                    .anyMatch(
                        line ->
                            line.startsWith("ERR agent: Error invoking program '/no/such/program'")
                                && line.contains("No such file")));
    assertThat(handlerFixture.counted).containsEntry("agent.handler.failed", 1L);
  }

  @Test
  void aHandlerThatTimesOutIsKilledAndAnswersNothing() {
    var handlers = within(Duration.ofMillis(500), new Action.Script("echo early; sleep 300"));
    handlers.onEvent(handlerFixture.query("load", ""));
    await()
        .untilAsserted(
            () ->
                assertThat(handlerFixture.logged)
                    .anyMatch(line -> line.endsWith("timed out after 500ms")));
    assertThat(handlerFixture.answers).isEmpty();
    assertThat(handlerFixture.counted).containsEntry("agent.handler.timeout", 1L);
  }

  @Test
  void aProgramIsKilledWithItsChildren() throws IOException, InterruptedException {
    Path pids = directory.resolve("pids");
    var script =
        "sleep 300 & echo $! > '%1$s'; sh -c 'sleep 301 & echo $! >> \"%1$s\"; wait' & wait"
            .formatted(pids);
    var run =
        new ProgramRun(
            new Action.Script(script),
            HandlerInput.of(HandlerFixture.user("x", ""), HandlerFixture.SELF),
            (_, _) -> {});
    await().untilAsserted(() -> assertThat(pids).content().hasLineCount(2));

    run.kill();

    await()
        .untilAsserted(
            () ->
                assertThat(Files.readAllLines(pids))
                    .hasSize(2)
                    .noneMatch(pid -> ProcessHandle.of(Long.parseLong(pid)).isPresent()));
  }

  @Test
  void aHandlerHoldsUpTheNextForItsTimeoutAtMost() {
    var hanging = new Action.Script("sleep 300");
    var next = new Action.Script("echo next > " + output);
    var handlers =
        handlerFixture.start(
            List.of(
                HandlerFixture.handler("*", hanging, Duration.ofSeconds(2)),
                HandlerFixture.handler("*", next, Duration.ZERO)));
    handlers.onEvent(HandlerFixture.user("x", ""));
    await().untilAsserted(() -> assertThat(output()).isEqualTo("next\n"));
    assertThat(handlerFixture.logged)
        .containsSubsequence(
            "WARN agent: Script 'sleep 300' slow, execution exceeding 1s",
            "ERR agent: Error invoking script 'sleep 300': timed out after 2s");
  }

  @Test
  void eventsBeyondTheBacklogAreDroppedAndCountedWhileAHandlerHangs() {
    var handlers =
        within(
            Duration.ZERO, new Action.Script("touch " + output + "; " + waitWhileThereIs(output)));
    handlers.onEvent(HandlerFixture.user("first", ""));
    await().until(() -> Files.exists(output));
    for (int i = 0; i < EventHandlers.BACKLOG + 3; i++) {
      handlers.onEvent(HandlerFixture.user("more", ""));
    }
    assertThat(handlerFixture.counted).containsEntry("agent.handler.dropped", 3L);
    handlers.replace(List.of());
  }

  /** Every kind of event reaches the scripts that are for it, and those for all. */
  @Test
  void eachEventRunsTheScriptsThatAreForIt() {
    var handlers =
        handlerFixture.scripts(
            "echo all $SERF_EVENT >> " + output,
            "member-join,member-leave=echo two $SERF_EVENT >> " + output,
            "member-failed=echo failed >> " + output,
            "member-update=echo update >> " + output,
            "member-reap=echo reap >> " + output,
            "user:deploy=echo deploy >> " + output,
            "query:ask=echo ask >> " + output);
    for (Kind kind : Kind.values()) {
      handlers.onEvent(new ClusterEvent.Members(kind, List.of(HandlerFixture.SELF)));
    }
    handlers.onEvent(HandlerFixture.user("deploy", ""));
    handlers.onEvent(HandlerFixture.user("other", ""));
    handlers.onEvent(handlerFixture.query("ask", ""));
    handlers.onEvent(handlerFixture.query("unhandled", ""));
    await()
        .untilAsserted(
            () ->
                assertThat(output().lines())
                    .containsExactly(
                        "all member-join",
                        "two member-join",
                        "all member-leave",
                        "two member-leave",
                        "all member-failed",
                        "failed",
                        "all member-update",
                        "update",
                        "all member-reap",
                        "reap",
                        "all user",
                        "deploy",
                        "all user",
                        "all query",
                        "ask",
                        "all query"));
  }

  private Path script(String text) {
    try {
      return ProgramFile.write(directory.resolve("program"), "#!/bin/sh\n" + text + "\n");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
