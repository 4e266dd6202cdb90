package io.kserf.rpc.protocol;

import io.kserf.swim.Address;
import java.util.Map;

/**
 * A member as an agent reports it.
 *
 * @param addr IP address bytes, 4 or 16
 * @param status {@code alive}, {@code leaving}, {@code left} or {@code failed}
 * @param failureCause {@code hung} if its process does not respond, {@code crashed} if only its
 *     machine does, {@code unreachable} if not even that; empty if this is unknown, or it has not
 *     failed
 * @param isUnreachable whether it is alive, but several members get no answer from it, not even
 *     from its kernel. HashiCorp's agents never report this
 */
public record RpcMember(
    String name,
    byte[] addr,
    int port,
    Map<String, String> tags,
    String status,
    String failureCause,
    int protocolMin,
    int protocolMax,
    int protocolCur,
    int delegateMin,
    int delegateMax,
    int delegateCur,
    boolean isUnreachable) {

  /** {@code ip:port} as Serf prints it. */
  public String address() {
    return switch (addr.length) {
      case 4, 16 -> Address.of(addr, port).toString();
      case 0 -> ":" + port;
      default -> "?:" + port;
    };
  }
}
