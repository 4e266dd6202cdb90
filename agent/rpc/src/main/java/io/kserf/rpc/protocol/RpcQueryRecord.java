package io.kserf.rpc.protocol;

/** A record of a running query: an ack, a response, or the end of the query. */
public sealed interface RpcQueryRecord extends RpcResponse {
  /** A node has received the query. */
  record Ack(String from) implements RpcQueryRecord {}

  record Response(String from, byte[] payload) implements RpcQueryRecord {}

  /** The query's deadline has passed. No more records follow. */
  record Done() implements RpcQueryRecord {}
}
