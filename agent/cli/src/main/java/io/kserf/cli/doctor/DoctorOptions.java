package io.kserf.cli.doctor;

import io.kserf.rpc.RpcClient;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * What to check. Texts are empty if the user has not given them.
 *
 * @param agent connects to this host's agent; fails with a {@link io.kserf.rpc.RpcException}
 * @param rpcAddress the address of that agent's RPC
 * @param peers the members to which the path is checked
 * @param peerHttp the addresses ({@code -http-addr}) of agents whose clocks are compared
 * @param encryptKey base64
 * @param label of the cluster
 * @param configFiles of an agent on this host
 */
public record DoctorOptions(
    Supplier<RpcClient> agent,
    String rpcAddress,
    List<PeerName> peers,
    List<String> peerHttp,
    String encryptKey,
    String keyringFile,
    String label,
    List<String> configFiles,
    Map<String, String> environment) {
  public DoctorOptions {
    peers = List.copyOf(peers);
    peerHttp = List.copyOf(peerHttp);
    configFiles = List.copyOf(configFiles);
    environment = Map.copyOf(environment);
  }

  /** Without the keys. */
  @Override
  public String toString() {
    return "DoctorOptions[rpc %s, peers %s]".formatted(rpcAddress, peers);
  }
}
