package io.kserf.operator.cluster;

import static io.kserf.operator.agents.FakeAgent.alive;
import static io.kserf.operator.agents.FakeAgent.failed;
import static io.kserf.operator.agents.FakeAgent.member;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.client.Watcher;
import io.fabric8.kubernetes.client.WatcherException;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.kserf.api.v1alpha1.cluster.SerfCluster;
import io.kserf.api.v1alpha1.cluster.SerfClusterStatus;
import io.kserf.api.v1alpha1.members.ObservedMember;
import io.kserf.api.v1alpha1.members.SerfMemberSlice;
import io.kserf.api.v1alpha1.messages.MessagePhase;
import io.kserf.binaries.Patience;
import io.kserf.daemon.handler.Action;
import io.kserf.operator.fixtures.ClusterFixture;
import io.kserf.operator.fixtures.OperatorFixture;
import io.kserf.rpc.protocol.RpcMember;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Members in status and slices, at a real API server, with fake agents. */
@Tag("full")
class MembershipIT {
  private static final Duration SOON = Patience.DEADLINE;

  @RegisterExtension final OperatorFixture operatorFixture = new OperatorFixture();

  private ClusterFixture fixture;

  @BeforeEach
  void enter() {
    fixture = operatorFixture.clusterFixture();
  }

  @Test
  void aSliceContainsTheZoneOfAMember() {
    var node = fixture.fakeNodes.node("a");
    fixture.cluster("");
    var agent = fixture.fakeNodes.agent(node);

    agent.sees(alive(node), member("vm", "alive", Map.of("zone", "cellar")));

    var members = await().atMost(SOON).until(this::members, all -> all.size() == 2);

    var managed = members.get(0);
    assertThat(managed.zone()).isEqualTo("z1");

    var outside = members.get(1);
    assertThat(outside.external()).isTrue();
    assertThat(outside.zone()).isEqualTo("cellar");
  }

  @Test
  void nodesMayHaveIpv6AddressesAloneOrBesideIpv4() {
    var nodes =
        List.of(
            fixture.fakeNodes.node("four", "z1", List.of("127.0.0.1", "::1")),
            fixture.fakeNodes.node("six", "z2", List.of("::1")),
            fixture.fakeNodes.node("dual", "z3", List.of("::1", "127.0.0.1")));
    fixture.cluster("");
    var members =
        nodes.stream()
            .map(node -> at(node, node.endsWith("four") ? "127.0.0.1" : "::1"))
            .toArray(RpcMember[]::new);

    nodes.forEach(node -> fixture.fakeNodes.agent(node).sees(members));

    var status = fixture.awaitStatus(SOON, now -> ClusterFixture.has(now, 3, 0));
    assertThat(status.seeds()).containsExactly("[::1]:9747", "127.0.0.1:9747");
    assertThat(await().atMost(SOON).until(this::members, all -> all.size() == 3))
        .extracting(ObservedMember::address)
        .containsExactly("[::1]:7946", "127.0.0.1:7946", "[::1]:7946");
    fixture.event("over-ipv6", "");
    fixture.awaitEvent("over-ipv6", now -> now.phase() == MessagePhase.BROADCAST);
  }

  private static RpcMember at(String name, String ip) {
    return new RpcMember(
        name,
        InetAddress.ofLiteral(ip).getAddress(),
        7946,
        Map.of(),
        "alive",
        "",
        1,
        5,
        2,
        2,
        5,
        4,
        false);
  }

  @Test
  void statusIsWrittenAtMostOnceInTwoSecondsHoweverOftenMembersChange() {
    var node = fixture.fakeNodes.node("a");
    fixture.cluster("");
    var agent = fixture.fakeNodes.agent(node);
    long start = System.nanoTime();
    agent.sees(alive(node), alive("vm"));
    fixture.awaitStatus(SOON, status -> ClusterFixture.has(status, 2, 0));
    var written = new CopyOnWriteArrayList<String>();
    try (var _ =
        fixture
            .client
            .resources(SerfCluster.class)
            .inNamespace(fixture.namespace)
            .watch(new Versions(written))) {
      await()
          .pollInterval(Duration.ofMillis(50))
          .atMost(SOON)
          .until(
              () -> {
                boolean even = System.nanoTime() / 100_000_000 % 2 == 0;
                agent.sees(alive(node), even ? alive("vm") : failed("vm"));
                return written.size() >= 6;
              });
    }
    var seconds = Duration.ofNanos(System.nanoTime() - start).toMillis() / 1000.0;
    // The watch first reports the existing object. Its status was written after the start, too.
    assertThat(written.size() - 1).isLessThanOrEqualTo((int) (seconds / 2));

    agent.sees(alive(node), failed("vm"));

    fixture.awaitStatus(SOON, status -> ClusterFixture.has(status, 1, 1));
  }

  private record Versions(List<String> seen) implements Watcher<SerfCluster> {
    @Override
    public void eventReceived(Action action, SerfCluster cluster) {
      seen.add(cluster.getMetadata().getResourceVersion());
    }

    @Override
    public void onClose(WatcherException cause) {}
  }

  @Test
  void theStatusOfALargeFailingClusterIsTruncatedAndItsSlicesAreComplete() {
    var node = fixture.fakeNodes.node("a");
    fixture.cluster("");
    var agent = fixture.fakeNodes.agent(node);
    var tags = Map.of("description", "x".repeat(480));
    var failed =
        IntStream.range(0, 250)
            .mapToObj(i -> member("vm-%03d".formatted(i), i < 150 ? "failed" : "alive", tags));
    agent.sees(Stream.concat(Stream.of(alive(node)), failed).toArray(RpcMember[]::new));

    var status = fixture.awaitStatus(SOON, now -> ClusterFixture.has(now, 101, 150));

    assertThat(size(status)).isLessThanOrEqualTo(64 << 10);
    assertThat(status.members()).isNotEmpty();
    assertThat(status.membersTruncated()).isTrue();
    assertThat(slices()).hasSize(3).allMatch(slice -> slice.getMembers().size() <= 100);
    assertThat(members()).hasSize(251);
  }

  private static int size(SerfClusterStatus status) {
    return new KubernetesSerialization().asJson(status).getBytes(StandardCharsets.UTF_8).length;
  }

  private List<ObservedMember> members() {
    return slices().stream().flatMap(slice -> slice.getMembers().stream()).toList();
  }

  private List<SerfMemberSlice> slices() {
    return fixture
        .client
        .resources(SerfMemberSlice.class)
        .inNamespace(fixture.namespace)
        .list()
        .getItems();
  }
}
