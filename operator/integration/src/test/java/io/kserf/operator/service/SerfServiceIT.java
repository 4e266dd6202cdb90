package io.kserf.operator.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.api.model.discovery.v1.Endpoint;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.kserf.api.v1alpha1.service.SerfServiceStatus;
import io.kserf.operator.fixtures.ClusterFixture;
import io.kserf.operator.fixtures.DenyPolicy;
import io.kserf.operator.fixtures.OperatorFixture;
import io.kserf.rpc.protocol.RpcMember;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The reconciler of SerfServices at a real API server, with a fake agent. */
@Tag("full")
class SerfServiceIT {
  @RegisterExtension final OperatorFixture operatorFixture = new OperatorFixture();

  private static final String WEB =
      "memberSelector: {tags: {role: web}}, ports: [{name: http, port: 80, portFromTag: port}]";

  private ClusterFixture fixture;

  @BeforeEach
  void enter() {
    fixture = operatorFixture.clusterFixture();
  }

  @Test
  void theEndpointsOfAServiceFollowTheMembers() {
    var agent = fixture.clusterOfOne();
    agent.sees(web("web1", 1, "alive"), web("web2", 2, "alive"));

    fixture.create("SerfService", "web", WEB);

    awaitEndpoints("web", now -> addresses(now).equals(List.of("10.1.0.1", "10.1.0.2")));
    var status = fixture.awaitService("web", now -> isReady(now));
    assertThat(status.serviceName()).isEqualTo("web");
    assertThat(status.endpoints().ready()).isEqualTo(2);
    assertThat(service("web").getSpec().getPorts().getFirst().getPort()).isEqualTo(80);

    agent.sees(web("web1", 1, "failed"), web("web2", 2, "leaving"), web("web3", 3, "alive"));

    awaitEndpoints("web", now -> addresses(now).equals(List.of("10.1.0.2", "10.1.0.3")));
    var leaving = endpoints("web").getFirst();
    assertThat(leaving.getConditions().getReady()).isFalse();
    assertThat(leaving.getConditions().getServing()).isTrue();
    assertThat(leaving.getConditions().getTerminating()).isTrue();
  }

  @Test
  void aMemberWithItsOwnPortIsInASeparateSlice() {
    var agent = fixture.clusterOfOne();
    agent.sees(
        web("web1", 1, "alive"), member("web2", 2, "alive", Map.of("role", "web", "port", "8080")));

    fixture.create("SerfService", "web", WEB);

    awaitEndpoints("web", now -> now.size() == 2);
    assertThat(slices("web"))
        .extracting(slice -> slice.getPorts().getFirst().getPort())
        .containsExactlyInAnyOrder(80, 8080);
  }

  @Test
  void moreThanAHundredEndpointsFillSeveralSlicesAndAChangeWritesOne() {
    var agent = fixture.clusterOfOne();
    var members = new ArrayList<RpcMember>();
    for (int i = 1; i <= 150; i++) {
      members.add(web("m%03d".formatted(i), i, "alive"));
    }
    agent.sees(members.toArray(RpcMember[]::new));
    fixture.create("SerfService", "web", WEB);
    awaitEndpoints("web", now -> now.size() == 150);
    assertThat(slices("web")).hasSize(2);
    var before = versions("web");

    members.set(149, web("m150", 150, "failed"));
    agent.sees(members.toArray(RpcMember[]::new));

    awaitEndpoints("web", now -> now.size() == 149);
    var after = versions("web");
    assertThat(after.entrySet().stream().filter(slice -> !before.entrySet().contains(slice)))
        .hasSize(1);
  }

  @Test
  void membersWithIpv4AndIpv6AddressesGetADualStackService() {
    var agent = fixture.clusterOfOne();
    var six = InetAddress.ofLiteral("fd00:1::2").getAddress();
    agent.sees(
        web("web1", 1, "alive"),
        new RpcMember(
            "web2", six, 7946, Map.of("role", "web"), "alive", "", 1, 5, 2, 2, 5, 4, false));

    fixture.create("SerfService", "web", WEB);

    awaitEndpoints("web", now -> addresses(now).equals(List.of("10.1.0.1", "fd00:1::2")));
    assertThat(slices("web"))
        .extracting(EndpointSlice::getAddressType)
        .containsExactlyInAnyOrder("IPv4", "IPv6");
    assertThat(service("web").getSpec().getIpFamilies()).containsExactlyInAnyOrder("IPv4", "IPv6");
  }

  @Test
  void endpointsHaveTheirZoneAndZoneHintsIfAllHaveAZone() {
    var agent = fixture.clusterOfOne();
    agent.sees(zoned("web1", 1, "a"), zoned("web2", 2, "b"));

    fixture.create("SerfService", "web", WEB);

    awaitEndpoints("web", now -> now.size() == 2);
    assertThat(endpoints("web")).extracting(Endpoint::getZone).containsExactly("a", "b");
    assertThat(endpoints("web"))
        .extracting(endpoint -> endpoint.getHints().getForZones().getFirst().getName())
        .containsExactly("a", "b");

    agent.sees(zoned("web1", 1, "a"), zoned("web2", 2, "b"), web("web3", 3, "alive"));

    awaitEndpoints("web", now -> now.size() == 3);
    assertThat(endpoints("web")).allMatch(endpoint -> endpoint.getHints() == null);
  }

  @Test
  void aZoneThatKubernetesRejectsDoesNotBlockEndpoints() {
    var agent = fixture.clusterOfOne();
    agent.sees(zoned("web1", 1, "a"), zoned("web2", 2, "rack 2"));

    fixture.create("SerfService", "web", WEB);

    awaitEndpoints("web", now -> now.size() == 2);
    assertThat(endpoints("web")).allMatch(endpoint -> endpoint.getHints() == null);
  }

  @Test
  void aServiceThatAUserMadeIsNotChanged() {
    var agent = fixture.clusterOfOne();
    agent.sees(web("web1", 1, "alive"));
    fixture.api.apply(
        """
        apiVersion: v1
        kind: Service
        metadata: {name: theirs, namespace: %s}
        spec: {ports: [{name: http, port: 8888}]}
        """
            .formatted(fixture.namespace));

    fixture.create("SerfService", "web", WEB + ", serviceName: theirs");

    awaitEndpoints("theirs", now -> now.size() == 1);
    assertThat(service("theirs").getSpec().getPorts().getFirst().getPort()).isEqualTo(8888);
    assertThat(service("theirs").getMetadata().getOwnerReferences()).isEmpty();
  }

  @Test
  void aServiceWithASelectorIsReportedUntilTheSelectorIsRemoved() {
    var agent = fixture.clusterOfOne();
    agent.sees(web("web1", 1, "alive"));
    fixture.api.apply(
        """
        apiVersion: v1
        kind: Service
        metadata: {name: taken, namespace: %s}
        spec: {selector: {app: web}, ports: [{name: http, port: 80}]}
        """
            .formatted(fixture.namespace));
    fixture.create("SerfService", "web", WEB + ", serviceName: taken");
    var status = fixture.awaitService("web", now -> reason(now).equals("ServiceHasSelector"));
    assertThat(status.condition("Ready").orElseThrow().message()).contains("remove the selector");
    assertThat(slices("taken")).isEmpty();

    fixture.api.kubectl(
        "patch",
        "service",
        "taken",
        "-n",
        fixture.namespace,
        "--type=json",
        "-p",
        "[{\"op\": \"remove\", \"path\": \"/spec/selector\"}]");

    awaitEndpoints("taken", now -> now.size() == 1);
    fixture.awaitService("web", SerfServiceIT::isReady);
  }

  @Test
  void aServiceWhosePortsDifferIsReported() {
    var agent = fixture.clusterOfOne();
    agent.sees(web("web1", 1, "alive"));
    fixture.api.apply(
        """
        apiVersion: v1
        kind: Service
        metadata: {name: nameless, namespace: %s}
        spec: {ports: [{port: 80}]}
        """
            .formatted(fixture.namespace));

    fixture.create("SerfService", "web", WEB + ", serviceName: nameless");

    var status = fixture.awaitService("web", now -> reason(now).equals("PortsDiffer"));
    assertThat(status.condition("Ready").orElseThrow().message())
        .contains("has a port without a name (TCP), but spec.ports has port http (TCP)");
  }

  @Test
  void aServiceThatTheApiServerRejectsIsReportedUntilItIsAccepted() {
    var agent = fixture.clusterOfOne();
    agent.sees(web("web1", 1, "alive"));
    var example =
        new ServiceBuilder()
            .withNewMetadata()
            .withName("any")
            .endMetadata()
            .withNewSpec()
            .addNewPort()
            .withPort(80)
            .endPort()
            .endSpec()
            .build();
    try (var _ = new DenyPolicy(fixture, example)) {
      fixture.create("SerfService", "web", WEB);

      var status = fixture.awaitService("web", now -> reason(now).equals("ObjectRejected"));
      assertThat(status.condition("Ready").orElseThrow().message())
          .contains("no services here", "correct the spec of this SerfService");
    }

    awaitEndpoints("web", now -> now.size() == 1);
    fixture.awaitService("web", SerfServiceIT::isReady);
  }

  @Test
  void changesByOtherClientsAreReverted() {
    var agent = fixture.clusterOfOne();
    agent.sees(web("web1", 1, "alive"));
    fixture.create("SerfService", "web", WEB);
    awaitEndpoints("web", now -> now.size() == 1);

    fixture.client.resource(slices("web").getFirst()).delete();

    awaitEndpoints("web", now -> now.size() == 1);
  }

  @Test
  void aMemberThatCannotBeAnEndpointIsReportedAndLeftOut() {
    var agent = fixture.clusterOfOne();
    agent.sees(
        web("web1", 1, "alive"), member("web2", 2, "alive", Map.of("role", "web", "port", "none")));

    fixture.create("SerfService", "web", WEB);

    var status =
        fixture.awaitService("web", now -> isReady(now) && now.endpoints().unusable() == 1);
    assertThat(status.condition("Ready").orElseThrow().message())
        .contains("web2: its tag port is not a port number: none");
  }

  @Test
  void aMalformedSelectorIsReported() {
    fixture.clusterOfOne();

    fixture.create(
        "SerfService",
        "web",
        "memberSelector: {tags: {role: 'we('}}, ports: [{name: http, port: 80}]");

    fixture.awaitService("web", now -> reason(now).equals("SelectorMalformed"));
  }

  private static RpcMember member(String name, int host, String status, Map<String, String> tags) {
    var ip = new byte[] {10, 1, (byte) (host / 256), (byte) host};
    return new RpcMember(name, ip, 7946, tags, status, "", 1, 5, 2, 2, 5, 4, false);
  }

  private static RpcMember web(String name, int host, String status) {
    return member(name, host, status, Map.of("role", "web"));
  }

  private static RpcMember zoned(String name, int host, String zone) {
    return member(name, host, "alive", Map.of("role", "web", "zone", zone));
  }

  private List<EndpointSlice> slices(String service) {
    return fixture
        .client
        .discovery()
        .v1()
        .endpointSlices()
        .inNamespace(fixture.namespace)
        .withLabel("kubernetes.io/service-name", service)
        .withLabel("endpointslice.kubernetes.io/managed-by", "kserf.io")
        .list()
        .getItems();
  }

  private Map<String, String> versions(String service) {
    var versions = new HashMap<String, String>();
    slices(service)
        .forEach(
            slice ->
                versions.put(
                    slice.getMetadata().getName(), slice.getMetadata().getResourceVersion()));
    return versions;
  }

  private List<Endpoint> endpoints(String service) {
    return slices(service).stream()
        .flatMap(slice -> slice.getEndpoints().stream())
        .sorted(Comparator.comparing(endpoint -> endpoint.getAddresses().getFirst()))
        .toList();
  }

  private static List<String> addresses(List<Endpoint> endpoints) {
    return endpoints.stream().map(endpoint -> endpoint.getAddresses().getFirst()).toList();
  }

  private void awaitEndpoints(String service, Predicate<List<Endpoint>> wanted) {
    await().until(() -> endpoints(service), wanted);
  }

  private Service service(String name) {
    return fixture.client.services().inNamespace(fixture.namespace).withName(name).get();
  }

  private static boolean isReady(SerfServiceStatus status) {
    return status.condition("Ready").filter(ready -> ready.isTrue()).isPresent();
  }

  private static String reason(SerfServiceStatus status) {
    return status.condition("Ready").map(ready -> ready.reason()).orElse("");
  }
}
