package io.kserf.rpc;

import io.kserf.rpc.protocol.RpcResponse;
import java.util.Map;

/**
 * The result of a key operation on the whole cluster. Members that failed or did not answer are
 * reported here rather than in an exception, because the other members have executed the operation.
 *
 * @param error the agent's summary, such as {@code 1/3 nodes reported failure}; empty, as on the
 *     wire, if every member succeeded
 * @param keys in a listing, the number of members that have each base64 key
 * @param primaryKeys in a listing, the number of members that encrypt with each key; HashiCorp's
 *     agents do not report this
 * @param messages what individual members reported, by name
 * @param numNodes the number of members that were queried
 * @param numResp the number of members that answered
 * @param numErr the number of members that failed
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
