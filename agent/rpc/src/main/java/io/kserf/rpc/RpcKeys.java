package io.kserf.rpc;

import io.kserf.rpc.protocol.RpcResponse;
import java.util.Map;

/**
 * The outcome of a key operation on the whole cluster. If some members failed or did not answer,
 * this is part of the outcome and not an exception: the others have executed the operation.
 *
 * @param error empty if every member reported success, else the agent's summary such as {@code 1/3
 *     nodes reported failure}
 * @param keys for a listing: base64 key to the number of members that hold it
 * @param primaryKeys for a listing: base64 key to the number of members that encrypt with it; empty
 *     if HashiCorp's agent was asked
 * @param messages messages of members, by name
 * @param numNodes members that were queried
 * @param numResp members that answered
 * @param numErr members that failed
 */
public record RpcKeys(
    String error,
    Map<String, Integer> keys,
    Map<String, Integer> primaryKeys,
    Map<String, String> messages,
    int numNodes,
    int numResp,
    int numErr) {
  static RpcKeys of(String error, RpcResponse.Keys body) {
    return new RpcKeys(
        error,
        body.keys() == null ? Map.of() : body.keys(),
        body.primaryKeys(),
        body.messages(),
        body.numNodes(),
        body.numResp(),
        body.numErr());
  }

  @Override
  public String toString() {
    return "RpcKeys[%d keys hidden, error '%s', %d of %d answered, %d failed]"
        .formatted(keys.size(), error, numResp, numNodes, numErr);
  }
}
