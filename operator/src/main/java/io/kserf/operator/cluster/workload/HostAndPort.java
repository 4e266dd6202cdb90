package io.kserf.operator.cluster.workload;

import io.netty.util.NetUtil;
import java.util.Optional;

/** Addresses as Serf writes them. */
public final class HostAndPort {
  private HostAndPort() {}

  /** {@code IP:PORT}, IPv6 in brackets. */
  public static String of(String ip, int port) {
    return (ip.contains(":") ? "[" + ip + "]" : ip) + ":" + port;
  }

  /**
   * Converts an address to the notation that member lists use. An IPv6 address has many notations.
   */
  public static String normalized(String endpoint) {
    int colon = endpoint.lastIndexOf(':');
    var host = endpoint.substring(0, colon).replaceAll("[\\[\\]]", "");
    var ip = Optional.ofNullable(NetUtil.createInetAddressFromIpAddressString(host));
    return ip.map(NetUtil::toAddressString)
        .map(text -> of(text, Integer.parseInt(endpoint.substring(colon + 1))))
        .orElse(endpoint);
  }
}
