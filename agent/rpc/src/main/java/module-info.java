/**
 * A client for the RPC protocol of Serf and Kserf agents. Start with {@link
 * io.kserf.rpc.RpcClient}.
 */
module io.kserf.rpc {
  requires io.kserf.swim;
  requires transitive org.jspecify;
  // Only io.kserf.webhook needs this module, and that package is not exported.
  requires static java.net.http;

  exports io.kserf.rpc;
  exports io.kserf.rpc.protocol;
  exports io.kserf.rpc.tls;
}
