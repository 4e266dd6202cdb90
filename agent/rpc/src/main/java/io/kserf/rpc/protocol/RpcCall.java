package io.kserf.rpc.protocol;

/**
 * A request with its sequence number.
 *
 * @param seq an unsigned number that the client chooses; every message in response to the request
 *     carries it
 */
public record RpcCall(long seq, RpcRequest request) {}
