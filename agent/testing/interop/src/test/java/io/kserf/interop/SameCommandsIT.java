package io.kserf.interop;

import static io.kserf.interop.MixedCluster.SOON;
import static io.kserf.interop.MixedCluster.awaitAnswers;
import static java.util.stream.Collectors.toMap;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import java.io.IOException;
import java.nio.file.Files;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * Runs each command that needs an agent, with both programs against both agents. The exit code,
 * stdout and stderr must match HashiCorp's, except for documented differences.
 */
@Execution(ExecutionMode.SAME_THREAD)
@Tag("full")
class SameCommandsIT {
  private static final String TOKEN = "sesame";
  private static final List<Binary> PROGRAMS = List.of(Binary.SERF, Binary.KSERF);

  @RegisterExtension final MixedCluster cluster = new MixedCluster();

  /** An agent of either kind (web1), joined with one of HashiCorp's agents (web2). */
  private record Pair(AgentPeer agent, AgentPeer other) {
    String rpcAddress() {
      return agent.identity().hostAddress().rpcAddress();
    }

    Map<String, String> names() {
      return Map.of(ip(agent), "WEB1", ip(other), "WEB2");
    }

    static String ip(AgentPeer peer) {
      return peer.address().split(":")[0];
    }
  }

  @TestFactory
  Stream<DynamicTest> theyPrintTheSameWithEitherAgent() throws IOException {
    cluster.encryptWith(MixedCluster.KEY);
    // Key commands wait longer in this profile than in "local", so all members answer even on a
    // busy machine.
    cluster.inProfile("lan");
    // Half of the cases make agents log warnings on purpose.
    cluster.expectComplaint(".");
    List<Pair> pairs = List.of(pair(Binary.SERF), pair(Binary.KSERF));
    return Stream.of(
            CommandCases.aloneWithAToken().map(command -> compare(command, pairs)),
            Stream.of(dynamicTest("(the members have joined)", () -> awaitClusters(pairs))),
            compareAtOnce(CommandCases.queries().toList(), pairs),
            CommandCases.inACluster().map(command -> compare(command, pairs)))
        .flatMap(tests -> tests);
  }

  private Pair pair(Binary kind) throws IOException {
    Files.writeString(cluster.file("token.json"), "{\"rpc_auth\": \"" + TOKEN + "\"}");
    return new Pair(
        cluster.agent("web1", kind, Binary.SERF, "-config-file=" + cluster.file("token.json")),
        cluster.theirs("web2"));
  }

  private static void awaitClusters(List<Pair> pairs) {
    for (Pair pair : pairs) {
      CommandCase rtt = CommandCase.of("rtt web2");
      await("coordinates of both")
          .atMost(SOON)
          .until(() -> rtt.run(Binary.SERF, environment(pair), Map.of()).exitCode() == 0);
    }
  }

  private static Map<String, String> environment(Pair pair) {
    return Map.of("SERF_RPC_ADDR", pair.rpcAddress(), "SERF_RPC_AUTH", TOKEN);
  }

  private static DynamicTest compare(CommandCase command, List<Pair> pairs) {
    return dynamicTest(
        command.toString(),
        () -> {
          if (command.words().getFirst().equals("keys")) {
            // All members must answer. These commands are idempotent, so they can be repeated.
            awaitAnswers(time -> results(command, pairs, PROGRAMS), command::assertAlike);
          } else {
            command.assertAlike(results(command, pairs, PROGRAMS));
          }
        });
  }

  /** For slow commands that change nothing. */
  private static Stream<DynamicTest> compareAtOnce(List<CommandCase> commands, List<Pair> pairs) {
    var running =
        new Lazy<>(
            () ->
                commands.stream()
                    .collect(toMap(command -> command, c -> begin(() -> untilAlike(c, pairs)))));
    return commands.stream()
        .map(command -> dynamicTest(command.toString(), () -> running.get().get(command).join()));
  }

  private static boolean untilAlike(CommandCase command, List<Pair> pairs) {
    awaitAnswers(time -> resultsAtOnce(command.within(time), pairs).join(), command::assertAlike);
    return true;
  }

  private static CompletableFuture<Map<String, CommandRun.Result>> resultsAtOnce(
      CommandCase command, List<Pair> pairs) {
    return begin(() -> results(command, pairs, List.of(Binary.SERF)))
        .thenCombine(
            begin(() -> results(command, pairs, List.of(Binary.KSERF))),
            (standard, ours) -> {
              standard.putAll(ours);
              return standard;
            });
  }

  private static <T> CompletableFuture<T> begin(Supplier<T> work) {
    return CompletableFuture.supplyAsync(work, Thread::startVirtualThread);
  }

  /**
   * Returns the results by program and agent. The agents are independent. With each, programs run
   * one after the other, as the second may depend on what the first has changed.
   */
  private static Map<String, CommandRun.Result> results(
      CommandCase command, List<Pair> pairs, List<Binary> programs) {
    List<CompletableFuture<Map<String, CommandRun.Result>>> running =
        pairs.stream().map(pair -> begin(() -> results(command, pair, programs))).toList();
    var results = new LinkedHashMap<String, CommandRun.Result>();
    running.forEach(ofPair -> results.putAll(ofPair.join()));
    return results;
  }

  private static Map<String, CommandRun.Result> results(
      CommandCase command, Pair pair, List<Binary> programs) {
    String other = Pair.ip(pair.other());
    var words = command.words().stream().map(word -> word.replace("OTHER", other)).toList();
    var placed = new CommandCase(words, command.differences());
    var results = new LinkedHashMap<String, CommandRun.Result>();
    for (Binary program : programs) {
      results.put(
          program + (pair.agent().isOurs() ? " with our agent" : " with their agent"),
          placed.run(program, environment(pair), pair.names()));
    }
    return results;
  }
}
