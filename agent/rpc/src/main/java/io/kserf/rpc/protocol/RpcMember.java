package io.kserf.rpc.protocol;

import io.kserf.swim.Address;
import java.util.Map;

/**
 * A member, as an agent reports it.
 *
 * @param addr the 4 or 16 bytes of the IP address
 * @param status {@code alive}, {@code leaving}, {@code left} or {@code failed}
 * @param failureCause {@code hung} if the member's process does not respond, {@code crashed} if the
 *     process is gone but its machine responds, and {@code unreachable} if the machine does not
 *     respond either; empty if the member has not failed or the cause is unknown
 * @param isUnreachable whether the member is still alive, although several members get no answer
 *     even from its kernel. HashiCorp's agents never report this.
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

  /** Returns {@code ip:port}, as Serf prints it. */
  public String address() {
    return switch (addr.length) {
      case 4, 16 -> Address.of(addr, port).toString();
      case 0 -> ":" + port;
      default -> "?:" + port;
    };
  }
}
