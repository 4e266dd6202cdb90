package io.kserf.operator.cluster.certificates;

import static io.kserf.operator.agents.FakeAgent.alive;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.kserf.api.v1alpha1.cluster.SerfClusterStatus;
import io.kserf.api.v1alpha1.messages.MessagePhase;
import io.kserf.binaries.Patience;
import io.kserf.operator.agents.FakeAgent;
import io.kserf.operator.fixtures.CertManager;
import io.kserf.operator.fixtures.ClusterFixture;
import io.kserf.operator.fixtures.OperatorFixture;
import io.kserf.operator.fixtures.OwnOperator;
import io.kserf.operator.kube.Edits;
import io.kserf.operator.kubernetes.Secrets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Certificates of operator and agents at a real API server, with agents that use mutual TLS. */
@Tag("full")
class CertificatesIT {
  @RegisterExtension final OperatorFixture operatorFixture = new OperatorFixture();

  private static final Duration SOON = Patience.DEADLINE;

  private ClusterFixture fixture;
  private int events;

  @BeforeEach
  void enter() {
    fixture = operatorFixture.clusterFixture();
  }

  /** Two agents that see each other. */
  private List<FakeAgent> clusterOfTwo() {
    var one = fixture.fakeNodes.node("a");
    var other = fixture.fakeNodes.node("b");
    fixture.cluster("");
    var agents = List.of(fixture.fakeNodes.agent(one), fixture.fakeNodes.agent(other));
    agents.forEach(agent -> agent.sees(alive(one), alive(other)));
    fixture.awaitStatus(SOON, status -> ClusterFixture.has(status, 2, 0));
    return agents;
  }

  @Test
  @OwnOperator
  void allSidesTrustBothAuthoritiesWhileCertificatesAreReplaced() {
    var agents = clusterOfTwo();
    var before = rpc();
    assertThat(certificates(before, "ca.crt")).isEqualTo(1);

    fixture.api.kubectl(
        "annotate",
        "serfcluster",
        "fleet",
        "-n",
        fixture.namespace,
        CertificateRotation.RENEW_ANNOTATION + "=leaked");

    // Both authorities are trusted. The old certificate is still used, as only one agent has the
    // new files.
    awaitThat(() -> certificates(rpc(), "ca.crt") == 2);
    fixture.fakeNodes.updateMount(agents.getFirst());
    assertThat(rpc().get("tls.crt")).isEqualTo(before.get("tls.crt"));
    aMessageArrives();
    assertThat(rpc().get("tls.crt")).isEqualTo(before.get("tls.crt"));

    // A restarted operator continues from there.
    operatorFixture.stopOperator();
    operatorFixture.startOperator();
    aMessageArrives();
    assertThat(rpc().get("tls.crt")).isEqualTo(before.get("tls.crt"));
    assertThat(certificates(rpc(), "ca.crt")).isEqualTo(2);

    // Once the other agent has them, too, the new authority's certificates are used. Both are still
    // trusted.
    fixture.fakeNodes.updateMount(agents.getLast());
    awaitThat(() -> !rpc().get("tls.crt").equals(before.get("tls.crt")));
    assertThat(certificates(rpc(), "ca.crt")).isEqualTo(2);
    aMessageArrives();
    fixture.fakeNodes.updateMount(agents.getFirst());
    aMessageArrives();
    assertThat(certificates(rpc(), "ca.crt")).isEqualTo(2);
    operatorFixture.stopOperator();
    operatorFixture.startOperator();
    aMessageArrives();
    assertThat(certificates(rpc(), "ca.crt")).isEqualTo(2);

    // No side uses certificates of the old authority any more, so it is no longer trusted.
    fixture.fakeNodes.updateMount(agents.getLast());
    awaitThat(() -> certificates(rpc(), "ca.crt") == 1);
    assertThat(rpc().get("ca.crt")).isNotEqualTo(before.get("ca.crt"));
    awaitThat(
        () -> fixture.secret("fleet-reader").getData().get("ca.crt").equals(rpc().get("ca.crt")));
    aMessageArrives();
    agents.forEach(fixture.fakeNodes::updateMount);
    aMessageArrives();
    assertThat(fixture.secret("fleet-certificates").getData())
        .doesNotContainKeys("next-ca.crt", "last-ca.crt");
    assertThat(fixture.status().condition("Ready").orElseThrow().isTrue()).isTrue();
  }

  @Test
  void aDeletedSecretOfCertificatesIsRestoredAndAgentsKeepTheirFiles() {
    fixture.clusterOfOne();
    var before = fixture.secret("fleet-certificates");
    var files = rpc();

    fixture.client.resource(before).delete();

    await()
        .atMost(SOON)
        .untilAsserted(
            () -> {
              var now = fixture.secret("fleet-certificates");
              assertThat(now).isNotNull();
              assertThat(now.getData()).isEqualTo(before.getData());
            });
    aMessageArrives();
    assertThat(rpc()).isEqualTo(files);
  }

  @Test
  void changedOrDeletedFilesOfAgentsAreRestored() {
    fixture.clusterOfOne();
    var before = fixture.secret("fleet-rpc");

    fixture.client.resource(before).delete();
    awaitThat(() -> fixture.secret("fleet-rpc") != null);
    assertThat(rpc().get("tls.crt")).isEqualTo(before.getData().get("tls.crt"));

    var files = fixture.client.secrets().inNamespace(fixture.namespace).withName("fleet-rpc");
    Edits.retryOnConflict(
        () -> files.edit(it -> new SecretBuilder(it).addToData("ca.crt", "").build()));
    awaitThat(() -> before.getData().get("ca.crt").equals(rpc().get("ca.crt")));
  }

  /** The test stands in for cert-manager: see {@link CertManager}. */
  @Test
  void aClusterSwitchesToCertificatesOfCertManagerAndBackWithoutAGap() {
    var node = fixture.fakeNodes.node("a");
    fixture.cluster("");
    var agent = fixture.fakeNodes.agent(node);
    agent.sees(alive(node));
    fixture.awaitStatus(SOON, status -> ClusterFixture.has(status, 1, 0));
    var before = rpc();

    fixture.cluster("agent: {tls: {issuerRef: {name: corporate}}}");
    fixture.awaitStatus(SOON, status -> degraded(status).equals("CertManagerMissing"));
    aMessageArrives();

    CertManager.install(fixture.api);
    var requests = CertManager.awaitRequests(fixture, "fleet-agent-tls", "fleet-operator-tls");
    assertThat(requests)
        .allSatisfy(
            request -> {
              assertThat(request.<String>get("spec", "issuerRef", "name")).isEqualTo("corporate");
              assertThat(request.<String>get("spec", "issuerRef", "kind")).isEqualTo("Issuer");
              assertThat(request.getMetadata().getOwnerReferences()).hasSize(1);
            });
    fixture.awaitStatus(SOON, status -> degraded(status).equals("CertificatesPending"));
    assertThat(rpc()).isEqualTo(before);

    var authority = new OperatorTestAuthority();
    CertManager.issue(fixture, authority, requests);
    awaitThat(() -> certificates(rpc(), "ca.crt") == 2);
    aMessageArrives();
    updateMountUntil(agent, () -> rpc().get("tls.crt").equals(tlsOfCertManager()));
    updateMountUntil(agent, () -> certificates(rpc(), "ca.crt") == 1);
    fixture.fakeNodes.updateMount(agent);
    aMessageArrives();
    assertThat(Secrets.text(fixture.secret("fleet-rpc"), "ca.crt"))
        .contains(authority.certificate());

    // A certificate that cert-manager renews is used at once, as the authority is the same.
    CertManager.issue(fixture, authority, requests);
    awaitThat(() -> rpc().get("tls.crt").equals(tlsOfCertManager()));
    aMessageArrives();

    fixture.cluster("agent: {}");
    CertManager.awaitNoRequests(fixture);
    updateMountUntil(agent, () -> certificates(rpc(), "ca.crt") == 2);
    updateMountUntil(agent, () -> certificates(rpc(), "ca.crt") == 1);
    aMessageArrives();
    assertThat(fixture.secret("fleet-certificates").getData()).containsKey("ca.key");
  }

  private String tlsOfCertManager() {
    return fixture.secret("fleet-agent-tls").getData().get("tls.crt");
  }

  /**
   * Updates the agent's mounted files until the condition holds, as its kubelet does periodically.
   */
  private void updateMountUntil(FakeAgent agent, BooleanSupplier reached) {
    await()
        .atMost(SOON)
        .until(
            () -> {
              fixture.fakeNodes.updateMount(agent);
              return reached.getAsBoolean();
            });
  }

  /** Each event uses a new connection to an agent. */
  private void aMessageArrives() {
    var name = "message-" + events++;
    fixture.event(name, "");
    await().atMost(SOON).until(() -> fixture.eventStatus(name).phase() == MessagePhase.BROADCAST);
  }

  private Map<String, String> rpc() {
    return fixture.secret("fleet-rpc").getData();
  }

  private static int certificates(Map<String, String> data, String name) {
    var secret = new Secret();
    secret.setData(data);
    return Secrets.text(secret, name).orElse("").split("BEGIN CERTIFICATE", -1).length - 1;
  }

  private static String degraded(SerfClusterStatus status) {
    return status.condition("Degraded").map(condition -> condition.reason()).orElse("");
  }

  private static void awaitThat(BooleanSupplier condition) {
    await().atMost(SOON).until(condition::getAsBoolean);
  }
}
