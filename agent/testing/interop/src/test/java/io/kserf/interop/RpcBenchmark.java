package io.kserf.interop;

import static org.awaitility.Awaitility.await;

import io.kserf.rpc.RpcClient;
import io.kserf.rpc.RpcOptions;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Measures how many {@code members} requests per second HashiCorp's agent and Kserf's answer in the
 * same cluster. Nothing is asserted. Run it on a quiet machine with {@code kserf-bench agent}.
 */
@Isolated
class RpcBenchmark {
  private static final int SIZE = Integer.getInteger("cluster.size", 50);
  private static final Duration WINDOW = Duration.ofSeconds(Integer.getInteger("rpc.window", 5));
  private static final int WINDOWS = 3;
  private static final Duration DEADLINE = Duration.ofMinutes(2);

  @RegisterExtension final MixedCluster cluster = new MixedCluster();

  private AgentPeer theirs;
  private AgentPeer ours;

  /**
   * @param answers responses per second
   * @param cpu the agent's CPU time per response, in microseconds
   */
  private record Rate(double answers, double cpu) {}

  @BeforeEach
  void startTheCluster() {
    cluster.expectComplaint(".");
    theirs = cluster.plainAgent("theirs", Binary.SERF);
    ours = cluster.plainAgent("ours", Binary.KSERF);
    ours.join(theirs);
    for (int i = 2; i < SIZE; i++) {
      cluster.library("member-" + i).join(theirs);
    }
    for (AgentPeer agent : List.of(theirs, ours)) {
      try (var client = RpcClient.connect(RpcOptions.of(rpc(agent)))) {
        await().atMost(DEADLINE).until(() -> alive(client) == SIZE);
      }
    }
  }

  private static long alive(RpcClient client) {
    return client.members().stream().filter(member -> member.status().equals("alive")).count();
  }

  private static String rpc(AgentPeer agent) {
    return agent.identity().hostAddress().rpcAddress();
  }

  /**
   * The agents take turns, and each agent's best turn counts, because other processes may be using
   * the machine.
   */
  @ParameterizedTest(name = "{0} connections, {1} requests under way on each")
  @CsvSource({"1, 1", "1, 32", "8, 1", "8, 32"})
  void members(int connections, int underWay) throws Exception {
    try (var theirLoad = new Load(theirs, connections);
        var ourLoad = new Load(ours, connections)) {
      theirLoad.measure(underWay);
      ourLoad.measure(underWay);
      var theirRates = new ArrayList<Rate>();
      var ourRates = new ArrayList<Rate>();
      for (int i = 0; i < WINDOWS; i++) {
        theirRates.add(theirLoad.measure(underWay));
        ourRates.add(ourLoad.measure(underWay));
      }
      Rate their = best(theirRates);
      Rate our = best(ourRates);
      System.out.println(
          String.format(
              Locale.ROOT,
              "rpc members of %d, connections %d, requests in flight %d: serf %.0f per second, %.1f us of the"
                  + " agent's CPU time each; Kserf %.0f, %.1f us; %.2f times as many",
              SIZE,
              connections,
              underWay,
              their.answers,
              their.cpu,
              our.answers,
              our.cpu,
              our.answers / their.answers));
    }
  }

  private static Rate best(List<Rate> rates) {
    return new Rate(
        rates.stream().mapToDouble(Rate::answers).max().orElseThrow(),
        rates.stream().mapToDouble(Rate::cpu).min().orElseThrow());
  }

  /** Clients of one agent. */
  private static final class Load implements AutoCloseable {
    private final AgentPeer agent;
    private final List<RpcLoad> clients;
    private final ExecutorService threads;

    Load(AgentPeer agent, int connections) {
      this.agent = agent;
      int colon = rpc(agent).lastIndexOf(':');
      var address =
          new InetSocketAddress(
              rpc(agent).substring(0, colon), Integer.parseInt(rpc(agent).substring(colon + 1)));
      clients = IntStream.range(0, connections).mapToObj(i -> new RpcLoad(address)).toList();
      threads = Executors.newFixedThreadPool(connections);
    }

    Rate measure(int underWay) throws InterruptedException, ExecutionException {
      Duration cpuBefore = ProcessUsage.of(agent.pid()).cpu();
      long began = System.nanoTime();
      long deadline = began + WINDOW.toNanos();
      var running = new ArrayList<Future<Long>>();
      for (RpcLoad client : clients) {
        running.add(threads.submit(() -> client.run(deadline, underWay)));
      }
      long answers = 0;
      for (Future<Long> one : running) {
        answers += one.get();
      }
      double seconds = (System.nanoTime() - began) / 1e9;
      Duration cpu = ProcessUsage.of(agent.pid()).cpu().minus(cpuBefore);
      return new Rate(answers / seconds, cpu.toNanos() / 1e3 / answers);
    }

    @Override
    public void close() {
      threads.shutdownNow();
      clients.forEach(RpcLoad::close);
    }
  }
}
