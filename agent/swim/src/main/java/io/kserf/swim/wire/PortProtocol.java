package io.kserf.swim.wire;

/**
 * The protocols of an agent's ports. A client's first byte shows which of them it probably uses.
 */
public enum PortProtocol {
  GOSSIP(
      "gossip: members must join the gossip port (-bind; by default 7946, or 9747 on Kubernetes)"),
  RPC("RPC without TLS: RPC clients need the RPC port (-rpc-addr; by default 7373)"),
  TLS(
      "TLS: only the RPC port accepts it (-rpc-addr; by default 7373), and only with -rpc-tls-cert"),
  HTTP(
      "HTTP: metrics and health checks are on the HTTP port (-http-addr; by default 9746 on Kubernetes)");

  /** RFC 8446, section 5.1. */
  private static final int TLS_HANDSHAKE = 22;

  /** The header of an RPC request is a msgpack map with two entries. */
  private static final int RPC_HEADER = 0x82;

  private final String advice;

  PortProtocol(String advice) {
    this.advice = advice;
  }

  /**
   * Returns the end of the log line about a client that a port of this protocol has refused. It is
   * empty unless the client seems to need another port.
   *
   * @param firstByte from 0 to 255, or -1 if the client has sent nothing
   */
  public String hintFor(int firstByte) {
    var used =
        switch (firstByte) {
          case MessageType.PING,
              MessageType.PUSH_PULL,
              MessageType.USER,
              MessageType.COMPRESS,
              MessageType.ENCRYPT,
              MessageType.HAS_LABEL ->
              GOSSIP;
          case RPC_HEADER -> RPC;
          case TLS_HANDSHAKE -> TLS;
          // GET, HEAD, OPTIONS, POST, PUT, and the preface of HTTP/2.
          case 'G', 'H', 'O', 'P' -> HTTP;
          default -> this;
        };
    boolean isRightPort = used == this || (this == TLS && used == RPC);
    return isRightPort ? "" : "; this is probably " + used.advice;
  }
}
