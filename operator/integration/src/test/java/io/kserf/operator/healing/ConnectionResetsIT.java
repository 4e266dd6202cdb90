package io.kserf.operator.healing;

import static io.kserf.operator.healing.HealingFixture.QUICK;
import static io.kserf.operator.healing.HealingFixture.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kserf.connections.sync.SyncRequest;
import io.kserf.connections.sync.SyncServer;
import io.kserf.connections.sync.WatchedNode;
import io.kserf.swim.Cidr;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/**
 * The operator's part of {@code traffic.resetConnections}. One server stands in for the process on
 * every node.
 */
@Order(1)
class ConnectionResetsIT implements SyncServer.Receiver {
  @RegisterExtension final HealingFixture healing = new HealingFixture();

  private final Map<String, WatchedNode> watched = new ConcurrentHashMap<>();
  private final Queue<Map<String, Integer>> resets = new ConcurrentLinkedQueue<>();
  private volatile String problem = "the kernel is too old";

  @Override
  public Map<String, Integer> sync(SyncRequest request) {
    request.nodes().forEach(node -> watched.put(node.name(), node));
    request.removed().forEach(watched::remove);
    return Objects.requireNonNullElse(resets.poll(), Map.of());
  }

  @Override
  public String problem() {
    return problem;
  }

  @Test
  void theDaemonSetIsManagedAndGetsTheAddressesOfALostNodesPods(@TempDir Path directory)
      throws IOException {
    var fixture = healing.fixture;
    var key = directory.resolve("hmac");
    try (var server = new SyncServer(new InetSocketAddress("127.0.0.1", 0), key, this)) {
      fixture.api.kubectl("create", "serviceaccount", "default", "-n", fixture.namespace);
      fixture.api.apply(
          "{apiVersion: v1, kind: Pod, metadata: {name: web, namespace: %s}, spec: {nodeName: %s, containers: [{name: a, image: a}]}}"
              .formatted(fixture.namespace, healing.full("d")));
      healing.patchStatus("pod/web", "{phase: Running, podIP: 10.9.0.4, podIPs: [{ip: 10.9.0.4}]}");
      healing.policy(
          "heal",
          QUICK
              + ", traffic: {resetConnections: {enabled: true, port: %d}}"
                  .formatted(server.address().getPort()));
      healing.awaitCondition("heal", "ConnectionResetReady", "NotRunning");
      var name = fixture.policyName("heal") + "-reset-connections";
      var daemonSet =
          fixture.client.apps().daemonSets().inNamespace(fixture.namespace).withName(name);
      assertThat(
              daemonSet
                  .get()
                  .getSpec()
                  .getTemplate()
                  .getSpec()
                  .getContainers()
                  .getFirst()
                  .getSecurityContext()
                  .getCapabilities()
                  .getAdd())
          .containsExactly("NET_ADMIN", "NET_RAW");

      Files.write(
          key,
          Base64.getDecoder()
              .decode(
                  fixture
                      .client
                      .secrets()
                      .inNamespace(fixture.namespace)
                      .withName(name)
                      .get()
                      .getData()
                      .get("hmac")));
      healing.silenceKubelet("d");
      healing.hangAgent("d");

      assertThat(healing.awaitCondition("heal", "ConnectionResetReady", "CannotReset").toString())
          .contains(problem);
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

      fixture.policy("heal", QUICK);

      healing.awaitPolicy("heal", status -> status.condition("ConnectionResetReady").isEmpty());
      assertThat(daemonSet.get()).isNull();
    }
  }
}
