package io.kserf.cli.ui;

import io.kserf.rpc.protocol.RpcComparison;
import io.kserf.rpc.protocol.RpcCoordinate;
import io.kserf.rpc.protocol.RpcEvent;
import io.kserf.rpc.protocol.RpcMember;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** Where the web page gets its members and events: an agent, or a spectator. */
public interface ClusterSource extends AutoCloseable {
  /** Returns how the page refers to the agent. A spectator has no agent, so its name is empty. */
  String name();

  /** Returns the current members, or throws if the cluster cannot be read. */
  List<RpcMember> members();

  /** Returns one result for each name, in order. It is empty if the member has no coordinate. */
  List<Optional<RpcCoordinate>> coordinates(List<String> names);

  /**
   * Streams events to the handler, which must not block. Key changes are reported as queries.
   *
   * @return the earlier events that are still known, as JSON objects, oldest first
   */
  List<Map<String, Object>> onEvent(Consumer<RpcEvent> handler);

  /** Compares the members' views, which can take half a minute. */
  RpcComparison compareViews();

  @Override
  void close();
}
