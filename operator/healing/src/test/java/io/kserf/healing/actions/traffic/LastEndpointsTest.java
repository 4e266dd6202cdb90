package io.kserf.healing.actions.traffic;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Each pod has the name of its node as its UID. The nodes a1 and a2 are lost. */
class LastEndpointsTest {
  private static final KubernetesSerialization YAML = new KubernetesSerialization();

  private boolean isBack;

  private static String on(String node, String... fields) {
    return "{nodeName: %1$s, zone: %2$s, targetRef: {uid: %1$s}, %3$s}"
        .formatted(node, node.charAt(0), String.join(", ", fields));
  }

  private static String forZone(String zone) {
    return "hints: {forZones: [{name: %s}]}".formatted(zone);
  }

  private static EndpointSlice slice(String port, String... endpoints) {
    return YAML.unmarshal(
        """
        metadata: {name: web-1, labels: {kubernetes.io/service-name: web}}
        addressType: IPv4
        ports: [{name: %s}]
        endpoints: %s
        """
            .formatted(port, List.of(endpoints)),
        EndpointSlice.class);
  }

  private Set<String> last(String spec, EndpointSlice... slices) {
    var service = YAML.unmarshal("metadata: {name: web}\nspec: " + spec, Service.class);
    return LastEndpoints.of(List.of(service), List.of(slices), Set.of("a1", "a2"), isBack);
  }

  @Test
  void aPodIsSpareOnlyBesideAReadyPodOnANodeThatIsNotLost() {
    assertThat(last("{}", slice("http", on("a1"), on("b1")))).isEmpty();
    assertThat(last("{}", slice("http", on("a1")), slice("http", on("b1")))).isEmpty();

    assertThat(last("{}", slice("http", on("a1")))).containsExactly("a1");
    assertThat(last("{}", slice("http", on("a1"), on("b1", "conditions: {ready: false}"))))
        .containsExactly("a1");
    assertThat(last("{}", slice("http", on("a1"), on("a2")))).containsExactlyInAnyOrder("a1", "a2");
  }

  @Test
  void aPodThatAloneHasAPortIsLast() {
    assertThat(last("{}", slice("admin", on("a1")), slice("http", on("b1")))).containsExactly("a1");
  }

  @Test
  void theClientsOnALostNodeKeepItsPodIfTheyCanUseNoOther() {
    var pods = slice("http", on("a1"), on("b1"));

    assertThat(last("{internalTrafficPolicy: Local}", pods)).containsExactly("a1");
    assertThat(last("{internalTrafficPolicy: Local, clusterIP: None}", pods)).isEmpty();
  }

  @Test
  void anIngressPodIsLastOnlyWhileRequestsFromOutsideReachItsNode() {
    var pods = slice("http", on("a1"), on("b1"));
    assertThat(last("{externalTrafficPolicy: Local}", pods)).isEmpty();

    isBack = true;
    assertThat(last("{externalTrafficPolicy: Local}", pods)).containsExactly("a1");
    assertThat(last("{}", pods)).isEmpty();
  }

  @Test
  void theOnlyPodWithAHintForAZoneOrANodeIsSpare() {
    assertThat(last("{}", slice("http", on("a1", forZone("a")), on("b1", forZone("b"))))).isEmpty();
    assertThat(
            last(
                "{}",
                slice(
                    "http",
                    on("a1", "hints: {forNodes: [{name: a1}]}"),
                    on("b1", "hints: {forNodes: [{name: b1}]}"))))
        .isEmpty();
  }

  @Test
  void aServiceThatIgnoresReadinessKeepsNoPodFromBeingMarked() {
    assertThat(last("{publishNotReadyAddresses: true}", slice("http", on("a1")))).isEmpty();
  }
}
