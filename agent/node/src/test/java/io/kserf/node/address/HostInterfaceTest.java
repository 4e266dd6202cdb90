package io.kserf.node.address;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HostInterfaceTest {
  private static final String ADDRESSES =
      """
      1: lo: <LOOPBACK,UP,LOWER_UP> mtu 65536 qdisc noqueue state UNKNOWN group default qlen 1000
          link/loopback 00:00:00:00:00:00 brd 00:00:00:00:00:00
          inet 127.0.0.1/8 scope host lo
             valid_lft forever preferred_lft forever
          inet6 ::1/128 scope host
             valid_lft forever preferred_lft forever
      2: eth0@if7: <BROADCAST,MULTICAST,UP,LOWER_UP> mtu 1500 qdisc noqueue state UP qlen 1000
          link/ether 5a:82:f0:15:87:c8 brd ff:ff:ff:ff:ff:ff link-netnsid 0
          inet 10.1.1.5/24 metric 100 brd 10.1.1.255 scope global dynamic eth0
             valid_lft 3600sec preferred_lft 3600sec
          inet 10.1.1.6/24 scope global secondary eth0:1
             valid_lft forever preferred_lft forever
          inet6 fd00::5/64 scope global deprecated
             valid_lft forever preferred_lft 0sec
      3: tun0: <POINTOPOINT,MULTICAST,NOARP> mtu 1500 qdisc noop state DOWN qlen 500
          link/none
          inet 10.9.1.5 peer 10.7.7.7/32 scope global tun0
             valid_lft forever preferred_lft forever
      4: eth0.100@eth0: <BROADCAST,MULTICAST,UP,LOWER_UP> mtu 1500 qdisc noqueue state UP
          link/ether 5a:82:f0:15:87:c8 brd ff:ff:ff:ff:ff:ff
      """;

  private static List<HostInterface> parse(String routes) {
    return HostInterface.parse(ADDRESSES.lines(), routes.lines());
  }

  @Test
  void interfacesAndAddressesAreReadInTheOrderOfTheKernel() {
    assertThat(parse("default via 10.1.1.1 dev eth0 proto dhcp src 10.1.1.5 metric 100"))
        .map(link -> "%s %s %s".formatted(link.name(), link.isUp(), link.addresses()))
        .containsExactly(
            "lo true [127.0.0.1/8, ::1/128]",
            "eth0 true [10.1.1.5/24, 10.1.1.6/24, fd00::5/64]",
            "tun0 false [10.9.1.5/32]",
            "eth0.100 true []");
  }

  @Test
  void theFirstDefaultRouteByAGatewayCounts() {
    String routes =
        """
        unreachable default metric 5
        default via 10.3.1.1 dev eth0.100 metric 100
        default via 10.1.1.1 dev eth0 metric 200
        10.1.1.0/24 dev eth0 proto kernel scope link src 10.1.1.5
        """;
    assertThat(parse(routes))
        .filteredOn(HostInterface::hasDefaultRoute)
        .map(HostInterface::name)
        .containsExactly("eth0.100");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "default dev eth0 scope link",
        "default via inet6 fe80::1 dev eth0",
        "default nhid 1 via 10.1.1.1 dev eth0",
        "default \n\tnexthop via 10.1.1.1 dev eth0 weight 1 \n\tnexthop via 10.3.1.1 dev eth0.100",
        "0.0.0.0/1 via 10.1.1.1 dev eth0"
      })
  void otherDefaultRoutesDoNotCountAsInSerf(String routes) {
    assertThat(parse(routes)).noneMatch(HostInterface::hasDefaultRoute);
  }

  @Test
  void theJdkListsTheLoopbackInterfaceAsTheKernelDoes() {
    assertThat(loopback(HostInterface.listWithJdk())).isEqualTo(loopback(HostInterface.all()));
  }

  private static String loopback(List<HostInterface> interfaces) {
    return interfaces.stream()
        .filter(link -> link.name().equals("lo"))
        .map(HostInterface::toString)
        .findFirst()
        .orElseThrow();
  }
}
