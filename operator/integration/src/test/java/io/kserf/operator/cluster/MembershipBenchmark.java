package io.kserf.operator.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.Watch;
import io.fabric8.kubernetes.client.Watcher;
import io.fabric8.kubernetes.client.WatcherException;
import io.kserf.api.v1alpha1.cluster.SerfCluster;
import io.kserf.api.v1alpha1.common.Condition;
import io.kserf.api.v1alpha1.healing.SerfHealingPolicyStatus;
import io.kserf.api.v1alpha1.members.ObservedMember;
import io.kserf.api.v1alpha1.members.ObservedMemberStatus;
import io.kserf.api.v1alpha1.members.SerfMemberSlice;
import io.kserf.operator.agents.FakeAgent;
import io.kserf.operator.fixtures.ClusterFixture;
import io.kserf.operator.fixtures.MeasuredOperator;
import io.kserf.operator.kube.ApiServer;
import io.kserf.operator.kube.ManyNodes;
import io.kserf.rpc.protocol.RpcMember;
import io.netty.util.NetUtil;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SequencedMap;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Measures the packaged operator in a cluster with a SerfHealingPolicy: how soon it can heal after
 * a cold start and after the leader's machine has died, how soon a member's change is in the API
 * server, and its CPU time and memory. With {@code membership.baseline}, another checkout is
 * measured afterwards. No result is asserted: run it on a quiet machine with {@code kserf-bench
 * operator}, see docs/reference/performance.md.
 */
@Isolated("ManyNodesBenchmark uses the same addresses, and would change the times")
public class MembershipBenchmark {
  /** The absolute path of another checkout; empty for none. */
  private static final String BASELINE = System.getProperty("membership.baseline", "");

  private static final Pattern RESULT =
      Pattern.compile("(?m)^(.+, (?:s|ms|ms per second|MB)) +(-?\\d+\\.\\d)$");

  private static final int CHANGES = Integer.getInteger("membership.changes", 25);

  /** Warm-up. After it, the JIT compilers still use about half of the CPU time. */
  private static final int FIRST_CHANGES = Integer.getInteger("membership.warmup", 30);

  /** Number of external members. Only these fail and come back. */
  private static final int OUTSIDE = 20;

  private static final Duration START = Duration.ofMinutes(15);
  private static final Duration DEADLINE = Duration.ofMinutes(1);

  /** Covers each kind of periodic work at least once. */
  private static final Duration AT_REST = Duration.ofSeconds(30);

  /** Pause after a change was seen, so that the next write does not have to wait. */
  private static final int MIN_PAUSE_MILLIS = 3000;

  private static final int MAX_PAUSE_MILLIS = 4000;

  static List<Integer> sizes() {
    return Pattern.compile(",")
        .splitAsStream(System.getProperty("membership.sizes", "100,5000"))
        .map(Integer::valueOf)
        .toList();
  }

  @ParameterizedTest(name = "{0} members")
  @MethodSource("sizes")
  void startChangesAndFailover(int size) throws Exception {
    SequencedMap<String, Double> results;
    try (var api = ApiServer.start();
        var fixture = new ClusterFixture(api, "bench");
        var nodes = new ManyNodes(fixture.client, fixture.namespace, size - OUTSIDE)) {
      var cluster = new Cluster(fixture, nodes);
      cluster.create();
      results = cluster.measure();
    }
    print("%-60s %10s", size + " members", "this build");
    results.forEach((name, value) -> print("%-60s %10.1f", name, value));
    if (!BASELINE.isEmpty()) {
      var baseline = measureBaseline(size);
      results.keySet().retainAll(baseline.keySet());
      print("%-60s %10s %10s %6s", size + " members", "this build", "baseline", "ratio");
      results.forEach(
          (name, value) ->
              print(
                  "%-60s %10.1f %10.1f %6.2f",
                  name, value, baseline.get(name), value / baseline.get(name)));
    }
  }

  /** The other checkout runs its own version of this benchmark, because its API may differ. */
  private static Map<String, Double> measureBaseline(int size) throws Exception {
    var command =
        new ArrayList<>(
            List.of(
                BASELINE + "/agent/bin/kserf-bench",
                "operator",
                "-Dit.test=MembershipBenchmark",
                "-Dmembership.sizes=" + size));
    System.getProperties().stringPropertyNames().stream()
        .filter(name -> name.matches("membership\\.(changes|warmup|limit|options)"))
        .forEach(name -> command.add("-D%s=%s".formatted(name, System.getProperty(name))));
    var process = new ProcessBuilder(command).redirectErrorStream(true).start();
    var output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor()).as(output).isZero();
    return RESULT
        .matcher(output)
        .results()
        .collect(Collectors.toMap(row -> row.group(1), row -> Double.valueOf(row.group(2))));
  }

  /** The nodes, their fake agents, and the members that all agents report. */
  static final class Cluster {
    private final ClusterFixture fixture;
    private final ManyNodes nodes;
    private final List<RpcMember> members = new ArrayList<>();
    private final SplittableRandom random = new SplittableRandom(1);

    /** Milliseconds from a change until a watch showed it. */
    private record Latency(double slice, double status) {}

    Cluster(ClusterFixture fixture, ManyNodes nodes) {
      this.fixture = fixture;
      this.nodes = nodes;
      IntStream.range(0, nodes.names().size() + OUTSIDE)
          .forEach(index -> members.add(member(index, "alive")));
    }

    void create() throws IOException {
      nodes.createNodes();
      try (var _ = start(0)) {
        fixture.cluster("tags: {role: node}");
        fixture.startAgents(nodes);
        report(0, "alive");
        fixture.awaitStatus(START, status -> ClusterFixture.has(status, members.size(), 0));
      }
    }

    /** The results by their names. */
    SequencedMap<String, Double> measure() throws IOException, InterruptedException {
      var results = new LinkedHashMap<String, Double>();
      fixture.policy("heal", "nodeCondition: {enabled: false}");
      // Without a Lease, the first operator leads at once.
      fixture.client.leases().inNamespace("kserf-system").delete();
      long start = System.nanoTime();
      try (var leader = start(0)) {
        awaitHealingAllowed(leader, 0);
        results.put("from a cold start until it can heal, s", seconds(start));
        leader.awaitIdle();
        results.put("CPU time until it has polled every agent, s", leader.cpuMillis() / 1e3);
        measureChanges(leader, results);
        results.put("live heap, MB", leader.liveHeapBytes() / 1e6);
        results.put("from the leader's death until the standby can heal, s", failOver(leader));
      }
      return results;
    }

    private MeasuredOperator start(int node) throws IOException {
      return new MeasuredOperator(fixture.api.operatorKubeconfig(), nodes.names().get(node));
    }

    /** The leader's machine dies. The time that gossip needs to report that is not included. */
    private double failOver(MeasuredOperator leader) throws IOException {
      try (var standby = start(1)) {
        standby.awaitIdle();
        leader.assertAlive();
        long start = System.nanoTime();
        leader.kill();
        nodes.agents().getFirst().hangs();
        report(0, "failed");
        awaitHealingAllowed(standby, 1);
        return seconds(start);
      } finally {
        nodes.agents().getFirst().wakes();
        report(0, "alive");
      }
    }

    private void awaitHealingAllowed(MeasuredOperator operator, int failedNodes) {
      await("the policy allows healing")
          .atMost(START)
          .failFast(operator::assertAlive)
          .until(
              () ->
                  fixture.healingPolicy("heal").get().getStatus()
                          instanceof SerfHealingPolicyStatus status
                      && status
                          .condition("HealingAllowed")
                          .filter(allowed -> allowed.status() == Condition.Status.TRUE)
                          .isPresent()
                      && status.nodes().failed() == failedNodes);
    }

    private void measureChanges(MeasuredOperator operator, Map<String, Double> results)
        throws InterruptedException {
      for (int i = 0; i < FIRST_CHANGES; i++) {
        changeAndPause();
      }
      var latencies = new ArrayList<Latency>();
      var cpuTimes = new ArrayList<Double>();
      var resident = new ArrayList<Double>();
      long start = System.nanoTime();
      long cpuAtStart = operator.cpuMillis();
      for (int i = 0; i < CHANGES; i++) {
        double cpuBefore = operator.cpuMillis();
        latencies.add(changeAndPause());
        cpuTimes.add(operator.cpuMillis() - cpuBefore);
        resident.add(operator.residentBytes() / 1e6);
      }
      double elapsed = seconds(start);
      long cpuAtEnd = operator.cpuMillis();
      Thread.sleep(AT_REST);
      double atRest = (operator.cpuMillis() - cpuAtEnd) / (double) AT_REST.toSeconds();
      double cpu = cpuAtEnd - cpuAtStart;
      results.put("CPU time for a member's change and the pause after it, ms", cpu / CHANGES);
      results.put("  of it more than at rest, ms", (cpu - atRest * elapsed) / CHANGES);
      results.put("median CPU time for a change and its pause, ms", at(cpuTimes, 0.5));
      results.put("CPU time at rest, ms per second", atRest);
      results.put("resident memory, p50, MB", at(resident, 0.5));
      results.put("resident memory, maximum, MB", at(resident, 1));
      var inSlice = latencies.stream().map(Latency::slice).toList();
      var inStatus = latencies.stream().map(Latency::status).toList();
      results.put("from a change until its slice shows it, p50, ms", at(inSlice, 0.5));
      results.put("from a change until its slice shows it, p99, ms", at(inSlice, 0.99));
      results.put("from a change until the status shows it, p50, ms", at(inStatus, 0.5));
      results.put("from a change until the status shows it, p99, ms", at(inStatus, 0.99));
    }

    private Latency changeAndPause() throws InterruptedException {
      var latency = change();
      Thread.sleep(random.nextInt(MIN_PAUSE_MILLIS, MAX_PAUSE_MILLIS));
      return latency;
    }

    /** One external member fails or comes back, and all agents report it at once. */
    private Latency change() {
      int index = members.size() - 1 - random.nextInt(OUTSIDE);
      var name = members.get(index).name();
      boolean fails = isAlive(members.get(index));
      long failed = members.stream().filter(member -> !isAlive(member)).count() + (fails ? 1 : -1);
      var status = new Awaited<SerfCluster>(cluster -> hasFailed(cluster, failed));
      var wanted = fails ? ObservedMemberStatus.FAILED : ObservedMemberStatus.ALIVE;
      var slice = new Awaited<SerfMemberSlice>(written -> hasMember(written, name, wanted));
      try (var _ = watch(SerfCluster.class, status);
          var _ = watch(SerfMemberSlice.class, slice)) {
        long start = System.nanoTime();
        report(index, fails ? "failed" : "alive");
        return new Latency((slice.seen() - start) / 1e6, (status.seen() - start) / 1e6);
      }
    }

    private <T extends HasMetadata> Watch watch(Class<T> kind, Watcher<T> watcher) {
      return fixture.client.resources(kind).inNamespace(fixture.namespace).watch(watcher);
    }

    /** The machines of alive members answer port probes. */
    private void report(int index, String status) {
      members.set(index, member(index, status));
      var now = List.copyOf(members);
      var reachable =
          now.stream()
              .filter(MembershipBenchmark::isAlive)
              .map(RpcMember::name)
              .collect(Collectors.toUnmodifiableSet());
      for (FakeAgent agent : nodes.agents()) {
        agent.reaches(reachable);
        agent.seesChange(now, now.get(index));
      }
    }

    private RpcMember member(int index, String status) {
      int outside = index - nodes.names().size();
      return new RpcMember(
          outside < 0 ? nodes.names().get(index) : "outside-%02d".formatted(outside),
          NetUtil.createByteArrayFromIpAddressString(ManyNodes.address(index)),
          7946,
          Map.of("role", "node"),
          status,
          status.equals("failed") ? "unreachable" : "",
          1,
          5,
          2,
          2,
          5,
          4,
          false);
    }
  }

  private static boolean isAlive(RpcMember member) {
    return member.status().equals("alive");
  }

  private static boolean hasFailed(SerfCluster cluster, long failed) {
    var counts = cluster.getStatus() == null ? null : cluster.getStatus().memberCounts();
    return counts != null && counts.failed() == failed;
  }

  private static boolean hasMember(
      SerfMemberSlice slice, String name, ObservedMemberStatus status) {
    return slice.getMembers().stream()
        .filter(member -> member.name().equals(name))
        .map(ObservedMember::status)
        .anyMatch(status::equals);
  }

  /** Watches an object, and records when it first has the awaited state. */
  private static final class Awaited<T> implements Watcher<T> {
    private final Predicate<T> wanted;
    private final CompletableFuture<Long> seen = new CompletableFuture<>();

    Awaited(Predicate<T> wanted) {
      this.wanted = wanted;
    }

    long seen() {
      return seen.orTimeout(DEADLINE.toSeconds(), TimeUnit.SECONDS).join();
    }

    @Override
    public void eventReceived(Action action, T object) {
      if (wanted.test(object)) {
        seen.complete(System.nanoTime());
      }
    }

    @Override
    public void onClose(WatcherException cause) {
      seen.completeExceptionally(new KubernetesClientException("the watch ended", cause));
    }
  }

  private static double seconds(long start) {
    return (System.nanoTime() - start) / 1e9;
  }

  public static double at(List<Double> values, double share) {
    var sorted = values.stream().sorted().toList();
    return sorted.get((int) Math.max(0, Math.ceil(share * sorted.size()) - 1));
  }

  private static void print(String format, Object... values) {
    System.out.println(String.format(Locale.ROOT, format, values));
  }
}
