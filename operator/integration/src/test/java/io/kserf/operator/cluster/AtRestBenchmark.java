package io.kserf.operator.cluster;

import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.coordination.v1.LeaseBuilder;
import io.kserf.binaries.Repository;
import io.kserf.operator.agents.FakeAgent;
import io.kserf.operator.common.resources.ResourceNames;
import io.kserf.operator.fixtures.ClusterFixture;
import io.kserf.operator.fixtures.MeasuredOperator;
import io.kserf.operator.fixtures.ReceivingApplication;
import io.kserf.operator.kube.ApiServer;
import io.kserf.operator.kube.ManyNodes;
import io.kserf.rpc.protocol.HandlerSync;
import io.kserf.rpc.protocol.RpcMember;
import io.kserf.rpc.protocol.RpcRequest;
import io.netty.util.NetUtil;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * Measures the operator's CPU time while nothing changes in a large cluster with a
 * SerfHealingPolicy, and how soon a restarted agent has its list of pods. The renewals of the
 * nodes' Leases are measured separately. Run it with {@code kserf-bench at-rest}.
 *
 * <p>{@code kserf.operator.binary} selects a native executable. With {@code rest.baseline}, the CPU
 * time of another checkout's native executable is measured at the same time, with its own API
 * server and agents.
 */
@Isolated("other benchmarks use the same addresses, and would change the times")
class AtRestBenchmark {
  private static final int NODES = Integer.getInteger("rest.nodes", 5_000);
  private static final int SECONDS = Integer.getInteger("rest.seconds", 600);
  private static final int RUNS = Integer.getInteger("rest.runs", 1);
  private static final int RESTARTS = 5;
  private static final Duration START = Duration.ofMinutes(15);

  private final Deque<AutoCloseable> opened = new ArrayDeque<>();

  private record Cluster(ClusterFixture fixture, ManyNodes nodes, MeasuredOperator operator) {
    Usage usage() {
      return new Usage(
          operator.cpuMillis(), nodes.agents().stream().mapToInt(FakeAgent::connections).sum());
    }
  }

  private record Usage(long cpuMillis, int connections) {}

  @AfterEach
  void close() throws Exception {
    for (var resource : opened) {
      resource.close();
    }
  }

  @Test
  void cpuTimeAtRestAndRestartsOfAgents() throws Exception {
    var command =
        System.getProperty("kserf.operator.binary") instanceof String file
            ? MeasuredOperator.nativeExecutable(Path.of(file))
            : MeasuredOperator.onJvm();
    var clusters = new ArrayList<>(List.of(start(Repository.root(), command, 0)));
    if (System.getProperty("rest.baseline") instanceof String checkout) {
      var executable = Path.of(checkout, "operator/target/kserf-operator");
      clusters.add(start(Path.of(checkout), MeasuredOperator.nativeExecutable(executable), NODES));
    }
    for (int run = 0; run < RUNS; run++) {
      measureCpu(clusters);
    }
    measureRestarts(clusters.getFirst());
    measureLeases(clusters.getFirst());
  }

  /**
   * A kubelet renews its Lease every 10 s. Two cores cannot sustain that for thousands of nodes.
   */
  private static void measureLeases(Cluster cluster) {
    var leases = cluster.fixture().client.leases().inNamespace(ResourceNames.NODE_LEASES);
    long before = cluster.operator().cpuMillis();
    cluster.nodes().names().stream()
        .map(
            node ->
                new LeaseBuilder()
                    .withNewMetadata()
                    .withName(node)
                    .endMetadata()
                    .withNewSpec()
                    .withHolderIdentity(node)
                    .withLeaseDurationSeconds(40)
                    .withRenewTime(ZonedDateTime.now(ZoneOffset.UTC))
                    .endSpec()
                    .build())
        .gather(Gatherers.mapConcurrent(8, lease -> leases.resource(lease).serverSideApply()))
        .forEach(_ -> {});
    print(
        "one write of every node's Lease: %d ms of CPU time",
        cluster.operator().cpuMillis() - before);
  }

  private Cluster start(Path checkout, List<String> command, int firstAddress) throws IOException {
    var api = closeLater(ApiServer.start(checkout));
    var fixture = closeLater(new ClusterFixture(api, "bench"));
    var nodes = closeLater(new ManyNodes(fixture.client, fixture.namespace, NODES, firstAddress));
    // The first operator only creates the DaemonSet and the Secrets that the agents need.
    try (var _ =
        new MeasuredOperator(api.operatorKubeconfig(), nodes.names().getFirst(), command)) {
      fixture.cluster("allowedNamespaces: {from: All}");
      await("the DaemonSet exists")
          .atMost(START)
          .until(
              () ->
                  !fixture
                      .client
                      .apps()
                      .daemonSets()
                      .inNamespace(fixture.namespace)
                      .list()
                      .getItems()
                      .isEmpty());
    }
    fixture.client.leases().inNamespace("kserf-system").delete();
    nodes.createNodes();
    fixture.startAgents(nodes);
    var members = IntStream.range(0, NODES).mapToObj(i -> member(nodes, i)).toList();
    var names = Set.copyOf(nodes.names());
    for (var agent : nodes.agents()) {
      agent.reaches(names);
      agent.seesChange(members, members.getFirst());
    }
    fixture.policy("heal", "nodeCondition: {enabled: false}");

    var operator =
        closeLater(
            new MeasuredOperator(api.operatorKubeconfig(), nodes.names().getFirst(), command));
    await("every agent was polled")
        .atMost(START)
        .failFast(operator::assertAlive)
        .until(() -> nodes.agents().stream().noneMatch(agent -> agent.requests().isEmpty()));
    api.kubectl(
        "wait",
        "--for=condition=HealingAllowed",
        "serfhealingpolicy/" + fixture.policyName("heal"));
    fixture.awaitStatus(START, status -> ClusterFixture.has(status, NODES, 0));
    operator.awaitIdle();
    print("%s is at rest with %d nodes", checkout, NODES);
    return new Cluster(fixture, nodes, operator);
  }

  private static RpcMember member(ManyNodes nodes, int i) {
    var ip = NetUtil.createByteArrayFromIpAddressString(nodes.addressOf(i));
    return new RpcMember(
        nodes.names().get(i), ip, 7946, Map.of(), "alive", "", 1, 5, 2, 2, 5, 4, false);
  }

  private static void measureCpu(List<Cluster> clusters) throws InterruptedException {
    var before = clusters.stream().map(Cluster::usage).toList();
    Thread.sleep(Duration.ofSeconds(SECONDS));
    double own = printUsage("this build", before.getFirst(), clusters.getFirst().usage());
    if (clusters.size() > 1) {
      double baseline = printUsage("baseline", before.getLast(), clusters.getLast().usage());
      print("ratio of the CPU times: %.2f", own / baseline);
    }
  }

  /** Returns the CPU time in milliseconds per second. */
  private static double printUsage(String name, Usage before, Usage after) {
    double cpu = (after.cpuMillis() - before.cpuMillis()) / (double) SECONDS;
    print(
        "%s: %.1f ms of CPU time per second, and %d connections to agents in %d s",
        name, cpu, after.connections() - before.connections(), SECONDS);
    return cpu;
  }

  /** The time that a kubelet needs to notice a restart is not included. */
  private void measureRestarts(Cluster cluster) {
    var nodes = cluster.nodes();
    var application = closeLater(new ReceivingApplication(cluster.fixture(), "shop"));
    application.handler("port: http");
    // The connection to an observer would show the restart by itself.
    var polled =
        IntStream.range(0, NODES)
            .filter(i -> nodes.agents().get(i).connected() == 0)
            .limit(RESTARTS)
            .toArray();
    for (int i : polled) {
      nodes.agents().get(i).deliversWith(request -> report(request, 1));
      application.pod("web-" + i, nodes.names().get(i));
    }
    application.awaitReachable(polled.length);
    for (int i : polled) {
      var confirmedAt = new CompletableFuture<Long>();
      nodes
          .agents()
          .get(i)
          .deliversWith(
              request -> {
                var report = report(request, 2);
                if (report.endpoints().stream().anyMatch(HandlerSync.EndpointState::isConfirmed)) {
                  confirmedAt.complete(System.nanoTime());
                }
                return report;
              });
      long start = System.nanoTime();
      nodes.restartAgent(i);
      long end = confirmedAt.orTimeout(START.toSeconds(), TimeUnit.SECONDS).join();
      print("a restarted agent can deliver to its pod after %.2f s", (end - start) / 1e9);
    }
  }

  private static HandlerSync.Report report(RpcRequest.SyncHandlers request, long epoch) {
    var states =
        request.endpoints().stream()
            .map(
                it ->
                    new HandlerSync.EndpointState(
                        it.id(), epoch, it.confirmedEpoch() == epoch, "", ""))
            .toList();
    return new HandlerSync.Report(states, List.of());
  }

  private <T extends AutoCloseable> T closeLater(T resource) {
    opened.push(resource);
    return resource;
  }

  private static void print(String format, Object... values) {
    System.out.println(String.format(Locale.ROOT, format, values));
  }
}
