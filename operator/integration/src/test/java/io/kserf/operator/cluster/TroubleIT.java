package io.kserf.operator.cluster;

import static io.kserf.operator.agents.FakeAgent.alive;
import static io.kserf.operator.agents.FakeAgent.failed;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodStatusBuilder;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.kserf.binaries.Patience;
import io.kserf.operator.agents.FakeAgent;
import io.kserf.operator.fixtures.ClusterFixture;
import io.kserf.operator.fixtures.DenyPolicy;
import io.kserf.operator.fixtures.OperatorFixture;
import io.kserf.rpc.protocol.RpcMember;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Problems that admission cannot detect are reported in conditions, until their cause is fixed. */
@Order(1)
@Tag("full")
class TroubleIT {
  private static final Duration SOON = Patience.DEADLINE;

  @RegisterExtension final OperatorFixture operatorFixture = new OperatorFixture();

  private ClusterFixture fixture;

  @BeforeEach
  void enter() {
    fixture = operatorFixture.clusterFixture();
  }

  @Test
  void aSecretThatIsMissingOrMalformed() {
    fixture.fakeNodes.node("a");
    fixture.cluster("encryption: {mode: Secret, secretRef: {name: keys}}");
    says("Ready", "KeyringNotFound", "names Secret keys, which is not in namespace");

    secret("[\"dG9vIHNob3J0\"]");
    says("Ready", "KeyringMalformed", "base64 keys of 16, 24 or 32 bytes");
    assertThat(fixture.secret("fleet-keyring")).isNull();

    secret("[\"AAAAAAAAAAAAAAAAAAAAAA==\"]");
    await().atMost(SOON).until(() -> fixture.secret("fleet-keyring") != null);
    isOver("KeyringMalformed");
  }

  @Test
  void anExternalSeedThatCannotBeReached() {
    var node = fixture.fakeNodes.node("a");
    fixture.cluster("seeds: {additional: ['192.0.2.9:7946']}");
    var agent = fixture.fakeNodes.agent(node);
    agent.joinsWith("dial tcp 192.0.2.9:7946: connection refused");

    says("Converged", "MembersMissing", "192.0.2.9:7946");
    says("Degraded", "AgentCommandFailed", "cannot join 192.0.2.9:7946: dial tcp");

    agent.joinsWith("");
    agent.sees(alive(node), at("vm", new byte[] {(byte) 192, 0, 2, 9}));
    isOver("AgentCommandFailed");
    says("Converged", "Converged", "sees the whole cluster");
  }

  @Test
  void noNodeThatMatches() {
    fixture.cluster("");
    says("Ready", "NoNodes", "no node matches spec.nodeSelector");

    var node = fixture.fakeNodes.node("a");
    fixture.fakeNodes.agent(node).sees(alive(node));

    says("Ready", "MostAgentsAlive", "1 of 1 agents");
  }

  @Test
  void anObjectThatTheApiServerRefuses() {
    var agent = fixture.clusterOfOne();
    var node = agent.agent().name();

    fixture.cluster("agent: {resources: {requests: {example.com/card: 1}}}");

    says("Degraded", "ObjectRejected", "DaemonSet", "fleet-agent", "correct the spec");
    agent.sees(alive(node), alive("vm"));
    fixture.awaitStatus(SOON, status -> ClusterFixture.has(status, 2, 0));

    fixture.cluster("");
    isOver("ObjectRejected");
  }

  @Test
  void aSecretThatTheApiServerRefuses() {
    var node = fixture.fakeNodes.node("a");
    var example = new SecretBuilder().withNewMetadata().withName("any").endMetadata().build();
    try (var _ = new DenyPolicy(fixture, example)) {
      fixture.cluster("");

      says("Ready", "ObjectRejected", "no secrets here", "contact the owner of the rule");
      assertThat(fixture.find("daemonset/fleet-agent", "{.metadata.name}")).isEmpty();
    }

    fixture.fakeNodes.agent(node).sees(alive(node));
    isOver("ObjectRejected");
    says("Ready", "MostAgentsAlive", "1 of 1 agents");
  }

  @Test
  void anAdmissionWebhookThatFails() {
    var agent = fixture.clusterOfOne();
    var node = agent.agent().name();
    fixture.api.apply(
        """
        apiVersion: admissionregistration.k8s.io/v1
        kind: ValidatingWebhookConfiguration
        metadata: {name: %1$s}
        webhooks:
        - name: down.example.com
          clientConfig: {url: "https://127.0.0.1:1/"}
          rules: [{apiGroups: [""], apiVersions: [v1], operations: [UPDATE], resources: [configmaps]}]
          namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: %1$s}}
          sideEffects: None
          admissionReviewVersions: [v1]
        """
            .formatted(fixture.namespace));
    try {
      await("the API server calls the webhook").atMost(SOON).until(this::isConfigMapRefused);
      fixture.cluster("tags: {role: web}");

      says("Degraded", "ObjectRejected", "failed calling webhook", "down.example.com");
      agent.sees(alive(node), alive("vm"));
      fixture.awaitStatus(SOON, status -> ClusterFixture.has(status, 2, 0));
    } finally {
      fixture.api.kubectl("delete", "validatingwebhookconfiguration", fixture.namespace);
    }
    isOver("ObjectRejected");
  }

  private boolean isConfigMapRefused() {
    return fixture
        .api
        .tryKubectl(
            "label",
            "configmap/fleet-config",
            "-n",
            fixture.namespace,
            "--dry-run=server",
            "tried=yes")
        .isEmpty();
  }

  @Test
  void anImageThatCannotBePulled() {
    var agent = fixture.clusterOfOne();
    status(
        new PodStatusBuilder()
            .addNewContainerStatus()
            .withName("agent")
            .withImage("none")
            .withImageID("")
            .withRestartCount(0)
            .withReady(false)
            .withNewState()
            .withNewWaiting("Back-off pulling image \"none\": not found", "ImagePullBackOff")
            .endState()
            .endContainerStatus());

    says("Degraded", "ImageNotPulled", agent.agent().name(), "not found", "spec.agent.image");

    status(new PodStatusBuilder());
    isOver("ImageNotPulled");
  }

  @Test
  void aPortThatAnotherProcessOfTheNodeHas() {
    var agent = fixture.clusterOfOne();
    status(
        new PodStatusBuilder()
            .addNewContainerStatus()
            .withName("agent")
            .withImage("none")
            .withImageID("")
            .withRestartCount(3)
            .withReady(false)
            .withNewState()
            .withNewWaiting()
            .withReason("CrashLoopBackOff")
            .endWaiting()
            .endState()
            .withNewLastState()
            .withNewTerminated()
            .withExitCode(1)
            .withMessage(
                "Failed to start: listen tcp 127.0.0.1:7946: bind: address already in use\n")
            .endTerminated()
            .endLastState()
            .endContainerStatus());

    says("Degraded", "PortInUse", agent.agent().name(), "127.0.0.1:7946", "or change spec.ports");

    status(new PodStatusBuilder());
    isOver("PortInUse");
  }

  @Test
  void aPortThatAnotherPodOfTheNodeHas() {
    var agent = fixture.clusterOfOne();
    var node = agent.agent().name();
    fixture.apply(
        """
        apiVersion: v1
        kind: Pod
        metadata: {name: web, namespace: %s}
        spec:
          nodeName: %s
          serviceAccountName: fleet-agent
          containers: [{name: web, image: web, ports: [{containerPort: 80, hostPort: 9746}]}]
        """
            .formatted(fixture.namespace, node));
    agent.close();

    says(
        "Degraded",
        "PortInUse",
        "pod %s/web on node %s uses port 9746".formatted(fixture.namespace, node),
        "change spec.ports.http");

    fixture
        .client
        .pods()
        .inNamespace(fixture.namespace)
        .withName("web")
        .withGracePeriod(0)
        .delete();
    isOver("PortInUse");
  }

  @Test
  void aFirewallThatKeepsAnAgentsGossipFromTheOthers() {
    var agents = clusterOfThree();
    var c = agents.get(2);
    var lost = c.agent().name();
    for (var agent : agents.subList(0, 2)) {
      agent.sees(alive(name(agents, 0)), alive(name(agents, 1)), failed(lost));
    }
    c.sees(failed(name(agents, 0)), failed(name(agents, 1)), alive(lost));

    says(
        "Degraded",
        "GossipBlocked",
        "agent on node " + lost + " answers the operator",
        "blocks port 9747 (UDP and TCP)");

    healthy(agents);
    isOver("GossipBlocked");
  }

  @Test
  void aFirewallThatKeepsDatagramsBack() {
    var agents = clusterOfThree();
    var unreachable = name(agents, 2);
    agents.getFirst().failsToReachByUdp(unreachable);

    await()
        .atMost(SOON)
        .pollInterval(Duration.ofMillis(500))
        .untilAsserted(
            () -> {
              assertThat(fixture.status().condition("Degraded").orElseThrow().message())
                  .contains(
                      "UDP probes between %s and %s get no answer"
                          .formatted(unreachable, name(agents, 0)),
                      "blocks port 9747/udp");
            });
  }

  private List<FakeAgent> clusterOfThree() {
    var nodes = List.of("a", "b", "c").stream().map(fixture.fakeNodes::node).toList();
    fixture.cluster("");
    var agents = nodes.stream().map(fixture.fakeNodes::agent).toList();
    healthy(agents);
    fixture.awaitStatus(SOON, status -> ClusterFixture.has(status, 3, 0));
    return agents;
  }

  private static void healthy(List<FakeAgent> agents) {
    agents.forEach(
        agent ->
            agent.sees(alive(name(agents, 0)), alive(name(agents, 1)), alive(name(agents, 2))));
  }

  private static String name(List<FakeAgent> agents, int index) {
    return agents.get(index).agent().name();
  }

  private static RpcMember at(String name, byte[] address) {
    return new RpcMember(name, address, 7946, Map.of(), "alive", "", 1, 5, 2, 2, 5, 4, false);
  }

  private void secret(String keyring) {
    fixture.api.apply(
        """
        apiVersion: v1
        kind: Secret
        metadata: {name: keys, namespace: %s}
        stringData: {keyring.json: '%s'}
        """
            .formatted(fixture.namespace, keyring));
  }

  private void status(PodStatusBuilder status) {
    var pod = fixture.pod(fixture.namespace + "-a");
    fixture
        .client
        .resource(
            new PodBuilder(pod)
                .withStatus(status.withPhase("Running").withHostIP("127.0.0.1").build())
                .build())
        .updateStatus();
  }

  private void says(String type, String reason, String... words) {
    fixture.awaitStatus(
        SOON,
        now ->
            now.condition(type)
                .filter(c -> c.reason().equals(reason))
                .filter(c -> Stream.of(words).allMatch(c.message()::contains))
                .isPresent());
  }

  private void isOver(String reason) {
    fixture.awaitStatus(
        SOON, now -> now.conditions().stream().noneMatch(c -> c.reason().equals(reason)));
  }
}
