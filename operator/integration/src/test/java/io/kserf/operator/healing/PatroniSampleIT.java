package io.kserf.operator.healing;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.api.v1alpha1.healing.HealingStep;
import io.kserf.api.v1alpha1.healing.SerfHealingPolicy;
import io.kserf.binaries.Repository;
import io.kserf.operator.kube.ApiServer;
import io.kserf.operator.kube.SharedApiServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Runs the script in deploy/samples/patroni.yaml with the permissions that the sample grants. */
@ExtendWith(SharedApiServer.class)
@Tag("full")
class PatroniSampleIT {
  private static final String NAMESPACE = "patroni-sample";
  private static final String ACCOUNT = "release-patroni-lock";

  private final ApiServer api;

  /** The policy, and then the objects that give its Job permissions. */
  private final String[] sample =
      Repository.read(Repository.path("deploy/samples/patroni.yaml"))
          .replaceAll("(namespace|value): (kserf-system|default)", "$1: " + NAMESPACE)
          .split("\n---\n", 2);

  @TempDir Path credentials;

  PatroniSampleIT(ApiServer api) {
    this.api = api;
  }

  @Test
  void theLockIsReleasedOnlyIfItsHolderIsAPodOnTheFencedNode() throws Exception {
    api.kubectl("create", "namespace", NAMESPACE);
    api.apply(sample[1], "--validate=false");
    api.apply(
        """
        ---
        {apiVersion: v1, kind: Pod, metadata: {name: db-0}, spec: {nodeName: patroni-a, serviceAccountName: %s, containers: [{name: db, image: db}]}}
        ---
        {apiVersion: v1, kind: Endpoints, metadata: {name: db, annotations: {leader: deleted-pod, ttl: "30"}}}
        """
            .formatted(ACCOUNT),
        "--validate=false",
        "--namespace=" + NAMESPACE);
    Files.writeString(
        credentials.resolve("token"), api.kubectl("create", "token", ACCOUNT, "-n", NAMESPACE));
    Files.copy(api.certificate(), credentials.resolve("ca.crt"));

    assertThat(runAfterFencing("patroni-a")).contains("no pod on the fenced node");
    api.kubectl("annotate", "--overwrite", "-n", NAMESPACE, "endpoints/db", "leader=db-0");
    assertThat(runAfterFencing("patroni-b")).contains("no pod on the fenced node");
    var lock = api.client().endpoints().inNamespace(NAMESPACE).withName("db");
    assertThat(lock.get().getMetadata().getAnnotations()).containsEntry("leader", "db-0");

    assertThat(runAfterFencing("patroni-a")).contains("released the lock of db-0");
    assertThat(lock.get().getMetadata().getAnnotations())
        .doesNotContainKey("leader")
        .containsEntry("ttl", "30");
    assertThat(runAfterFencing("patroni-a")).contains("no pod on the fenced node");
  }

  private String runAfterFencing(String node) throws IOException, InterruptedException {
    var policy =
        api.client().getKubernetesSerialization().unmarshal(sample[0], SerfHealingPolicy.class);
    var container =
        policy.getSpec().steps().stream()
            .map(HealingStep::fence)
            .filter(Objects::nonNull)
            .map(
                fence ->
                    fence.beforeRelease().job().template().getSpec().getContainers().getFirst())
            .findFirst()
            .orElseThrow();
    var mount = "/var/run/secrets/kubernetes.io/serviceaccount";
    var command =
        new ProcessBuilder(
            container.getCommand().stream()
                .map(argument -> argument.replace(mount, credentials.toString()))
                .toList());
    var environment = command.environment();
    container
        .getEnv()
        .forEach(variable -> environment.put(variable.getName(), variable.getValue()));
    var server = api.client().getMasterUrl();
    environment.put("KUBERNETES_SERVICE_HOST", server.getHost());
    environment.put("KUBERNETES_SERVICE_PORT", Integer.toString(server.getPort()));
    environment.put("KSERF_NODE", node);
    environment.put("no_proxy", "*");
    var process = command.redirectErrorStream(true).start();
    var output = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertThat(process.waitFor()).as(output).isZero();
    return output;
  }
}
