package io.kserf.interop;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Compares clusters of HashiCorp's agents, clusters of Kserf's, and a mixed cluster in which only
 * HashiCorp's members are measured. Nothing is asserted. Run it on a quiet machine with {@code
 * kserf-bench serf}.
 */
@Isolated
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SideBySideBenchmark {
  private static final int RUNS = Integer.getInteger("cluster.runs", 3);
  private static final Duration WINDOW =
      Duration.ofSeconds(Integer.getInteger("cluster.window", 30));
  private static final Duration REST = Duration.ofSeconds(5);
  private static final int EVENTS = 20;
  private static final int CRASHES = 2;
  private static final Duration RPC_WINDOW = Duration.ofSeconds(5);

  /** Enough requests in flight that neither side sleeps between requests. */
  private static final int RPC_UNDER_WAY = 32;

  private final SideBySide table = new SideBySide();

  @RegisterExtension final MixedCluster cluster = new MixedCluster();

  static Stream<Arguments> runs() {
    return Arrays.stream(System.getProperty("cluster.sizes", "10,50").split(","))
        .map(Integer::valueOf)
        .flatMap(size -> IntStream.rangeClosed(1, RUNS).mapToObj(run -> Arguments.of(size, run)));
  }

  static Stream<Arguments> clusters() {
    return runs()
        .flatMap(
            run ->
                Stream.of(BenchmarkKinds.values())
                    .map(kinds -> Arguments.of(run.get()[0], kinds, run.get()[1])));
  }

  @ParameterizedTest(name = "{0} agents, {1}, run {2}")
  @MethodSource("clusters")
  void measure(int size, BenchmarkKinds kinds, int run) throws InterruptedException {
    System.out.printf(
        "%d agents, %s, run %d of %d%n", size, kinds, run, RUNS); // This takes minutes.
    List<Binary> binaries = kinds.binaries(size);
    List<Integer> observers = observers(binaries);
    var figures = new EnumMap<ClusterFigure, Double>(ClusterFigure.class);
    try (var measured = new MeasuredCluster(cluster, binaries)) {
      figures.put(ClusterFigure.JOIN, measured.joinSeconds());
      Thread.sleep(WINDOW); // Wait until the joins are no longer gossiped.
      figures.put(ClusterFigure.RPC, answersASecond(measured.members().getFirst()));
      sendEvents(measured, observers, figures);
      Thread.sleep(WINDOW); // Wait until the events are no longer gossiped.
      figures.put(ClusterFigure.CRASH, secondsToSeeACrash(measured, observers));
    }
    figures.forEach((figure, value) -> table.add(size, kinds, figure, value));
  }

  /**
   * Measures all clusters at once, as the cost of waking up changes from one minute to the next.
   */
  @ParameterizedTest(name = "{0} agents at rest, run {1}")
  @MethodSource("runs")
  void measureAtRest(int size, int run) throws InterruptedException {
    System.out.printf("%d agents of each kind at rest, run %d of %d%n", size, run, RUNS);
    var pids = new EnumMap<BenchmarkKinds, List<Long>>(BenchmarkKinds.class);
    for (BenchmarkKinds kinds : BenchmarkKinds.values()) {
      List<Binary> binaries = kinds.binaries(size);
      try (var measured = new MeasuredCluster(cluster, binaries)) {
        pids.put(
            kinds, observers(binaries).stream().map(i -> measured.members().get(i).pid()).toList());
      }
    }
    Thread.sleep(
        WINDOW.multipliedBy(
            2)); // Wait until the joins have settled and the JIT compilers are idle.
    try (var _ = new WakefulProcessors()) {
      var before = new EnumMap<BenchmarkKinds, Double>(BenchmarkKinds.class);
      pids.forEach((kinds, agents) -> before.put(kinds, cpuMillis(agents)));
      Thread.sleep(WINDOW);
      pids.forEach(
          (kinds, agents) -> {
            double used = cpuMillis(agents) - before.get(kinds);
            table.add(size, kinds, ClusterFigure.IDLE, 100 * used / WINDOW.toMillis());
          });
    }
  }

  /** The mean, as the times of a single agent in {@link ProcessUsage} are too coarse. */
  private static double cpuMillis(List<Long> pids) {
    return pids.stream()
        .mapToLong(pid -> ProcessUsage.of(pid).cpu().toMillis())
        .average()
        .orElseThrow();
  }

  /** The members of the same kind as the first one. */
  private static List<Integer> observers(List<Binary> binaries) {
    return IntStream.range(0, binaries.size())
        .filter(i -> binaries.get(i) == binaries.getFirst())
        .boxed()
        .toList();
  }

  /** Measures one connection, after a warm-up round. */
  private static double answersASecond(AgentPeer agent) {
    String address = agent.identity().hostAddress().rpcAddress();
    int colon = address.lastIndexOf(':');
    int port = Integer.parseInt(address.substring(colon + 1));
    try (var load = new RpcLoad(new InetSocketAddress(address.substring(0, colon), port))) {
      load.run(System.nanoTime() + RPC_WINDOW.toNanos(), RPC_UNDER_WAY);
      long began = System.nanoTime();
      long answers = load.run(began + RPC_WINDOW.toNanos(), RPC_UNDER_WAY);
      return answers * 1e9 / (System.nanoTime() - began);
    }
  }

  private static void sendEvents(
      MeasuredCluster measured, List<Integer> observers, Map<ClusterFigure, Double> figures)
      throws InterruptedException {
    MeasuredValues first = flood(measured, observers, "first-flood", 100);
    flood(measured, observers, "warm-up", 500);
    var times = new ArrayList<Double>();
    for (int i = 0; i < EVENTS; i++) {
      int sender = i % measured.members().size();
      times.add(measured.timesOfEvents(sender, observers, "event-" + i, 1).at(1));
    }
    figures.put(ClusterFigure.EVENT, SideBySide.median(times));
    MeasuredValues small = flood(measured, observers, "flood-of-100", 100);
    MeasuredValues large = flood(measured, observers, "flood-of-500", 500);
    figures.put(ClusterFigure.FIRST_FLOOD, first.at(1) / 1_000);
    figures.put(ClusterFigure.FLOOD_OF_100, small.at(1) / 1_000);
    figures.put(ClusterFigure.FLOOD_OF_500, large.at(1) / 1_000);
    double received = small.sorted().length + large.sorted().length;
    figures.put(ClusterFigure.LOST, 600.0 * observers.size() - received);
  }

  /** Sends events, and then waits until they are no longer gossiped. */
  private static MeasuredValues flood(
      MeasuredCluster measured, List<Integer> observers, String name, int count)
      throws InterruptedException {
    MeasuredValues times = measured.timesOfEvents(0, observers, name, count);
    Thread.sleep(REST);
    return times;
  }

  /** The last members crash, one after the other. */
  private static double secondsToSeeACrash(MeasuredCluster measured, List<Integer> observers) {
    int size = measured.members().size();
    return SideBySide.median(
        IntStream.rangeClosed(1, CRASHES)
            .mapToObj(i -> measured.secondsToSeeACrash(size - i, observers))
            .toList());
  }

  @AfterAll
  void print() {
    System.out.printf("%nMedians of %d runs, the least and the most in brackets. ", RUNS);
    System.out.println(MachineDescription.describe());
    System.out.println(table);
  }
}
