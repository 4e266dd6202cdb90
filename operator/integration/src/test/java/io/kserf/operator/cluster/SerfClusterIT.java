package io.kserf.operator.cluster;

import static io.kserf.operator.agents.FakeAgent.alive;
import static io.kserf.operator.agents.FakeAgent.failed;
import static io.kserf.operator.agents.FakeAgent.member;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Secret;
import io.kserf.api.v1alpha1.members.ObservedMember;
import io.kserf.api.v1alpha1.members.ObservedMemberStatus;
import io.kserf.api.v1alpha1.members.SerfMemberSlice;
import io.kserf.binaries.Patience;
import io.kserf.operator.agents.FakeAgent;
import io.kserf.operator.agents.FakeKeys;
import io.kserf.operator.cluster.encryption.GossipKeyring;
import io.kserf.operator.cluster.encryption.KeyringSecret;
import io.kserf.operator.fixtures.ClusterFixture;
import io.kserf.operator.fixtures.OperatorFixture;
import io.kserf.operator.fixtures.OwnOperator;
import io.kserf.rpc.RpcClient;
import io.kserf.rpc.RpcException;
import io.kserf.rpc.RpcOptions;
import io.kserf.rpc.protocol.RpcMember;
import io.kserf.rpc.protocol.RpcRequest;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The reconciler of SerfClusters at a real API server, with fake agents. */
@Tag("full")
class SerfClusterIT {
  private static final Duration SOON = Patience.DEADLINE;

  @RegisterExtension final OperatorFixture operatorFixture = new OperatorFixture();

  private ClusterFixture fixture;

  @BeforeEach
  void enter() {
    fixture = operatorFixture.clusterFixture();
  }

  @Test
  void everythingThatAClusterNeedsIsCreatedAndOwnedByIt() {
    fixture.fakeNodes.node("a");
    fixture.cluster("tags: {role: node}");

    var uid = fixture.cluster().getMetadata().getUid();
    await()
        .atMost(SOON)
        .untilAsserted(
            () ->
                assertThat(owned())
                    .extracting(object -> object.getKind() + " " + object.getMetadata().getName())
                    .containsExactlyInAnyOrder(
                        "DaemonSet fleet-agent",
                        "ConfigMap fleet-config",
                        "Secret fleet-certificates",
                        "Secret fleet-client",
                        "Secret fleet-keyring",
                        "Secret fleet-reader",
                        "Secret fleet-rpc",
                        "Service fleet",
                        "ServiceAccount fleet-agent"));
    assertThat(owned())
        .allSatisfy(
            object ->
                assertThat(object.getMetadata().getOwnerReferences())
                    .singleElement()
                    .satisfies(owner -> assertThat(owner.getUid()).isEqualTo(uid)));
    assertThat(owned())
        .allSatisfy(
            object ->
                assertThat(object.getMetadata().getManagedFields())
                    .singleElement()
                    .satisfies(
                        manager -> {
                          assertThat(manager.getManager()).isEqualTo("kserf-operator");
                          assertThat(manager.getOperation()).isEqualTo("Apply");
                        }));
    fixture.awaitStatus(SOON, status -> List.of("127.0.0.1:9747").equals(status.seeds()));
  }

  @Test
  void whereNothingChangesNothingIsWritten() {
    var agents = clusterOfTwo();
    var keys = new FakeKeys();
    var keyring = keyring("fleet-keyring");
    agents.forEach(agent -> keys.start(name(agent), keyring.keys()));
    agents.forEach(agent -> agent.usesKeyrings(keys));
    fixture.awaitStatus(
        SOON, status -> status.condition("KeyringSynced").filter(c -> c.isTrue()).isPresent());
    var objects = versions();
    var cluster = fixture.cluster().getMetadata().getResourceVersion();
    // A change of a node's labels makes the operator reconcile every cluster.
    fixture.api.kubectl("label", "node", fixture.namespace + "-a", "looked-at=again");

    await()
        .during(Duration.ofSeconds(3))
        .atMost(SOON)
        .untilAsserted(() -> assertThat(versions()).isEqualTo(objects));

    assertThat(fixture.cluster().getMetadata().getResourceVersion()).isEqualTo(cluster);
  }

  @Test
  void aFailedMemberIsCountedAndNamedAndReportedByOneEvent() {
    var agents = clusterOfTwo();
    var a = agents.get(0);
    var b = agents.get(1);

    all(agents, alive(name(a)), failed(name(b)));

    var status = fixture.awaitStatus(SOON, now -> ClusterFixture.has(now, 1, 1));
    assertThat(status.members()).extracting(ObservedMember::name).containsExactly(name(b), name(a));
    assertThat(status.condition("Degraded").orElseThrow().isTrue()).isTrue();
    await().atMost(SOON).until(() -> fixture.eventNotes("MemberFailed").size() == 1);
    assertThat(fixture.eventNotes("MemberFailed").getFirst()).contains(name(b));

    all(agents, alive(name(a)), alive(name(b)));

    fixture.awaitStatus(SOON, now -> ClusterFixture.has(now, 2, 0));
    await().atMost(SOON).until(() -> fixture.eventNotes("MemberRecovered").size() == 1);
    assertThat(fixture.eventNotes("MemberFailed")).hasSize(1);
  }

  @Test
  void oneAgentsReportAloneDoesNotMakeAMemberFailed() {
    var agents = clusterOfTwo();
    var a = agents.get(0);
    var b = agents.get(1);

    a.sees(alive(name(a)), failed(name(b)));

    var status =
        fixture.awaitStatus(
            SOON, now -> now.condition("Converged").filter(c -> !c.isTrue()).isPresent());
    assertThat(ClusterFixture.has(status, 2, 0)).isTrue();
    assertThat(status.condition("Converged").orElseThrow().message()).contains(name(b));
  }

  @Test
  void anAgentThatHangsDoesNotDelayReportsFromTheOthers() {
    var agents = clusterOfTwo();
    var a = agents.get(0);
    var b = agents.get(1);
    b.hangs();

    fixture.awaitStatus(
        SOON,
        now ->
            now.condition("Degraded")
                .filter(c -> c.isTrue() && c.message().contains(name(b)))
                .filter(c -> c.message().contains("did not answer"))
                .isPresent());

    a.sees(alive(name(a)), alive(name(b)), alive("vm"));

    fixture.awaitStatus(SOON, now -> ClusterFixture.has(now, 3, 0));
  }

  @Test
  void aMemberThatJoinedFromOutsideIsShownWithItsTags() {
    var agents = clusterOfTwo();
    var vm = member("vm-1", "alive", Map.of("role", "database"));

    all(agents, alive(name(agents.get(0))), alive(name(agents.get(1))), vm);

    var status = fixture.awaitStatus(SOON, now -> ClusterFixture.has(now, 3, 0));
    assertThat(status.members())
        .filteredOn("external", true)
        .singleElement()
        .satisfies(SerfClusterIT::isVm);
    assertThat(slices()).flatExtracting(SerfMemberSlice::getMembers).hasSize(3);
    assertThat(
            fixture.api.kubectl(
                "get", "serfcluster", "fleet", "-n", fixture.namespace, "-o", "yaml"))
        .contains("vm-1", "role: database");
  }

  @Test
  @OwnOperator
  void aRestartedOperatorRepeatsNoEventAndKeepsTheTimesOfMembers() {
    var agents = clusterOfTwo();
    var a = agents.get(0);
    var b = agents.get(1);
    all(agents, alive(name(a)), failed(name(b)));
    fixture.awaitStatus(SOON, now -> ClusterFixture.has(now, 1, 1));
    await().atMost(SOON).until(() -> fixture.eventNotes("MemberFailed").size() == 1);
    var before = fixture.status();

    operatorFixture.stopOperator();
    all(agents, alive(name(a)), failed(name(b)), alive("vm"));
    operatorFixture.startOperator();

    var after = fixture.awaitStatus(SOON, now -> ClusterFixture.has(now, 2, 1));
    assertThat(after.members()).containsAll(before.members());
    assertThat(fixture.eventNotes("MemberFailed")).hasSize(1);
    assertThat(after.condition("Ready").orElseThrow().lastTransitionTime())
        .isEqualTo(before.condition("Ready").orElseThrow().lastTransitionTime());
  }

  @Test
  void agentsInTwoClustersAreInstructedToJoin() {
    var one = fixture.fakeNodes.node("a");
    var other = fixture.fakeNodes.node("b");
    fixture.cluster("");
    var a = fixture.fakeNodes.agent(one);
    var b = fixture.fakeNodes.agent(other);

    await().atMost(SOON).until(() -> !b.requests(RpcRequest.Join.class).isEmpty());
    assertThat(b.requests(RpcRequest.Join.class).getFirst().existing())
        .containsExactly("127.0.0.1:9747");
    assertThat(a.requests(RpcRequest.Join.class)).isEmpty();
  }

  @Test
  void agentsRefuseClientsWithoutACertificateOfTheCluster() {
    fixture.fakeNodes.node("a");
    fixture.cluster("");
    var agent = fixture.fakeNodes.agent(fixture.namespace + "-a");
    fixture.awaitStatus(SOON, status -> ClusterFixture.has(status, 1, 0));

    assertThatThrownBy(() -> RpcClient.connect(RpcOptions.of(agent.address())))
        .isInstanceOf(RpcException.class);
  }

  @Test
  void tagsChangeWhileAgentsRun() {
    var node = fixture.fakeNodes.node("a");
    fixture.cluster("tags: {role: web}\n  nodeLabelsAsTags: [zone]");
    var agent = fixture.fakeNodes.agent(node);
    agent.sees(member(node, "alive", Map.of("role", "node", "old", "x")));

    await()
        .atMost(SOON)
        .until(
            () ->
                agent
                    .requests()
                    .contains(
                        new RpcRequest.Tags(Map.of("role", "web", "zone", "z1"), List.of("old"))));
  }

  @Test
  void aLostKeyringIsNotReplacedByAnotherKey() {
    clusterOfTwo();
    var fingerprint = fixture.status().keys();
    fixture.client.secrets().inNamespace(fixture.namespace).withName("fleet-keyring").delete();

    var status =
        fixture.awaitStatus(
            SOON,
            now ->
                now.condition("Ready").filter(c -> c.reason().equals("KeyringLost")).isPresent());

    assertThat(status.condition("Ready").orElseThrow().message())
        .contains("fleet-keyring", "restore it from a backup");
    assertThat(status.keys()).isEqualTo(fingerprint);
    assertThat(secret("fleet-keyring")).isNull();
  }

  @Test
  void aLostKeyringIsRestoredFromTheAgentsKeys() {
    var agents = clusterOfTwo();
    var key = keyring("fleet-keyring").primary();
    agents.forEach(agent -> agent.reportsKeys("AAAAAAAAAAAAAAAAAAAAAA==", key));

    fixture.client.secrets().inNamespace(fixture.namespace).withName("fleet-keyring").delete();

    await().atMost(SOON).until(() -> secret("fleet-keyring") != null);
    assertThat(keyring("fleet-keyring"))
        .isEqualTo(new GossipKeyring(List.of(key, "AAAAAAAAAAAAAAAAAAAAAA==")));
  }

  /**
   * If a user deletes a SerfCluster and creates it again at once, objects of the deleted one still
   * exist.
   */
  @Test
  void theKeysOfADeletedClusterOfTheSameNameAreNotUsed() {
    fixture.fakeNodes.node("a");
    fixture.api.apply(
        """
        apiVersion: v1
        kind: Secret
        metadata:
          name: fleet-keyring
          namespace: %s
          ownerReferences:
            - {apiVersion: kserf.io/v1alpha1, kind: SerfCluster, name: fleet, uid: gone, controller: true}
        stringData: {keyring.json: '["AAAAAAAAAAAAAAAAAAAAAA=="]'}
        """
            .formatted(fixture.namespace));
    fixture.cluster("");
    var status =
        fixture.awaitStatus(
            SOON,
            now -> now.condition("Ready").filter(c -> c.reason().equals("NameTaken")).isPresent());
    assertThat(status.keys()).isNull();

    fixture.client.secrets().inNamespace(fixture.namespace).withName("fleet-keyring").delete();

    await().atMost(SOON).until(() -> secret("fleet-keyring") != null);
    assertThat(keyring("fleet-keyring").keys()).doesNotContain("AAAAAAAAAAAAAAAAAAAAAA==");
  }

  @Test
  void theUsersKeysAreUsedOnceTheyAreThere() {
    fixture.fakeNodes.node("a");
    fixture.cluster("encryption: {mode: Secret, secretRef: {name: keys}}");
    fixture.awaitStatus(
        SOON,
        now ->
            now.condition("Ready").filter(c -> c.reason().equals("KeyringNotFound")).isPresent());
    assertThat(secret("fleet-keyring")).isNull();

    fixture.api.kubectl(
        "create",
        "secret",
        "generic",
        "keys",
        "-n",
        fixture.namespace,
        "--from-literal=keyring.json=[\"AAAAAAAAAAAAAAAAAAAAAA==\"]");

    await().atMost(SOON).until(() -> secret("fleet-keyring") != null);
  }

  @Test
  void theYoungerOfTwoClustersOnTheSamePortsAndNodesReportsTheConflict() {
    fixture.fakeNodes.node("a");
    fixture.cluster("");
    fixture.awaitStatus(SOON, now -> !now.conditions().isEmpty());
    fixture.api.apply(
        """
        apiVersion: kserf.io/v1alpha1
        kind: SerfCluster
        metadata: {name: young, namespace: %s}
        spec: {nodeSelector: %s}
        """
            .formatted(fixture.namespace, fixture.fakeNodes.selector()));

    await()
        .atMost(SOON)
        .untilAsserted(
            () ->
                assertThat(
                        fixture.api.kubectl(
                            "get",
                            "serfcluster",
                            "young",
                            "-n",
                            fixture.namespace,
                            "-o",
                            "jsonpath={.status.conditions[?(@.type=='Ready')].message}"))
                    .contains(fixture.namespace + "/fleet already uses port"));
  }

  @Test
  void aSuspendedClusterIsReportedAndLeftAlone() {
    fixture.fakeNodes.node("a");
    fixture.cluster("suspend: true");

    var status =
        fixture.awaitStatus(
            SOON,
            now ->
                now.condition("Reconciling").filter(c -> c.reason().equals("Suspended")).isPresent()
                    // The operator may see the node later than the cluster.
                    && now.agents().desired() == 1);

    assertThat(status.keys()).isNull();
    assertThat(owned()).isEmpty();

    fixture.cluster("suspend: false");

    await().atMost(SOON).until(() -> owned().size() == 9);
    fixture.awaitStatus(SOON, now -> now.keys() != null);
  }

  /** Creates two nodes with agents that see each other alive, and waits until status shows it. */
  private List<FakeAgent> clusterOfTwo() {
    var one = fixture.fakeNodes.node("a");
    var other = fixture.fakeNodes.node("b");
    fixture.cluster("");
    var agents = List.of(fixture.fakeNodes.agent(one), fixture.fakeNodes.agent(other));
    all(agents, alive(one), alive(other));
    fixture.awaitStatus(
        SOON,
        status ->
            ClusterFixture.has(status, 2, 0)
                && status
                    .condition("Converged")
                    .filter(c -> c.isTrue() && c.message().startsWith("the 2 "))
                    .isPresent()
                && status.agents().ready() == 2);
    return agents;
  }

  private static void all(List<FakeAgent> agents, RpcMember... members) {
    agents.forEach(agent -> agent.sees(members));
  }

  private static String name(FakeAgent agent) {
    return agent.agent().name();
  }

  private static void isVm(ObservedMember member) {
    assertThat(member.name()).isEqualTo("vm-1");
    assertThat(member.address()).isEqualTo("10.0.0.1:7946");
    assertThat(member.status()).isEqualTo(ObservedMemberStatus.ALIVE);
    assertThat(member.tags()).isEqualTo(Map.of("role", "database"));
  }

  private GossipKeyring keyring(String secret) {
    return KeyringSecret.keyring(secret(secret)).orElseThrow();
  }

  private Secret secret(String name) {
    return fixture.client.secrets().inNamespace(fixture.namespace).withName(name).get();
  }

  private List<SerfMemberSlice> slices() {
    return fixture
        .client
        .resources(SerfMemberSlice.class)
        .inNamespace(fixture.namespace)
        .list()
        .getItems();
  }

  private List<HasMetadata> owned() {
    var label = "app.kubernetes.io/managed-by";
    var ours = "kserf-operator";
    var in = fixture.namespace;
    return List.of(
            fixture.client.apps().daemonSets().inNamespace(in).withLabel(label, ours).list(),
            fixture.client.configMaps().inNamespace(in).withLabel(label, ours).list(),
            fixture.client.secrets().inNamespace(in).withLabel(label, ours).list(),
            fixture.client.services().inNamespace(in).withLabel(label, ours).list(),
            fixture.client.serviceAccounts().inNamespace(in).withLabel(label, ours).list())
        .stream()
        .flatMap(list -> list.getItems().stream())
        .<HasMetadata>map(object -> object)
        .toList();
  }

  private List<String> versions() {
    return owned().stream()
        .map(o -> o.getMetadata().getName() + " " + o.getMetadata().getResourceVersion())
        .toList();
  }
}
