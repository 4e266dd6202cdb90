package io.kserf.daemon.rpc;

import io.kserf.rpc.protocol.RpcEvent;
import io.kserf.serf.ClusterEvent;
import java.util.function.ToLongFunction;

/** Converts cluster events to their RPC form. */
public final class RpcEvents {
  private RpcEvents() {}

  /**
   * @param queryId assigns the ID with which a client can respond to a query
   */
  public static RpcEvent of(ClusterEvent event, ToLongFunction<ClusterEvent.Query> queryId) {
    return switch (event) {
      case ClusterEvent.Members members ->
          new RpcEvent.Members(members.kind().text(), RpcMembers.of(members.members()));
      case ClusterEvent.User user ->
          new RpcEvent.User(user.lamportTime(), user.name(), user.payload(), user.coalesce());
      case ClusterEvent.Query query ->
          new RpcEvent.Query(
              queryId.applyAsLong(query), query.lamportTime(), query.name(), query.payload());
    };
  }
}
