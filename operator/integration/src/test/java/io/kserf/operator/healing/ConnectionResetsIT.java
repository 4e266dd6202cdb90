package io.kserf.operator.healing;

import static io.kserf.operator.healing.HealingFixture.QUICK;
import static io.kserf.operator.healing.HealingFixture.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.apps.DaemonSet;
import io.kserf.connections.sync.SyncServer;
import io.kserf.connections.sync.WatchedNode;
import io.kserf.operator.kubernetes.Secrets;
import io.kserf.rpc.protocol.ResetSync;
import io.kserf.swim.Cidr;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/**
 * The operator's part of {@code traffic.resetConnections}. One server stands in for the process on
 * every node.
 */
@Order(1)
@Tag("full")
class ConnectionResetsIT implements SyncServer.Receiver {
  private static final String NAME = "fleet-privileged";
  private static final String ENABLED = QUICK + ", traffic: {resetConnections: {enabled: true}}";

  @RegisterExtension final HealingFixture healing = new HealingFixture();

  private final Map<String, WatchedNode> watched = new ConcurrentHashMap<>();
  private final Queue<Map<String, Integer>> resets = new ConcurrentLinkedQueue<>();
  private volatile String problem = "the kernel is too old";

  @Override
  public ResetSync.Report sync(Map<String, WatchedNode> nodes) {
    watched.putAll(nodes);
    return new ResetSync.Report(problem, Objects.requireNonNullElse(resets.poll(), Map.of()));
  }

  private DaemonSet daemonSet() {
    var fixture = healing.fixture;
    return fixture.client.apps().daemonSets().inNamespace(fixture.namespace).withName(NAME).get();
  }

  @Test
  void thePodsGetTheAddressesOfALostNodesPods(@TempDir Path directory) throws IOException {
    var fixture = healing.fixture;
    fixture.api.kubectl("create", "serviceaccount", "default", "-n", fixture.namespace);
    fixture.api.apply(
        "{apiVersion: v1, kind: Pod, metadata: {name: web, namespace: %s}, spec: {nodeName: %s, containers: [{name: a, image: a}]}}"
            .formatted(fixture.namespace, healing.full("d")));
    healing.patchStatus("pod/web", "{phase: Running, podIP: 10.9.0.4, podIPs: [{ip: 10.9.0.4}]}");
    healing.policy("heal", ENABLED);
    healing.awaitCondition("heal", "ConnectionResetReady", "NotRunning");
    for (var file : Secrets.texts(fixture.secret(NAME)).entrySet()) {
      Files.writeString(directory.resolve(file.getKey()), file.getValue());
    }

    try (var server =
        new SyncServer(new InetSocketAddress("127.0.0.1", 0), directory, this, _ -> {})) {
      fixture.api.kubectl(
          "patch",
          "serfcluster/fleet",
          "-n",
          fixture.namespace,
          "--type=merge",
          "--patch=spec: {ports: {resetConnections: %d}}".formatted(server.port()));
      fixture.policy("heal", ENABLED.replace("true", "true, podNetworks: [10.9.0.0/16]"));
      assertThat(healing.awaitCondition("heal", "ConnectionResetReady", "CannotReset").toString())
          .contains(problem);

      healing.silenceKubelet("d");
      healing.hangAgent("d");
      await()
          .atMost(SOON)
          .until(
              () -> watched.get(healing.full("d")),
              node -> node != null && node.pods().equals(List.of(Cidr.parse("10.9.0.4"))));
      resets.addAll(List.of(Map.of(healing.full("d"), 3), Map.of(healing.full("d"), 4)));
      await()
          .atMost(SOON)
          .until(
              () -> healing.eventNotes("ConnectionsReset"),
              List.of("node %s: 7 connections to its pods were reset".formatted(healing.full("d")))
                  ::equals);
    }
  }

  @Test
  void theSerfClusterOwnsOneDaemonSetUntilNoPolicyNeedsIt() {
    var fixture = healing.fixture;
    for (var policy : List.of("first", "second")) {
      fixture.policy(policy, ENABLED);
      healing.awaitCondition(policy, "ConnectionResetReady", "NotRunning");
    }
    var shared = daemonSet();
    var pod = shared.getSpec().getTemplate().getSpec();
    assertThat(shared.getMetadata().getOwnerReferences())
        .extracting(OwnerReference::getKind)
        .containsExactly("SerfCluster");
    assertThat(pod.getContainers().getFirst().getSecurityContext().getCapabilities().getAdd())
        .containsExactly("NET_ADMIN", "NET_RAW");
    assertThat(pod.getVolumes())
        .extracting(volume -> volume.getSecret().getSecretName())
        .containsExactly(NAME, "fleet-reader");

    fixture.policy("first", QUICK);
    healing.awaitPolicy("first", status -> status.condition("ConnectionResetReady").isEmpty());
    assertThat(daemonSet().getMetadata().getUid()).isEqualTo(shared.getMetadata().getUid());

    fixture.api.kubectl("delete", "serfhealingpolicy", fixture.policyName("second"));
    await().atMost(SOON).until(() -> daemonSet() == null);
  }
}
