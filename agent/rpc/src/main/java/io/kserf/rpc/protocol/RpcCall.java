package io.kserf.rpc.protocol;

/**
 * A request with its sequence number, as it is sent.
 *
 * @param seq chosen by the client; every message that answers this request carries it. Unsigned.
 */
public record RpcCall(long seq, RpcRequest request) {}
