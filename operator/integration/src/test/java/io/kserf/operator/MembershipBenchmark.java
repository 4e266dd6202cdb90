package io.kserf.operator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.Watcher;
import io.fabric8.kubernetes.client.WatcherException;
import io.kserf.api.v1alpha1.ObservedMember;
import io.kserf.api.v1alpha1.ObservedMemberStatus;
import io.kserf.api.v1alpha1.SerfCluster;
import io.kserf.api.v1alpha1.SerfMemberSlice;
import io.kserf.binaries.Repository;
import io.kserf.operator.agentclient.FakeAgent;
import io.kserf.operator.kube.ApiServer;
import io.kserf.operator.kube.LoggedProcess;
import io.kserf.operator.kube.ManyNodes;
import io.kserf.rpc.RpcMember;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * How long it takes from a member's change at the agents until status and slices in the API server
 * show it, and how much memory the operator uses, which runs as it is shipped in its own process.
 * No figure is asserted: run it on a quiet machine with the profile {@code operator-benchmark}, see
 * docs/performance.md.
 */
@Isolated("ManyNodesBenchmark uses the same addresses, and would change the times")
class MembershipBenchmark {
  private static final Path OPERATOR = Repository.path("operator");
  private static final Path JAR = OPERATOR.resolve("target/quarkus-app/quarkus-run.jar");
  private static final int CHANGES = Integer.getInteger("membership.changes", 100);

  /** Warm-up, until the JVM has compiled the code for a change; an operator runs for months. */
  private static final int FIRST_CHANGES = 30;

  /** The container's limit of memory, from which the heap follows; by default the chart's. */
  private static final String LIMIT = System.getProperty("membership.limit", "384m");

  /** Number of external members. Only these fail and come back. */
  private static final int OUTSIDE = 20;

  private static final Duration START = Duration.ofMinutes(15);
  private static final Duration DEADLINE = Duration.ofMinutes(1);
  private static final Pattern HEAP_USED = Pattern.compile("(?m)^Total +\\d+ +(\\d+)");

  /** Pause after a change was seen, so that the next write does not have to wait. */
  private static final int LEAST_PAUSE_MILLIS = 3000;

  private static final int MOST_PAUSE_MILLIS = 4000;

  private final SplittableRandom random = new SplittableRandom(1);

  static List<Integer> sizes() {
    return Pattern.compile(",")
        .splitAsStream(System.getProperty("membership.sizes", "100,5000"))
        .map(Integer::valueOf)
        .toList();
  }

  @ParameterizedTest(name = "{0} members")
  @MethodSource("sizes")
  void aChangeUntilItIsInTheApiServer(int size) throws Exception {
    var log = Files.createTempFile("kserf-operator-", ".log");
    try (var api = ApiServer.start();
        var fixture = new ClusterFixture(api, "bench");
        var manyNodes = new ManyNodes(fixture.client, fixture.namespace, size - OUTSIDE)) {
      manyNodes.createNodes();
      try (var operator = startOperator(api, log)) {
        fixture.cluster("tags: {role: node}");
        fixture.startAgents(manyNodes);
        measure(fixture, manyNodes, operator);
      } catch (Throwable e) {
        System.out.println(Files.readString(log));
        throw e;
      }
    } finally {
      Files.deleteIfExists(log);
    }
  }

  private void measure(ClusterFixture fixture, ManyNodes manyNodes, LoggedProcess operator)
      throws Exception {
    int size = manyNodes.names().size() + OUTSIDE;
    var outside = IntStream.range(0, OUTSIDE).mapToObj("outside-%02d"::formatted);
    var members =
        Stream.concat(manyNodes.names().stream(), outside)
            .map(name -> FakeAgent.member(name, "alive", Map.of("role", "node")))
            .collect(Collectors.toCollection(ArrayList::new));
    long start = System.nanoTime();
    report(manyNodes, members, 0);
    fixture.awaitStatus(START, status -> ClusterFixture.has(status, size, 0));
    print("%d members: all in status %.1f s after agents reported them", size, seconds(start));
    settle(operator);
    var inStatus = new ArrayList<Double>();
    var inSlices = new ArrayList<Double>();
    for (int i = 0; i < FIRST_CHANGES; i++) {
      Thread.sleep(LEAST_PAUSE_MILLIS);
      change(fixture, manyNodes, members, inStatus, inSlices);
    }
    print(
        "%d members, the first %d changes: in status after ms p50 %.0f, p99 %.0f",
        size, FIRST_CHANGES, at(inStatus, 0.5), at(inStatus, 0.99));
    inStatus.clear();
    inSlices.clear();
    long cpu = cpuMillis(operator);
    long began = System.nanoTime();
    for (int i = 0; i < CHANGES; i++) {
      Thread.sleep(random.nextInt(LEAST_PAUSE_MILLIS, MOST_PAUSE_MILLIS));
      change(fixture, manyNodes, members, inStatus, inSlices);
    }
    print(
        "%d members, %d changes: in status after ms p50 %.0f, p90 %.0f, p99 %.0f; in its slice p50 %.0f, p90"
            + " %.0f, p99 %.0f; processor time for a change and the %.1f s until the next %.0f ms",
        size,
        CHANGES,
        at(inStatus, 0.5),
        at(inStatus, 0.9),
        at(inStatus, 0.99),
        at(inSlices, 0.5),
        at(inSlices, 0.9),
        at(inSlices, 0.99),
        seconds(began) / CHANGES,
        (cpuMillis(operator) - cpu) / (double) CHANGES);
    print(
        "%d members: operator with a limit of %s, %.1f MB of heap alive after a full collection, %.0f MB of memory in all",
        size, LIMIT, liveHeapBytes(operator) / 1e6, ownBytes(operator) / 1e6);
    assertThat(operator.isAlive()).isTrue();
  }

  /** One member fails or comes back, and all agents report it at once. */
  private void change(
      ClusterFixture fixture,
      ManyNodes manyNodes,
      List<RpcMember> members,
      List<Double> inStatus,
      List<Double> inSlices) {
    int index = members.size() - 1 - random.nextInt(OUTSIDE);
    var name = members.get(index).name();
    boolean fails = members.get(index).status().equals("alive");
    members.set(index, FakeAgent.member(name, fails ? "failed" : "alive", Map.of("role", "node")));
    int failed = (int) members.stream().filter(member -> member.status().equals("failed")).count();
    var status = new Awaited<SerfCluster>(cluster -> hasFailed(cluster, failed));
    var wanted = fails ? ObservedMemberStatus.FAILED : ObservedMemberStatus.ALIVE;
    var slice = new Awaited<SerfMemberSlice>(written -> hasMember(written, name, wanted));
    try (var _ =
            fixture
                .client
                .resources(SerfCluster.class)
                .inNamespace(fixture.namespace)
                .watch(status);
        var _ =
            fixture
                .client
                .resources(SerfMemberSlice.class)
                .inNamespace(fixture.namespace)
                .watch(slice)) {
      long start = System.nanoTime();
      report(manyNodes, members, index);
      inSlices.add((slice.seen() - start) / 1e6);
      inStatus.add((status.seen() - start) / 1e6);
    }
  }

  private static boolean hasFailed(SerfCluster cluster, int failed) {
    var counts = cluster.getStatus() == null ? null : cluster.getStatus().members();
    return counts != null && counts.failed() == failed;
  }

  private static boolean hasMember(
      SerfMemberSlice slice, String name, ObservedMemberStatus status) {
    return slice.getMembers().stream()
        .filter(member -> member.name().equals(name))
        .map(ObservedMember::status)
        .anyMatch(status::equals);
  }

  private static void report(ManyNodes manyNodes, List<RpcMember> members, int changed) {
    var now = List.copyOf(members);
    manyNodes.agents().forEach(agent -> agent.seesChange(now, now.get(changed)));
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

  /** Waits until the operator does only its periodic work. */
  private static void settle(LoggedProcess operator) {
    var last = new long[] {cpuMillis(operator)};
    await()
        .atMost(START)
        .pollDelay(Duration.ofSeconds(10))
        .pollInterval(Duration.ofSeconds(10))
        .until(
            () -> {
              long now = cpuMillis(operator);
              long used = now - last[0];
              last[0] = now;
              return used < 1500;
            });
  }

  private static LoggedProcess startOperator(ApiServer api, Path log) {
    assertThat(JAR).as("run ./mvnw package first").exists();
    return LoggedProcess.start(
        log,
        Map.of(
            "JDK_JAVA_OPTIONS",
            System.getProperty("membership.options", ""),
            "KUBECONFIG",
            api.operatorKubeconfig().toString(),
            "QUARKUS_HTTP_HOST",
            "127.0.0.1",
            "QUARKUS_HTTP_PORT",
            "0"),
        List.of(
            Path.of(System.getProperty("java.home"), "bin/java").toString(),
            "@" + OPERATOR.resolve("jvm.options"),
            "-XX:TrimNativeHeapInterval=30000",
            "-XX:MaxRAM=" + LIMIT,
            "-jar",
            JAR.toString()));
  }

  private static long liveHeapBytes(LoggedProcess operator)
      throws IOException, InterruptedException {
    var jcmd =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin/jcmd").toString(),
                String.valueOf(operator.pid()),
                "GC.class_histogram")
            .redirectErrorStream(true)
            .start();
    var text = new String(jcmd.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    jcmd.waitFor();
    text.lines().limit(25).forEach(System.out::println);
    var total = HEAP_USED.matcher(text);
    assertThat(total.find()).as(text).isTrue();
    return Long.parseLong(total.group(1));
  }

  /** Resident memory without files, for which a container's limit has to suffice. */
  private static long ownBytes(LoggedProcess operator) {
    return (proc(operator, "statm", 1) - proc(operator, "statm", 2)) * 4096;
  }

  /** User and system time; a tick is a hundredth of a second. */
  private static long cpuMillis(LoggedProcess operator) {
    return (proc(operator, "stat", 13) + proc(operator, "stat", 14)) * 10;
  }

  private static long proc(LoggedProcess operator, String file, int field) {
    try {
      var text = Files.readString(Path.of("/proc", String.valueOf(operator.pid()), file));
      return Long.parseLong(text.strip().split(" ")[field]);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static double seconds(long start) {
    return (System.nanoTime() - start) / 1e9;
  }

  static double at(List<Double> values, double share) {
    var sorted = values.stream().sorted().toList();
    return sorted.get((int) Math.max(0, Math.ceil(share * sorted.size()) - 1));
  }

  private static void print(String format, Object... values) {
    System.out.println(String.format(Locale.ROOT, format, values));
  }
}
