package io.kserf.operator.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kserf.api.v1alpha1.common.ClusterRef;
import io.kserf.api.v1alpha1.common.MemberSelector;
import io.kserf.api.v1alpha1.members.ObservedMember;
import io.kserf.api.v1alpha1.members.ObservedMemberBuilder;
import io.kserf.api.v1alpha1.members.ObservedMemberStatus;
import io.kserf.api.v1alpha1.service.EndpointPort;
import io.kserf.api.v1alpha1.service.EndpointPort.Protocol;
import io.kserf.api.v1alpha1.service.SerfServiceSpec;
import io.kserf.operator.service.EndpointSelection.MemberEndpoint;
import io.kserf.operator.service.EndpointSlices.EndpointSliceKey;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class EndpointSelectionTest {
  private static final MemberSelector WEB = new MemberSelector(Map.of("role", "web"), List.of());

  @Test
  void membersThatAreAliveAndMatchAreEndpoints() {
    var selection =
        select(
            WEB,
            alive("web1", "10.0.0.1:7946", Map.of("role", "web")),
            alive("db1", "10.0.0.2:7946", Map.of("role", "db")),
            member("web2", "10.0.0.3:7946", ObservedMemberStatus.FAILED, Map.of("role", "web")),
            member("web3", "10.0.0.4:7946", ObservedMemberStatus.LEFT, Map.of("role", "web")));

    assertThat(selection.groups())
        .containsExactly(
            Map.entry(
                new EndpointSliceKey("IPv4", List.of(80)),
                new TreeMap<>(
                    Map.of(
                        "10.0.0.1",
                        new MemberEndpoint(
                            "web1", "10.0.0.1", false, Optional.of("web1"), Optional.empty())))));
    assertThat(selection.ready()).isEqualTo(1);
  }

  @Test
  void unreachableMembersAreEndpointsOnlyIfNoOtherMemberIsReady() {
    var tags = Map.of("role", "web");
    var unreachable =
        ObservedMemberBuilder.builder(alive("web1", "10.0.0.1:7946", tags))
            .unreachable(true)
            .build();
    var other = alive("web2", "10.0.0.2:7946", tags);

    assertThat(endpoints(select(WEB, unreachable, other)))
        .extracting(MemberEndpoint::member)
        .containsExactly("web2");
    assertThat(endpoints(select(WEB, Set.of("web2"), unreachable, other)))
        .filteredOn(endpoint -> !endpoint.leaving())
        .extracting(MemberEndpoint::member)
        .containsExactly("web1");
  }

  @Test
  void aLeavingMemberStaysAnEndpointThatIsNotReady() {
    var selection =
        select(
            WEB,
            member("web1", "10.0.0.1:7946", ObservedMemberStatus.LEAVING, Map.of("role", "web")));

    assertThat(endpoints(selection).getFirst().leaving()).isTrue();
    assertThat(selection.ready()).isZero();
    assertThat(selection.leaving()).isEqualTo(1);
  }

  @Test
  void aMemberOnADrainedNodeStaysAnEndpointThatIsNotReady() {
    var selection =
        select(
            MemberSelector.ALL,
            Set.of("a"),
            alive("a", "10.0.0.1:1", Map.of()),
            alive("b", "10.0.0.2:1", Map.of()));

    assertThat(endpoints(selection))
        .extracting(MemberEndpoint::leaving)
        .containsExactly(true, false);
    assertThat(selection.ready()).isEqualTo(1);
    assertThat(selection.leaving()).isEqualTo(1);
  }

  @Test
  void anExpressionMatchesTheWholeValue() {
    var target = new MemberSelector(Map.of("role", "we|web"), List.of());

    var selection =
        select(
            target,
            alive("a", "10.0.0.1:1", Map.of("role", "web")),
            alive("b", "10.0.0.2:1", Map.of("role", "webs")));

    assertThat(endpoints(selection)).extracting(MemberEndpoint::member).containsExactly("a");
  }

  @Test
  void anInvalidExpressionIsReportedWithItsTag() {
    assertThatThrownBy(() -> select(new MemberSelector(Map.of("role", "we("), List.of())))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("tag role");
  }

  @Test
  void membersWithOtherPortsOrAddressFamiliesAreInSeparateGroups() {
    var selection =
        select(
            MemberSelector.ALL,
            alive("a", "10.0.0.1:1", Map.of()),
            alive("b", "10.0.0.2:1", Map.of("port", "8080")),
            alive("c", "[fd00:0:0:0:0:0:0:1]:1", Map.of()));

    assertThat(selection.groups().keySet())
        .extracting(EndpointSliceKey::label)
        .containsExactly("ipv4-80", "ipv4-8080", "ipv6-80");
    assertThat(endpoints(selection)).extracting(MemberEndpoint::address).contains("fd00::1");
  }

  /** An EndpointSlice rejects all other forms. */
  @ParameterizedTest
  @CsvSource({
    "010.0.0.01:1, 10.0.0.1",
    "[::ffff:10.0.0.1]:1, 10.0.0.1",
    "[FD00:0:0:0:0:0:0:000A]:1, fd00::a"
  })
  void addressesAreWrittenInCanonicalForm(String address, String canonical) {
    var selection = select(MemberSelector.ALL, alive("a", address, Map.of()));

    assertThat(endpoints(selection)).extracting(MemberEndpoint::address).containsExactly(canonical);
  }

  @ParameterizedTest
  @ValueSource(strings = {"0", "65536", "-1", "http", ""})
  void aMemberWhoseTagIsNoPortIsLeftOut(String port) {
    var selection = select(MemberSelector.ALL, alive("a", "10.0.0.1:1", Map.of("port", port)));

    assertThat(selection.groups()).isEmpty();
    assertThat(selection.unusable()).containsKey("a");
    assertThat(selection.unusable().get("a")).contains("its tag port is not a port number");
  }

  @ParameterizedTest
  @ValueSource(strings = {"127.0.0.1:1", "169.254.0.1:1", "[::1]:1", "0.0.0.0:1", "?:1"})
  void aMemberAtAnAddressThatKubernetesRejectsIsLeftOut(String address) {
    var selection = select(MemberSelector.ALL, alive("a", address, Map.of()));

    assertThat(selection.groups()).isEmpty();
    assertThat(selection.unusable()).containsOnlyKeys("a");
  }

  @Test
  void ofTwoMembersAtOneAddressTheOneThatStaysIsTheEndpoint() {
    var selection =
        select(
            MemberSelector.ALL,
            member("a", "10.0.0.1:1", ObservedMemberStatus.LEAVING, Map.of()),
            alive("b", "10.0.0.1:2", Map.of()));

    assertThat(endpoints(selection)).extracting(MemberEndpoint::member).containsExactly("b");
  }

  @Test
  void zonesAreKnownWhenEveryEndpointHasOne() {
    var zoned =
        ObservedMemberBuilder.builder(alive("a", "10.0.0.1:1", Map.of())).zone("z1").build();

    assertThat(select(MemberSelector.ALL, zoned).knowsAllZones()).isTrue();
    assertThat(
            select(MemberSelector.ALL, zoned, alive("b", "10.0.0.2:1", Map.of())).knowsAllZones())
        .isFalse();
  }

  private static List<MemberEndpoint> endpoints(EndpointSelection selection) {
    return selection.groups().values().stream()
        .flatMap(endpoints -> endpoints.values().stream())
        .toList();
  }

  private static EndpointSelection select(MemberSelector selector, ObservedMember... members) {
    return select(selector, Set.of(), members);
  }

  private static EndpointSelection select(
      MemberSelector selector, Set<String> drained, ObservedMember... members) {
    var port = new EndpointPort("http", 80, "port", Protocol.TCP);
    return EndpointSelection.of(
        new SerfServiceSpec(ClusterRef.named("fleet"), selector, null, List.of(port)),
        List.of(members),
        drained);
  }

  private static ObservedMember alive(String name, String address, Map<String, String> tags) {
    return member(name, address, ObservedMemberStatus.ALIVE, tags);
  }

  private static ObservedMember member(
      String name, String address, ObservedMemberStatus status, Map<String, String> tags) {
    return ObservedMemberBuilder.builder()
        .name(name)
        .address(address)
        .status(status)
        .tags(tags)
        .build();
  }
}
