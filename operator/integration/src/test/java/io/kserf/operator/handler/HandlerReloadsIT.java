package io.kserf.operator.handler;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kserf.api.v1alpha1.handler.ReloadStatus;
import io.kserf.api.v1alpha1.handler.ReloadStatus.State;
import io.kserf.api.v1alpha1.handler.SerfHandlerStatus;
import io.kserf.operator.fixtures.OperatorFixture;
import io.kserf.operator.fixtures.OwnOperator;
import io.kserf.operator.fixtures.ReceivingApplication;
import io.kserf.operator.kubernetes.Secrets;
import io.kserf.privileged.KubeletDirectory;
import io.kserf.privileged.MutualTlsServer;
import io.kserf.reloader.ReloadCommands;
import io.kserf.webhook.FakePod;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/**
 * Reloads with a real API server and the real reloader. The test writes the volumes in place of a
 * kubelet.
 */
@OwnOperator
class HandlerReloadsIT {
  /** No other test uses this address, so the port stays free while the reloader restarts. */
  private static final String HOST_IP = "127.0.77.49";

  @RegisterExtension final OperatorFixture operator = new OperatorFixture();
  @TempDir Path directory;
  private ReceivingApplication shop;
  private String node;
  private ReloadCommands commands;
  private MutualTlsServer reloader;

  @BeforeEach
  void start() throws IOException {
    var cluster = operator.clusterFixture();
    node = cluster.clusterOfOne().agent().name();
    shop = new ReceivingApplication(cluster, "shop");
    operator.stopOperator();
    operator.startOperator(shop.namespace.namespace);
    cluster.cluster("allowedNamespaces: {from: All}\n  reloader: {enabled: true}");
    var secret =
        await()
            .ignoreExceptions()
            .until(() -> cluster.secret("fleet-privileged"), Objects::nonNull);
    for (var file : Secrets.texts(secret).entrySet()) {
      Files.writeString(directory.resolve(file.getKey()), file.getValue());
    }
    startReloader(0);
    cluster.api.kubectl(
        "patch",
        "serfcluster/fleet",
        "-n",
        cluster.namespace,
        "--type=merge",
        "--patch=spec: {ports: {reloader: %d}}".formatted(reloader.port()));
  }

  private void startReloader(int port) throws IOException {
    commands = new ReloadCommands(directory, directory, _ -> {});
    reloader =
        new MutualTlsServer(new InetSocketAddress(HOST_IP, port), directory, commands, _ -> {});
  }

  private void stopReloader() throws IOException {
    reloader.close();
    commands.close();
  }

  @AfterEach
  void stop() throws IOException {
    stopReloader();
    shop.close();
  }

  @Test
  void aRefusalHaltsTheRolloutAndTheCorrectionReachesAllPodsOnce() throws IOException {
    apply("ConfigMap", "data: {file: v0}");
    var first = pod("first", "configmap", "configMap: {name: web}").responds(500, "syntax error");
    var second = pod("second", "configmap", "configMap: {name: web}");
    handler("configMaps: [web], http: {port: http}");
    awaitStates(State.STARTED_WITH_FILES, State.STARTED_WITH_FILES);

    apply("ConfigMap", "data: {file: XX}");
    awaitStates(State.WAITING_FOR_FILES, State.WAITING_FOR_FILES);
    assertThat(shop.namespace.find("pod/first", "{.metadata.annotations}"))
        .contains("kserf.io/refresh-time");
    write("first", "configmap", "XX");
    write("second", "configmap", "XX");
    assertThat(
            awaitStates(State.FAILED, State.PENDING).condition("Reloaded").orElseThrow().message())
        .contains("pod first", "500: syntax error");

    stopReloader();
    shop.awaitHandler("ReloaderUnreachable");
    operator.stopOperator();
    first.responds(200, "");
    apply("ConfigMap", "data: {file: v2}");
    write("first", "configmap", "v2");
    write("second", "configmap", "v2");
    startReloader(reloader.port());
    operator.startOperator(shop.namespace.namespace);

    awaitStates(State.ACCEPTED, State.ACCEPTED);
    assertThat(first.requests()).hasSize(2);
    assertThat(second.requests())
        .singleElement()
        .matches(request -> request.body().contains("io.kserf.reload"));
  }

  @Test
  void aSecretInAMixedVolumeCausesAReloadButItsTokenDoesNot() throws IOException {
    apply("Secret", "stringData: {file: v0, token: Bearer abc}");
    var pod =
        pod(
            "web",
            "projected",
            "projected: {sources: [{secret: {name: web}}, {serviceAccountToken: {path: account}}]}");
    handler(
        "secrets: [web], http: {port: http, body: Empty, header: {name: Authorization, secretKeyRef: {name: web, key: token}}}");
    await()
        .until(
            () -> shop.namespace.find("pod/web", "{.metadata.annotations}").contains("Started,"));

    // The outage lets the test tell a status after the swap from one before it.
    stopReloader();
    awaitStates(State.UNKNOWN);
    write("web", "projected", "v0");
    startReloader(reloader.port());
    awaitStates(State.STARTED_WITH_FILES);

    pod.responds(500, "the password v1 is too short");
    apply("Secret", "stringData: {file: v1, token: Bearer abc}");
    write("web", "projected", "v1");

    assertThat(awaitStates(State.FAILED).toString())
        .contains("status 500")
        .doesNotContain("password");
    assertThat(pod.requests()).hasSize(1);
    assertThat(pod.requests().getFirst().body()).isEmpty();
    assertThat(pod.requests().getFirst().headers().getFirst("Authorization"))
        .isEqualTo("Bearer abc");
  }

  @Test
  void whatPreventsReloadsIsNamed() {
    pod("web", "elsewhere", "configMap: {name: web}");
    handler("configMaps: [web], signal: {name: SIGHUP, container: web}");
    shop.awaitHandler("SignalsDisabled");
    handler("configMaps: [web], http: {port: http}");
    shop.awaitHandler("ConfigMapNotFound");
    apply("ConfigMap", "data: {file: v0}");
    shop.awaitHandler("KubeletDirectoryNotFound");
    handler("configMaps: [web], http: {port: admin}");
    shop.awaitHandler("PortNotFound");
  }

  private FakePod pod(String name, String kind, String volume) {
    var server = shop.pod(name, node, new FakePod(), volume);
    write(name, kind, "v0");
    var start = Instant.now().plusSeconds(1).truncatedTo(ChronoUnit.SECONDS);
    shop.namespace.api.kubectl(
        "patch",
        "pod/" + name,
        "-n",
        shop.namespace.namespace,
        "--subresource=status",
        """
        --patch=status:
          hostIP: %s
          conditions: [{type: ContainersReady, status: 'True'}]
          containerStatuses: [{name: web, started: true, containerID: 'containerd://abc', state: {running: {startedAt: '%s'}}}]
        """
            .formatted(HOST_IP, start));
    await().until(() -> Instant.now().isAfter(start));
    return server;
  }

  private void write(String pod, String kind, String content) {
    new KubeletDirectory(directory)
        .write(shop.namespace.find("pod/" + pod, "{.metadata.uid}"), kind, Map.of("file", content));
  }

  private void apply(String kind, String data) {
    shop.namespace.apply(
        "apiVersion: v1\nkind: %s\nmetadata: {name: web, namespace: %s}\n%s"
            .formatted(kind, shop.namespace.namespace, data));
  }

  private void handler(String reload) {
    shop.create(
        "SerfHandler",
        "reload",
        "podSelector: {matchExpressions: [{key: app, operator: In, values: [web, api]}]}, reload: {%s}"
            .formatted(reload));
  }

  private SerfHandlerStatus awaitStates(State... states) {
    return shop.namespace.awaitHandler(
        "reload",
        status ->
            status.reload() != null
                && status.reload().pods().stream()
                    .map(ReloadStatus.PodEntry::state)
                    .toList()
                    .equals(List.of(states)));
  }
}
