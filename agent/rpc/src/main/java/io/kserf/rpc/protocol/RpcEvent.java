package io.kserf.rpc.protocol;

import io.kserf.rpc.RpcClient;
import java.util.List;

/** An event that an agent reports in a stream. */
public sealed interface RpcEvent extends RpcResponse {
  /**
   * @param event {@code member-join}, {@code member-leave}, {@code member-failed}, {@code
   *     member-update}, {@code member-reap}, or, only if the filter names them, {@code
   *     member-unreachable} and {@code member-reachable}
   */
  record Members(String event, List<RpcMember> members) implements RpcEvent {}

  record User(long lamportTime, String name, byte[] payload, boolean coalesce)
      implements RpcEvent {}

  /**
   * @param id for {@link RpcClient#respond}, valid on this connection until the query's deadline
   */
  record Query(long id, long lamportTime, String name, byte[] payload) implements RpcEvent {}
}
