package io.kserf.rpc.protocol;

import java.util.List;

/** An event that an agent reports in a stream. */
public sealed interface RpcEvent extends RpcResponse {
  /**
   * @param event {@code member-join}, {@code member-leave}, {@code member-failed}, {@code
   *     member-update} or {@code member-reap}. The events {@code member-unreachable} and {@code
   *     member-reachable} are sent only if the filter names them.
   */
  record Members(String event, List<RpcMember> members) implements RpcEvent {}

  record User(long lamportTime, String name, byte[] payload, boolean coalesce)
      implements RpcEvent {}

  /**
   * @param id identifies the query in a {@link RpcRequest.Respond}; valid on this connection until
   *     the query's deadline
   */
  record Query(long id, long lamportTime, String name, byte[] payload) implements RpcEvent {}
}
