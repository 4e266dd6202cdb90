package io.kserf.daemon.config;

import io.kserf.node.address.HostInterface;
import io.kserf.swim.Address;
import io.kserf.swim.Cidr;
import io.kserf.swim.Log.Level;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.util.List;
import java.util.regex.Pattern;

/** Chooses the bind address when {@code -iface} is set. */
final class BindAddress {
  private static final String ANY = "0.0.0.0";
  private static final Pattern ONLY_PORT = Pattern.compile("^:[0-9]+$");

  private BindAddress() {}

  /**
   * Returns the configured address. If it is the wildcard address and an interface is configured,
   * returns that interface's first address that is not link-local.
   *
   * @param notes receives a note about the chosen address
   */
  static String of(Settings settings, List<Note> notes) {
    String bind = ONLY_PORT.matcher(settings.get(Setting.BIND)).replaceFirst(ANY + "$0");
    String name = settings.get(Setting.INTERFACE);
    if (name.isEmpty()) {
      return bind;
    }
    List<Address> addresses = addressesOf(name);
    if (bind.equals(ANY) || bind.startsWith(ANY + ":")) {
      String first =
          addresses.stream()
              .map(Address::ipText)
              .filter(address -> !resolve(address).isLinkLocalAddress())
              .findFirst()
              .orElseThrow(
                  () ->
                      new ConfigException(
                          "Failed to find usable address for interface '%s'".formatted(name)));
      notes.add(new Note(Level.INFO, "Using interface '%s' address '%s'".formatted(name, first)));
      return withPortOf(bind, first);
    }
    String host = Endpoint.withDefaultPort(Setting.BIND.toString(), bind, 0).host();
    Address given = Address.of(resolve(host).getAddress(), 0);
    if (!addresses.contains(given)) {
      throw new ConfigException(
          "Interface '%s' has no '%s' address".formatted(name, given.ipText()));
    }
    return bind;
  }

  /** Rejects an mDNS interface that does not exist on this host. */
  static void checkDiscoveryInterface(Settings settings) {
    String name = settings.get(Setting.MDNS_INTERFACE);
    if (!name.isEmpty() && !settings.has(Setting.DISCOVER)) {
      throw new ConfigException("mDNS interface specified without enabling mDNS discovery");
    }
    try {
      if (!name.isEmpty() && NetworkInterface.getByName(name) == null) {
        throw new ConfigException(
            "Invalid mDNS network interface: route ip+net: no such network interface");
      }
    } catch (SocketException e) {
      throw new ConfigException("Invalid mDNS network interface: " + e.getMessage());
    }
  }

  /** Returns the addresses in the kernel's order, as Serf does. */
  private static List<Address> addressesOf(String name) {
    List<Cidr> addresses =
        HostInterface.all().stream()
            .filter(link -> link.name().equals(name))
            .findFirst()
            .orElseThrow(
                () ->
                    new ConfigException(
                        "Invalid network interface: route ip+net: no such network interface"))
            .addresses();
    if (addresses.isEmpty()) {
      throw new ConfigException("Interface '%s' has no addresses".formatted(name));
    }
    return addresses.stream().map(Cidr::address).toList();
  }

  private static String withPortOf(String bind, String host) {
    int colon = bind.indexOf(':');
    String bracketed = host.indexOf(':') < 0 ? host : "[" + host + "]";
    return colon < 0 ? bracketed : bracketed + bind.substring(colon);
  }

  private static InetAddress resolve(String host) {
    try {
      return InetAddress.getByName(host);
    } catch (UnknownHostException e) {
      throw new ConfigException("Invalid bind address: lookup %s: no such host".formatted(host));
    }
  }
}
