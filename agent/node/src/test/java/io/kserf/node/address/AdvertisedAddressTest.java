package io.kserf.node.address;

import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.swim.Address;
import io.kserf.swim.Cidr;
import java.net.InetSocketAddress;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code HostShapesIT} checks on real hosts that Serf selects the same address. */
class AdvertisedAddressTest {
  @Test
  void aBoundAddressIsAdvertisedInItsFourByteForm() {
    assertThat(AdvertisedAddress.choose(null, new InetSocketAddress("127.0.0.1", 7000)))
        .isEqualTo(Address.ipv4(127, 0, 0, 1, 7000));
  }

  /** As in Serf, so that either can replace the other on a host. */
  @Test
  void aPickedAddressIsAdvertisedInItsSixteenByteForm() {
    assertThat(HexFormat.of().formatHex(AdvertisedAddress.to16Bytes(new byte[] {10, 77, 0, 2})))
        .isEqualTo("00000000000000000000ffff0a4d0002");
    byte[] ipv6 = Cidr.parse("fd00::1").address().ip();
    assertThat(AdvertisedAddress.to16Bytes(ipv6)).isEqualTo(ipv6);
  }

  @Test
  void aConfiguredAddressOverridesTheBoundOne() {
    assertThat(
            AdvertisedAddress.choose(
                new HostPort("192.0.2.7", 8000), new InetSocketAddress("127.0.0.1", 7000)))
        .isEqualTo(Address.ipv4(192, 0, 2, 7, 8000));
  }

  /**
   * A star marks the interface with the default route, and a minus marks an interface that is down.
   */
  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          of a usual server      | lo 127.0.0.1/8 ::1/128; *eth0 10.1.1.5/24 fe80::5/64       | 10.1.1.5
          with Docker            | *eth0 192.168.1.5/24; docker0 172.17.0.1/16                | 192.168.1.5
          without default route  | eth0 192.168.1.5/24; docker0 172.17.0.1/16                 | 172.17.0.1
          public, with Docker    | *eth0 88.1.1.5/24; docker0 172.17.0.1/16                   | 172.17.0.1
          public, private IPv6   | *eth0 88.1.1.5/24 fd00::5/64; docker0 172.17.0.1/16        | fd00::5
          private IPv4 elsewhere | *eth0 fd00::5/64; eth1 10.1.1.5/24                         | fd00::5
          IPv6 only              | eth0 fd00::5/64 fe80::5/64; eth1 fd01::5/64                | fd00::5
          several networks       | *eth0 10.1.1.5/24 10.2.1.5/16 10.3.1.5/16                  | 10.2.1.5
          one address alone      | *eth0 10.1.1.5/32; eth1 10.2.1.5/8                         | 10.1.1.5
          interface down         | -eth0 10.1.1.5/24; eth1 10.2.1.5/24                        | 10.2.1.5
          loopback has more      | lo 127.0.0.1/8 10.1.1.5/32                                 | 10.1.1.5
          """)
  void thePrivateAddressIsTheOneThatSerfPicks(String shape, String host, String picked) {
    assertThat(AdvertisedAddress.privateAddress(host(host), true).map(Address::ipText))
        .contains(picked);
  }

  @Test
  void withoutIpv6NoIpv6AddressIsAdvertised() {
    List<HostInterface> host = host("*eth0 88.1.1.5/24 fd00::5/64; docker0 172.17.0.1/16");
    assertThat(AdvertisedAddress.privateAddress(host, false).map(Address::ipText))
        .contains("172.17.0.1");
  }

  private static List<HostInterface> host(String text) {
    return Stream.of(text.split("; ")).map(AdvertisedAddressTest::link).toList();
  }

  private static HostInterface link(String text) {
    String[] words = text.split(" ");
    return new HostInterface(
        words[0],
        !words[0].startsWith("-"),
        words[0].startsWith("*"),
        Arrays.stream(words).skip(1).map(Cidr::parse).toList());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "10.0.0.1/8",
        "172.16.0.1/24",
        "172.31.255.255/32",
        "192.168.0.1/16",
        "100.64.0.1/10",
        "198.19.0.1/24",
        "192.88.99.1/24",
        "fc00::1/64",
        "2001:470::1/64",
        "2002::1/16",
        "64:ff9b::1/96"
      })
  void privateNetworksAreThoseOfRfc6890(String address) {
    assertThat(AdvertisedAddress.privateAddress(host("eth0 " + address), true)).isPresent();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "11.0.0.1/24",
        "172.32.0.1/16",
        "192.0.2.1/24",
        "169.254.1.1/16",
        "100.128.0.1/24",
        "127.0.0.1/8",
        "192.168.0.1/8",
        "2a01:4f8::1/64",
        "2001:db8::1/64",
        "fe80::1/64",
        "::1/128"
      })
  void otherNetworksAreNot(String address) {
    assertThat(AdvertisedAddress.privateAddress(host("eth0 " + address), true)).isEmpty();
  }
}
