package io.kserf.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.serf.FailureCause;
import io.kserf.serf.MemberStatus;
import io.kserf.serf.SerfMember;
import io.kserf.swim.Address;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ServiceSelectorTest {
  private static final ServiceSelector WEB = ServiceSelector.named("web");

  private static SerfMember member(int number, MemberStatus status, Map<String, String> tags) {
    return new SerfMember(
        "m" + number,
        Address.ipv4(10, 0, 0, number, 7946),
        tags,
        status,
        FailureCause.UNKNOWN,
        new SerfMember.Versions(1, 5, 2, 2, 5, 4));
  }

  private static SerfMember web(int number, MemberStatus status) {
    return member(number, status, Map.of("service", "web", "port", "8080"));
  }

  private static Stream<String> select(ServiceSelector service, SerfMember... members) {
    return service.select(List.of(members)).stream()
        .map(endpoint -> endpoint.host() + ":" + endpoint.port());
  }

  @Test
  void aServiceIsOfferedByAliveMembersWithAllItsTags() {
    var zoneA = new ServiceSelector(Map.of("service", "web", "zone", "a"), "port");
    var tagged =
        member(2, MemberStatus.ALIVE, Map.of("service", "web", "zone", "a", "port", "8081"));

    assertThat(select(WEB, web(1, MemberStatus.ALIVE), tagged))
        .containsExactly("10.0.0.1:8080", "10.0.0.2:8081");
    assertThat(select(zoneA, web(1, MemberStatus.ALIVE), tagged)).containsExactly("10.0.0.2:8081");
  }

  @Test
  void aMemberThatLeavesOrHasFailedIsNoEndpoint() {
    assertThat(
            select(
                WEB,
                web(1, MemberStatus.ALIVE),
                web(2, MemberStatus.LEAVING),
                web(3, MemberStatus.LEFT),
                web(4, MemberStatus.FAILED)))
        .containsExactly("10.0.0.1:8080");
  }

  @Test
  void ifAllHaveFailedTheyRemainEndpoints() {
    assertThat(select(WEB, web(1, MemberStatus.LEFT), web(2, MemberStatus.FAILED)))
        .containsExactly("10.0.0.2:8080");
  }

  @Test
  void anUnreachableMemberIsAnEndpointOnlyIfNoReachableOneIsLeft() {
    var m = web(2, MemberStatus.ALIVE);
    var unreachable =
        new SerfMember(
            m.name(), m.address(), m.tags(), m.status(), m.failureCause(), m.versions(), true);

    assertThat(select(WEB, web(1, MemberStatus.ALIVE), unreachable))
        .containsExactly("10.0.0.1:8080");
    assertThat(select(WEB, web(1, MemberStatus.FAILED), unreachable))
        .containsExactly("10.0.0.2:8080");
  }

  @Test
  void aFixedPortIsTheSameForAll() {
    var consul = new ServiceSelector(Map.of("role", "consul"), "8500");

    assertThat(
            select(consul, member(1, MemberStatus.ALIVE, Map.of("role", "consul", "port", "8300"))))
        .containsExactly("10.0.0.1:8500");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "0", "65536", "http"})
  void aMemberWithoutAValidPortIsNoEndpoint(String port) {
    var member = member(1, MemberStatus.ALIVE, Map.of("service", "web", "port", port));

    assertThat(select(WEB, member)).isEmpty();
  }
}
