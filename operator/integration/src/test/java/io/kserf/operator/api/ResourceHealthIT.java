package io.kserf.operator.api;

import static io.kserf.operator.agents.FakeAgent.alive;
import static io.kserf.operator.agents.FakeAgent.member;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.Watch;
import io.fabric8.kubernetes.client.Watcher;
import io.fabric8.kubernetes.client.WatcherException;
import io.kserf.binaries.GoProgram;
import io.kserf.binaries.Patience;
import io.kserf.binaries.Repository;
import io.kserf.daemon.handler.Action;
import io.kserf.operator.fixtures.ClusterFixture;
import io.kserf.operator.fixtures.DocumentedCommands;
import io.kserf.operator.fixtures.OperatorFixture;
import io.kserf.rpc.protocol.RpcQueryRecord;
import io.kserf.rpc.protocol.RpcRequest;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/**
 * What other tools conclude from our resources: Flux and Helm by their library kstatus, Argo CD by
 * the script in deploy/argocd, and {@code kubectl wait} by the conditions that
 * docs/get-started/install.md names.
 */
@Tag("full")
class ResourceHealthIT {
  private static final Duration SOON = Patience.DEADLINE;

  @TempDir private static Path folder;
  private static Path program;
  private static Path script;

  @RegisterExtension final OperatorFixture operatorFixture = new OperatorFixture();

  private ClusterFixture fixture;

  /** A health result, in the terms of kstatus and of Argo CD. */
  private enum Health {
    IN_PROGRESS("InProgress", "Progressing"),
    READY("Current", "Healthy"),
    FAILED("Failed", "Degraded");

    private final String kstatus;
    private final String argo;

    Health(String kstatus, String argo) {
      this.kstatus = kstatus;
      this.argo = argo;
    }

    boolean isIn(Conclusions conclusions) {
      return conclusions.kstatus().startsWith(kstatus + ": ")
          && conclusions.argo().startsWith(argo + ": ");
    }
  }

  /** The results of both tools, each with its reason. */
  private record Conclusions(String kstatus, String argo) {
    boolean contain(String reason) {
      return kstatus.contains(reason) && argo.contains(reason);
    }
  }

  @BeforeAll
  static void prepare() throws IOException {
    program = GoProgram.buildOrSkip("operator/integration");
    var yaml = new ObjectMapper(new YAMLFactory());
    var settings = Repository.path("deploy/argocd/argocd-cm.yaml");
    var customizations = yaml.readTree(settings.toFile()).at("/data/resource.customizations");
    script = folder.resolve("health.lua");
    Files.writeString(
        script,
        yaml.readTree(customizations.asText()).path("kserf.io/*").path("health.lua").asText());
  }

  @BeforeEach
  void enter() {
    fixture = operatorFixture.clusterFixture();
  }

  @Test
  void whatNoOperatorHasSeenIsInProgress() {
    var specs =
        Map.of(
            "SerfCluster", "{}",
            "SerfEvent", "{clusterRef: {name: fleet}, name: x}",
            "SerfQuery", "{clusterRef: {name: fleet}, name: x}",
            "SerfService", "{clusterRef: {name: fleet}, ports: [{name: http, port: 80}]}");
    specs.forEach(
        (kind, spec) -> {
          var created =
              fixture
                  .client
                  .resource(
                      """
                      apiVersion: kserf.io/v1alpha1
                      kind: %s
                      metadata: {name: x, namespace: %s}
                      spec: %s
                      """
                          .formatted(kind, fixture.namespace, spec))
                  .dryRun()
                  .create();
          assertThat(conclusions(created)).as(kind).matches(Health.IN_PROGRESS::isIn);
        });
  }

  @Test
  void aClusterIsInProgressUntilAllAgentsHaveTheNewSettings() {
    var agent = fixture.clusterOfOne();

    assertInProgressUntilDone(
        "agent: {logLevel: Debug}",
        () -> {
          fixture.fakeNodes.controllerHasSeenTheDaemonSet();
          return !fixture.fakeNodes.dying().isEmpty();
        },
        () -> {
          var node = agent.agent().name();
          fixture.fakeNodes.end(agent);
          fixture.fakeNodes.agent(node, alive(node));
        });
  }

  @Test
  void aClusterIsInProgressUntilAllAgentsHaveTheNewTags() {
    var agent = fixture.clusterOfOne();

    assertInProgressUntilDone(
        "tags: {role: db}",
        () -> !agent.requests(RpcRequest.Tags.class).isEmpty(),
        () -> agent.sees(member(agent.agent().name(), "alive", Map.of("role", "db"))));
  }

  /**
   * @param isRequested whether the operator has sent the agents the commands for the new spec
   * @param agents makes the agents apply those commands
   */
  private void assertInProgressUntilDone(
      String spec, Callable<Boolean> isRequested, Runnable agents) {
    fixture.fakeNodes.controllerHasSeenTheDaemonSet();
    awaitHealth("SerfCluster", "fleet", Health.READY, "");
    var versions = new CopyOnWriteArrayList<GenericKubernetesResource>();
    try (var _ = watch(versions)) {
      fixture.cluster(spec);
      await().atMost(SOON).until(isRequested);
      assertThat(meets("SerfCluster", "fleet", "Ready")).isFalse();
      agents.run();
      awaitHealth("SerfCluster", "fleet", Health.READY, "");
    }

    var generation = fixture.cluster().getMetadata().getGeneration();
    var sinceTheChange =
        versions.stream()
            .filter(version -> version.getMetadata().getGeneration().equals(generation))
            .map(this::conclusions)
            .toList();
    assertThat(sinceTheChange).first().matches(Health.IN_PROGRESS::isIn);
    assertThat(sinceTheChange.stream().dropWhile(Health.IN_PROGRESS::isIn))
        .as("it is not called ready too early: %s", sinceTheChange)
        .allMatch(Health.READY::isIn);
  }

  @Test
  void aClusterWhosePortsAreTakenHasFailed() {
    fixture.clusterOfOne();

    fixture.api.apply(
        """
        apiVersion: kserf.io/v1alpha1
        kind: SerfCluster
        metadata: {name: second, namespace: %s}
        spec: {nodeSelector: %s}
        """
            .formatted(fixture.namespace, fixture.fakeNodes.selector()));

    awaitHealth("SerfCluster", "second", Health.FAILED, "change spec.ports");
  }

  @Test
  void eventsAndQueriesWaitForTheirClusterAndAreReadyWhenSent() {
    fixture.event("sent", "");
    fixture.query("asked", "");
    awaitHealth("SerfEvent", "sent", Health.IN_PROGRESS, "there is no SerfCluster");
    awaitHealth("SerfQuery", "asked", Health.IN_PROGRESS, "there is no SerfCluster");

    var agent = fixture.clusterOfOne();
    agent.answers(new RpcQueryRecord.Ack(agent.agent().name()), new RpcQueryRecord.Done());

    fixture.query("answered", "");
    awaitHealth("SerfEvent", "sent", Health.READY, "");
    awaitHealth("SerfQuery", "answered", Health.READY, "");

    agent.refuses("too large");
    fixture.event("refused", "");
    fixture.query("refused", "");

    awaitHealth("SerfEvent", "refused", Health.FAILED, "too large");
    awaitHealth("SerfQuery", "refused", Health.FAILED, "too large");
  }

  @Test
  void theDocumentedCommandsWaitForAnEventAndFailIfItHasFailed() throws IOException {
    var agent = fixture.clusterOfOne();
    Files.writeString(
        folder.resolve("event.yaml"),
        """
        apiVersion: kserf.io/v1alpha1
        kind: SerfEvent
        metadata: {generateName: deploy-, namespace: %s}
        spec: {clusterRef: {name: fleet}, name: deploy}
        """
            .formatted(fixture.namespace));

    var commands =
        DocumentedCommands.of("get-started/install.md", "event.yaml")
            .replace("kserf-system", fixture.namespace);

    assertThat(fixture.api.tryScript(commands, folder)).isPresent();
    agent.refuses("too large");
    assertThat(fixture.api.tryScript(commands, folder)).isEmpty();
  }

  @Test
  void aServiceIsReadyOnceItHasEndpointsAndHasFailedIfItsNameIsTaken() {
    var agent = fixture.clusterOfOne();
    var ports = "ports: [{name: http, port: 80}]";
    fixture.create("SerfService", "web", "memberSelector: {tags: {role: web}}, " + ports);
    awaitHealth("SerfService", "web", Health.IN_PROGRESS, "0 members are endpoints");

    agent.sees(member("web1", "alive", Map.of("role", "web")));
    awaitHealth("SerfService", "web", Health.READY, "");

    fixture.api.apply(
        """
        apiVersion: v1
        kind: Service
        metadata: {name: taken, namespace: %s}
        spec: {selector: {app: web}, ports: [{name: http, port: 80}]}
        """
            .formatted(fixture.namespace));
    fixture.create("SerfService", "other", "serviceName: taken, " + ports);

    awaitHealth("SerfService", "other", Health.FAILED, "remove the selector");
  }

  @Test
  void aPolicyIsReadyIfItCanHeal() {
    fixture.clusterOfOne();
    fixture.fakeNodes.agent(fixture.fakeNodes.node("b"));
    fixture.fakeNodes.agent(fixture.fakeNodes.node("c"));
    fixture.policy("works", "steps: []");
    fixture.policy("fails", "evidence: {addressTags: [storage]}");

    awaitHealth("SerfHealingPolicy", fixture.policyName("works"), Health.READY, "");
    awaitHealth(
        "SerfHealingPolicy", fixture.policyName("fails"), Health.FAILED, "nodeLabelsAsTags");
    fixture.healingPolicy("works").delete();
    fixture.healingPolicy("fails").delete();
  }

  private Watch watch(List<GenericKubernetesResource> versions) {
    return fixture
        .client
        .genericKubernetesResources("kserf.io/v1alpha1", "SerfCluster")
        .inNamespace(fixture.namespace)
        .withName("fleet")
        .watch(
            new Watcher<>() {
              @Override
              public void eventReceived(Action action, GenericKubernetesResource version) {
                versions.add(version);
              }

              @Override
              public void onClose(WatcherException cause) {}
            });
  }

  private void awaitHealth(String kind, String name, Health health, String reason) {
    var object =
        fixture
            .client
            .genericKubernetesResources("kserf.io/v1alpha1", kind)
            .inNamespace(fixture.namespace)
            .withName(name);
    await()
        .atMost(SOON)
        .until(
            () -> conclusions(object.get()), found -> health.isIn(found) && found.contain(reason));
    assertThat(meets(kind, name, "Ready")).as("Ready").isEqualTo(health == Health.READY);
    assertThat(meets(kind, name, "Reconciling=False"))
        .as("Reconciling=False")
        .isEqualTo(health != Health.IN_PROGRESS);
  }

  /** Whether {@code kubectl wait} would return now. */
  private boolean meets(String kind, String name, String condition) {
    return fixture
        .api
        .tryKubectl(
            "wait",
            kind,
            name,
            "-n",
            fixture.namespace,
            "--for=condition=" + condition,
            "--timeout=0")
        .isPresent();
  }

  private Conclusions conclusions(HasMetadata resource) {
    var json = fixture.client.getKubernetesSerialization().asJson(resource);
    try {
      var process =
          new ProcessBuilder(program.toString(), script.toString())
              .redirectErrorStream(true)
              .start();
      try (var in = process.getOutputStream()) {
        in.write(json.getBytes(StandardCharsets.UTF_8));
      }
      var output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      var lines = output.lines().toList();
      return new Conclusions(lines.getFirst(), lines.getLast());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
