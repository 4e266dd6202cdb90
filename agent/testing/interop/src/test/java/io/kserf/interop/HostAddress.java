package io.kserf.interop;

import java.util.List;

/**
 * Where a member runs.
 *
 * @param bind the gossip address for {@code -bind}; if empty, the agent determines its address and
 *     name itself
 * @param address the advertised {@code IP:PORT}
 * @param rpcAddress the RPC address
 * @param commandPrefix runs a command on the member's host; empty for the test's own host
 */
record HostAddress(String bind, String address, String rpcAddress, List<String> commandPrefix) {
  /** A loopback address. */
  static HostAddress at(String ip, List<String> commandPrefix) {
    String address = ip + ":7946";
    return new HostAddress(address, address, ip + ":7373", commandPrefix);
  }
}
