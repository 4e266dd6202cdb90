package io.kserf.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import io.kserf.binaries.Repository;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.regex.Pattern;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/**
 * Users control the cluster through the API server if they have the Role of docs/guides/kubectl.md.
 */
@ExtendWith(OnCluster.class)
@Order(9)
final class PluginIT {
  private static final Pattern MANIFEST = Pattern.compile("(?s)```yaml\n(.*?)```");

  @TempDir Path folder;
  private final Fleet fleet;

  PluginIT(Fleet fleet) {
    this.fleet = fleet;
  }

  private record Outcome(int exit, String text) {}

  @BeforeEach
  void aGroupWithTheRole() throws IOException {
    await().atMost(Duration.ofMinutes(2)).until(fleet::isWhole);
    var manifest = MANIFEST.matcher(Files.readString(Repository.path("docs/guides/kubectl.md")));
    assertThat(manifest.find()).isTrue();
    var file = Files.writeString(folder.resolve("role.yaml"), manifest.group(1));
    fleet.kubectl("apply", "-f", file.toString());
  }

  @Test
  void aMemberOfTheGroupListsTheClusterAndAsksIt() throws Exception {
    var me = memberOf("fleet-commanders");

    var members = kserf(me, "members", "-status=alive");

    assertThat(members.text()).contains(fleet.nodes());
    assertThat(members.exit()).isZero();
    assertThat(kserf(me, "event", "hello").text()).contains("Event 'hello' dispatched!");
    assertThat(kserf(me, "keys", "-list").text())
        .contains("[%1$d/%1$d]".formatted(fleet.nodes().size()));
    assertThat(kserf(me, "rtt", fleet.nodes().getFirst(), fleet.nodes().getLast()).text())
        .contains(" rtt: ");
    assertThat(kserf(me, "reachability").text()).contains("Successfully contacted all live nodes");
  }

  @Test
  void otherUsersAreRefusedByTheApiServer() throws Exception {
    var refused = kserf(memberOf("passers-by"), "members");

    assertThat(refused.exit()).isEqualTo(1);
    assertThat(refused.text())
        .contains("is forbidden: User \"jane\" cannot list resource \"pods\"");
  }

  @Test
  void aReportHoldsWhatHelpsAndNoSecret() throws Exception {
    var written = kserf(fleet.cluster.kubeconfig(), "report");

    assertThat(written.exit()).as(written.text()).isZero();
    try (var zip = new ZipFile(folder.resolve("fleet-report.zip").toFile())) {
      var all = new StringBuilder();
      for (var entry : zip.stream().toList()) {
        all.append(new String(zip.getInputStream(entry).readAllBytes(), StandardCharsets.UTF_8));
      }
      assertThat(all)
          .contains(
              "kind: SerfCluster", "Serf agent running!", "Successfully contacted all live nodes")
          .doesNotContain(secret("fleet-client", "token"))
          .doesNotContain(secret("fleet-keyring", "keyring.json").split("\"", -1)[1]);
    }
  }

  private String secret(String name, String key) {
    var data = fleet.api.secrets().inNamespace(Fleet.NAMESPACE).withName(name).get().getData();
    return new String(Base64.getDecoder().decode(data.get(key)), StandardCharsets.UTF_8);
  }

  /** A kubeconfig for a user who has only that group's permissions. */
  private Path memberOf(String group) throws IOException {
    var yaml = new ObjectMapper(new YAMLFactory());
    var config = yaml.readTree(fleet.cluster.kubeconfig().toFile());
    config
        .path("users")
        .forEach(
            user ->
                ((ObjectNode) user.path("user"))
                    .put("as", "jane")
                    .putArray("as-groups")
                    .add(group));
    var file = folder.resolve(group);
    yaml.writeValue(file.toFile(), config);
    return file;
  }

  @Test
  void theWebPageShowsTheClusterAndChangesToAnotherAgentIfItsOwnEnds() throws Exception {
    var process = start(fleet.cluster.kubeconfig(), "ui");
    try {
      var page = Pattern.compile("http://\\S+").matcher(process.inputReader().readLine());
      assertThat(page.find()).isTrue();
      var data = URI.create(page.group() + "api/members").toURL();
      await()
          .untilAsserted(
              () -> {
                var state = new ObjectMapper().readTree(data);
                assertThat(state.path("members").findValuesAsText("name"))
                    .containsAll(fleet.nodes());
                assertThat(state.at("/kubernetes/clusters/0/metadata/name").asText())
                    .isEqualTo("fleet");
              });

      var node = new ObjectMapper().readTree(data).path("agent").asText();
      fleet.agents().stream()
          .filter(pod -> pod.getSpec().getNodeName().equals(node))
          .forEach(fleet::killContainer);
      await()
          .atMost(Duration.ofMinutes(1))
          .untilAsserted(
              () -> {
                var state = new ObjectMapper().readTree(data);
                assertThat(state.path("agent").asText()).isNotEqualTo(node);
                assertThat(state.has("outage")).isFalse();
              });
    } finally {
      process.destroy();
    }
  }

  private Outcome kserf(Path kubeconfig, String... words) throws Exception {
    var process = start(kubeconfig, words);
    var text = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    return new Outcome(process.waitFor(), text);
  }

  /** {@code kubectl kserf}, as kubectl finds it on the {@code PATH}. */
  private Process start(Path kubeconfig, String... words) throws IOException {
    var kubectl = fleet.kubectl.file();
    var command = new ArrayList<>(List.of(kubectl.toString(), "kserf", "-n", Fleet.NAMESPACE));
    command.addAll(List.of(words));
    var builder = new ProcessBuilder(command).directory(folder.toFile()).redirectErrorStream(true);
    var path =
        List.of(
            Repository.path("agent/bin").toString(),
            kubectl.getParent().toString(),
            System.getenv("PATH"));
    builder.environment().put("PATH", String.join(File.pathSeparator, path));
    builder.environment().put("KUBECONFIG", kubeconfig.toString());
    builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
    return builder.start();
  }
}
