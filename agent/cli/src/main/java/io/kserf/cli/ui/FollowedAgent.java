package io.kserf.cli.ui;

import io.kserf.rpc.protocol.RpcComparison;
import io.kserf.rpc.protocol.RpcCoordinate;
import io.kserf.rpc.protocol.RpcEvent;
import io.kserf.rpc.protocol.RpcMember;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The cluster as one agent sees it. Methods throw a {@link RuntimeException} whose message says why
 * the agent does not answer.
 */
public interface FollowedAgent extends AutoCloseable {
  /** The agent, as the user would name it. */
  String name();

  List<RpcMember> members();

  /**
   * @return as many as names, in their order; empty for members without a coordinate
   */
  List<Optional<RpcCoordinate>> coordinates(List<String> names);

  /**
   * Reports events from now on, and changes of gossip keys as queries.
   *
   * @param handler called on any thread; must not block
   * @return the events before that are still known, in JSON form, the oldest first
   */
  List<Map<String, Object>> onEvent(Consumer<RpcEvent> handler);

  /**
   * Asks every member how it sees the cluster. Takes up to half a minute. May be called on any
   * thread.
   */
  RpcComparison compareViews();

  /**
   * How often its members are requested if there is no event. HashiCorp's agents report events up
   * to seconds late.
   */
  default Duration pollInterval() {
    return Duration.ofMillis(500);
  }

  @Override
  void close();
}
