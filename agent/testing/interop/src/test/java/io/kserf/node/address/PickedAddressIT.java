package io.kserf.node.address;

import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.interop.Binary;
import io.kserf.interop.Namespace;
import io.kserf.swim.Address;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Checks that {@link AdvertisedAddress} picks the same address as HashiCorp's serf, for various
 * interfaces and routes. The hosts are network namespaces in which serf runs briefly.
 */
@Tag("full")
class PickedAddressIT {
  private static final Pattern PICKED =
      Pattern.compile("EventMemberJoin: x (\\S+)|(no private IP address found)");

  /** {@code a} adds an address, {@code r} a route, {@code l} an interface that is up. */
  private static final String WORDS =
      """
      a() { ip addr add "$@"; }
      r() { ip route append "$@"; }
      l() { ip link add $1 type bridge; ip link set $1 up; }
      ip link set lo up; l eth0; l eth1; l docker0; a 172.17.0.1/16 dev docker0
      """;

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          no address           |
          default route        | a 10.1.1.5/24 dev eth0; r default via 10.1.1.1
          no default route     | a 10.1.1.5/24 dev eth0; a 10.2.1.5/8 dev eth1
          several routes       | a 10.1.1.5/24 dev eth0; a 10.2.1.5/24 dev eth1; r default via 10.2.1.1 metric 9; r default via 10.1.1.1 metric 8
          several gateways     | a 10.1.1.5/24 dev eth0; r default nexthop via 10.1.1.1 nexthop via 10.1.1.2
          next hop objects     | a 10.1.1.5/24 dev eth0; ip nexthop add id 1 via 10.1.1.1 dev eth0; r default nhid 1
          no gateway           | a 10.1.1.5/24 dev eth0; r default dev eth0
          unreachable default  | a 10.1.1.5/24 dev eth0; r unreachable default metric 1; r default via 10.1.1.1 metric 2
          policy routing       | a 10.1.1.5/24 dev eth0; r default via 10.1.1.1 table 7; ip rule add from all lookup 7
          point to point       | a 10.1.1.5 peer 10.9.9.9/32 dev eth0; a 10.1.1.6 peer 10.9.9.9/30 dev eth0; r default via 10.9.9.9
          one address alone    | a 10.1.1.5/32 dev eth0; r default via 10.1.1.1 dev eth0 onlink
          VLAN                 | ip link add eth0.5 type veth peer name p; ip link set eth0.5 up; a 10.1.1.5/24 dev eth0.5; r default via 10.1.1.1
          interface down       | a 10.1.1.5/24 dev eth0; ip link set eth0 down; a 10.2.1.5/24 dev eth1
          public               | a 88.1.1.5/24 dev eth0; r default via 88.1.1.1
          public, private IPv6 | a 88.1.1.5/24 dev eth0; a fd00::5/64 dev eth0; r default via 88.1.1.1
          larger than private  | a 192.168.1.5/8 dev eth0; r default via 192.168.1.1
          IPv6 only            | a fd00::5/64 dev eth0; a fd00::6/64 dev eth0; a fd00::7/64 dev eth0; ip addr del 172.17.0.1/16 dev docker0
          deprecated IPv6      | a fd00::5/64 dev eth0; a fd00::6/64 dev eth0 preferred_lft 0; ip addr del 172.17.0.1/16 dev docker0
          public IPv6 only     | a 2a01:4f8::5/64 dev eth0; ip addr del 172.17.0.1/16 dev docker0
          link-local only      | a 169.254.1.5/16 dev eth0; ip addr del 172.17.0.1/16 dev docker0
          loopback only        | ip link del docker0; a 10.1.1.5/32 dev lo scope host
          """)
  void isTheOneThatSerfPicks(String shape, String setup) {
    try (Namespace host = Namespace.create()) {
      host.run(WORDS + (setup == null ? "" : setup));
      var interfaces =
          HostInterface.parse(host.run("ip addr").lines(), host.run("ip route").lines());
      assertThat(
              AdvertisedAddress.privateAddress(interfaces, true)
                  .map(Address::ipText)
                  .orElse("none"))
          .isEqualTo(pickedBySerf(host));
    }
  }

  private static String pickedBySerf(Namespace host) {
    String log =
        host.run(
            """
            log=$(mktemp)
            %s agent -node=x > $log 2>&1 &
            for attempt in $(seq 1000); do
              if grep -q -E 'EventMemberJoin|Failed to' $log; then break; fi
              sleep 0.05
            done
            kill -KILL $! 2> /dev/null || true
            cat $log
            rm $log
            """
                .formatted(Binary.SERF.orSkip()));
    Matcher picked = PICKED.matcher(log);
    assertThat(picked.find()).as(log).isTrue();
    return picked.group(1) == null ? "none" : picked.group(1);
  }
}
