package io.kserf.interop;

import java.util.List;

/**
 * Where a member runs.
 *
 * @param bind where it gossips, as {@code -bind} takes it; if empty, its agent is configured with
 *     neither this nor a name, and finds out both by itself
 * @param address where the others find it, {@code IP:PORT}
 * @param rpcAddress address of its RPC
 * @param commandPrefix put before a command to run it there; empty where the tests run
 */
record HostAddress(String bind, String address, String rpcAddress, List<String> commandPrefix) {
  /** A loopback address. */
  static HostAddress at(String ip, List<String> commandPrefix) {
    String address = ip + ":7946";
    return new HostAddress(address, address, ip + ":7373", commandPrefix);
  }
}
