package io.kserf.interop;

import static org.awaitility.Awaitility.await;

import io.kserf.interop.Hosts.Side;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Measures, for HashiCorp's agents and Kserf's, how long all other members take to detect a
 * powered-off machine or a killed agent, and whether they declare a paused agent failed. Each agent
 * has its own network namespace. Nothing is asserted. Run it with {@code agent/bin/kserf-bench
 * serf}.
 */
@Isolated
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class FailureBenchmark {
  private static final int MEMBERS = 10;
  private static final int RUNS = Integer.getInteger("cluster.runs", 3);
  private static final Duration REST = Duration.ofSeconds(20);
  private static final Duration PAUSE = Duration.ofSeconds(10);
  private static final Duration PATIENCE = Duration.ofMinutes(2);

  // The hosts are removed last.
  @RegisterExtension final Hosts hosts = new Hosts();
  @RegisterExtension final MixedCluster cluster = new MixedCluster();

  private final List<String> table = new ArrayList<>();

  @ParameterizedTest
  @EnumSource(names = {"SERF", "KSERF"})
  void measure(Binary kind) throws InterruptedException {
    cluster.inProfile("lan");
    cluster.expectComplaint(".");
    var members = new ArrayList<AgentPeer>();
    for (int i = 0; i < MEMBERS; i++) {
      members.add(cluster.agent("m" + i, hosts.host(Side.LEFT), kind));
      members.getLast().join(members.getFirst());
    }
    MixedCluster.awaitStatuses(members.getFirst(), members, "alive");
    var killed = new ArrayList<Double>();
    var off = new ArrayList<Double>();
    for (int run = 0; run < RUNS; run++) {
      Thread.sleep(REST);
      AgentPeer victim = members.removeLast();
      killed.add(secondsUntilFailed(victim, members, victim::kill));
      Thread.sleep(REST);
      AgentPeer other = members.removeLast();
      off.add(
          secondsUntilFailed(other, members, () -> hosts.turnOff(other.identity().hostAddress())));
    }
    Thread.sleep(REST);
    AgentPeer paused = members.removeLast();
    paused.sendSignal("STOP");
    Thread.sleep(PAUSE);
    paused.sendSignal("CONT");
    long givenUp = members.stream().filter(member -> hasSeenFailure(member, paused)).count();
    table.add(
        "%s: killed %.1f s, machine off %.1f s (medians of %d); %d of %d declared a member failed that was paused for %d s"
            .formatted(
                kind,
                SideBySide.median(killed),
                SideBySide.median(off),
                RUNS,
                givenUp,
                members.size(),
                PAUSE.toSeconds()));
  }

  private static double secondsUntilFailed(AgentPeer victim, List<AgentPeer> others, Runnable end) {
    long began = System.nanoTime();
    end.run();
    await(victim.name() + " has failed")
        .atMost(PATIENCE)
        .pollInterval(Duration.ofMillis(50))
        .until(() -> others.stream().allMatch(other -> hasSeenFailure(other, victim)));
    return (System.nanoTime() - began) / 1e9;
  }

  private static boolean hasSeenFailure(AgentPeer observer, AgentPeer victim) {
    String line = "EventMemberFailed: " + victim.name() + " ";
    return observer.log().stream().anyMatch(text -> text.contains(line));
  }

  @AfterAll
  void print() {
    table.forEach(System.out::println);
  }
}
