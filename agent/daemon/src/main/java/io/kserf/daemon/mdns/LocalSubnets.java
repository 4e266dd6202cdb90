package io.kserf.daemon.mdns;

import io.kserf.swim.Address;
import io.kserf.swim.Cidr;
import java.net.InetAddress;
import java.net.InterfaceAddress;
import java.net.NetworkInterface;
import java.util.List;

/**
 * The addresses on the same link: the subnets of one interface, and this machine itself.
 *
 * @param subnets in CIDR form
 */
record LocalSubnets(List<Cidr> subnets) {
  static LocalSubnets of(NetworkInterface link) {
    return new LocalSubnets(
        link.getInterfaceAddresses().stream().map(LocalSubnets::subnetOf).toList());
  }

  private static Cidr subnetOf(InterfaceAddress address) {
    String ip = Address.of(address.getAddress().getAddress(), 0).ipText();
    return Cidr.parse(ip + "/" + address.getNetworkPrefixLength());
  }

  boolean contains(InetAddress source) {
    if (source.isLoopbackAddress() || source.isLinkLocalAddress()) {
      return true;
    }
    Address address = Address.of(source.getAddress(), 0);
    return subnets.stream().anyMatch(subnet -> subnet.contains(address));
  }
}
