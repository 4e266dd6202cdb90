package io.kserf.daemon.mdns;

import java.net.IDN;

/**
 * The fully qualified names for multicast DNS.
 *
 * @param service the name shared by all agents of the cluster
 * @param instance this agent's name; as in Serf, dots are not escaped and separate labels
 * @param host this machine's name, without a domain as in Serf
 */
record ServiceNames(String service, String instance, String host) {
  /** A question for this name requests the list of services. */
  static final String ENUMERATION = "_services._dns-sd._udp.local.";

  /**
   * @throws IllegalArgumentException if a label is longer than DNS allows
   */
  static ServiceNames of(String cluster, String node, String host) {
    String service = ascii("_serf_" + cluster + "._tcp.local.");
    return new ServiceNames(service, ascii(node + "." + service), ascii(host + "."));
  }

  /** Normalizes a name as Netty's records do, so that names can be compared. */
  static String ascii(String name) {
    return IDN.toASCII(name);
  }

  boolean isInstance(String name) {
    return name.endsWith("." + service);
  }
}
