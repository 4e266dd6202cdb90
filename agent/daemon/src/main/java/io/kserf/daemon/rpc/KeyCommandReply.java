package io.kserf.daemon.rpc;

import io.kserf.node.Serf;
import io.kserf.rpc.protocol.RpcRequest;
import io.kserf.rpc.protocol.RpcResponse;
import io.kserf.serf.KeyResult;
import io.kserf.serf.SerfException;
import io.kserf.swim.Log;
import io.kserf.swim.Log.Level;
import io.kserf.swim.SwimException;
import java.util.Map;

/**
 * The answer to a command about keys. It has a body even with an error.
 *
 * @param error empty if all members have done it
 */
record KeyCommandReply(String error, RpcResponse body) {
  /** Executes the command in the whole cluster; blocks as long as that takes. */
  static KeyCommandReply execute(RpcRequest request, Serf serf, Log log) {
    log.log(Level.INFO, () -> "agent: Initiating " + operation(request));
    try {
      return of(
          request,
          switch (request) {
            case RpcRequest.InstallKey(String key) -> serf.installKey(key);
            case RpcRequest.UseKey(String key) -> serf.useKey(key);
            case RpcRequest.RemoveKey(String key) -> serf.removeKey(key);
            case RpcRequest.ListKeys _ -> serf.listKeys();
            default -> throw new IllegalArgumentException("not about keys: " + request.command());
          });
    } catch (SwimException | SerfException e) {
      return refused(request, String.valueOf(e.getMessage()));
    }
  }

  private static String operation(RpcRequest request) {
    return switch (request) {
      case RpcRequest.InstallKey _ -> "key installation";
      case RpcRequest.UseKey _ -> "primary key change";
      case RpcRequest.RemoveKey _ -> "key removal";
      default -> "key listing";
    };
  }

  /** The answer if the command was refused before any member was asked. */
  static KeyCommandReply refused(RpcRequest request, String why) {
    return of(request, why, new KeyResult(0, 0, 0, Map.of(), Map.of(), Map.of()));
  }

  private static KeyCommandReply of(RpcRequest request, KeyResult result) {
    return of(request, result.isSuccess() ? "" : result.summary(), result);
  }

  private static KeyCommandReply of(RpcRequest request, String error, KeyResult result) {
    return new KeyCommandReply(
        error,
        new RpcResponse.Keys(
            request instanceof RpcRequest.ListKeys ? result.keys() : null,
            result.primaryKeys(),
            result.messages(),
            result.numErrors(),
            result.numNodes(),
            result.numResponses()));
  }
}
