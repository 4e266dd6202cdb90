package io.kserf.daemon.mdns;

import java.net.IDN;

/**
 * Names for multicast DNS, each with a dot at its end.
 *
 * @param service the name of all agents of the cluster
 * @param instance the name of this agent: Serf escapes nothing, so a dot in it separates labels
 * @param host the name of this machine: as in Serf, without a domain
 */
record ServiceNames(String service, String instance, String host) {
  /** A question for this name asks for the list of services. */
  static final String ENUMERATION = "_services._dns-sd._udp.local.";

  /**
   * @throws IllegalArgumentException if a label is longer than DNS allows
   */
  static ServiceNames of(String cluster, String node, String host) {
    String service = ascii("_serf_" + cluster + "._tcp.local.");
    return new ServiceNames(service, ascii(node + "." + service), ascii(host + "."));
  }

  /** The form that Netty's records have, so that names compare equal. */
  static String ascii(String name) {
    return IDN.toASCII(name);
  }

  boolean isInstance(String name) {
    return name.endsWith("." + service);
  }
}
