package io.kserf.rpc;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Flow;

/**
 * The calls to an agent. Every method blocks until the agent has answered, at most for {@link
 * RpcOptions#callTimeout}, may be called from any thread, and throws {@link RpcException}; {@link
 * #async} has the same calls without blocking. An agent executes the requests of one connection one
 * after the other, so a slow {@link #join} delays later calls, but not streams.
 */
public abstract sealed class RpcCalls implements AutoCloseable
    permits RpcClient, ReconnectingRpcClient {
  private final AgentCommands commands;

  RpcCalls(RequestSender sender, Duration callTimeout) {
    this.commands = new AgentCommands(sender, callTimeout);
  }

  final AgentCommands commands() {
    return commands;
  }

  /** The same calls, asynchronous. */
  public final AsyncRpcCalls async() {
    return new AsyncRpcCalls(commands);
  }

  public final List<RpcMember> members() {
    return commands.members().await();
  }

  /**
   * Regular expressions as in {@code serf members}; empty means no filter. An agent closes the
   * connection if it cannot compile one.
   */
  public final List<RpcMember> members(Map<String, String> tags, String status, String name) {
    return commands.members(tags, status, name).await();
  }

  /**
   * Lets the agent join the cluster of the given members.
   *
   * @param replay whether the agent gets the events that happened before it joined
   * @return how many of them it reached; the call fails if it is none
   */
  public final int join(List<String> addresses, boolean replay) {
    return commands.join(addresses, replay).await();
  }

  /**
   * @param coalesce whether agents deliver only the newest of several events with this name
   */
  public final void userEvent(String name, byte[] payload, boolean coalesce) {
    commands.userEvent(name, payload, coalesce).await();
  }

  /** Blocks until the agent has left gracefully, at most for a minute. */
  public final void leave() {
    commands.leave().await();
  }

  /**
   * Declares a failed member to have left.
   *
   * @param prune whether it disappears from the list of members at once
   */
  public final void forceLeave(String node, boolean prune) {
    commands.forceLeave(node, prune).await();
  }

  /**
   * Changes the agent's own tags: first deletes, then sets. Returns when the change was sent to the
   * cluster.
   */
  public final void tags(Map<String, String> set, List<String> delete) {
    commands.tags(set, delete).await();
  }

  /**
   * @param key base64 of 16, 24 or 32 bytes
   */
  public final RpcKeys installKey(String key) {
    return commands.installKey(key).await();
  }

  /** Makes an installed key the one that members encrypt with. */
  public final RpcKeys useKey(String key) {
    return commands.useKey(key).await();
  }

  public final RpcKeys removeKey(String key) {
    return commands.removeKey(key).await();
  }

  /**
   * Replaces the keys and cleartext settings of this agent only, at once. Only Kserf's agents
   * support it.
   *
   * @param keys base64, the primary first; empty turns encryption off
   * @param acceptClear whether to accept clear gossip as well
   * @param sendClear whether the agent sends clear gossip; requires {@code acceptClear}
   */
  public final void setEncryption(List<String> keys, boolean acceptClear, boolean sendClear) {
    commands.setEncryption(keys, acceptClear, sendClear).await();
  }

  /** All keys in the cluster, base64, each with the number of members that have it. */
  public final Map<String, Integer> listKeys() {
    RpcKeys keys = gatherKeys();
    if (!keys.error().isEmpty()) {
      throw RpcException.refusal(keys.error());
    }
    return keys.keys();
  }

  /** As {@link #listKeys}, with the members' messages. */
  public final RpcKeys gatherKeys() {
    return commands.gatherKeys().await();
  }

  /** The agent's statistics, by section and name. */
  public final Map<String, Map<String, String>> stats() {
    return commands.stats().await();
  }

  /** Empty if the agent knows no coordinate of that node. */
  public final Optional<RpcCoordinate> coordinate(String node) {
    return commands.coordinate(node).await();
  }

  /**
   * Makes the agent connect to a TCP port of these members, alive or not, and wait for less than a
   * second. Only Kserf's agents support it.
   *
   * @param addressTags tags with further IP addresses of a member's machine, such as that of a
   *     storage network. A machine is silent only if it is silent at each of them
   */
  public final RpcPortProbe probePort(List<String> nodes, int port, List<String> addressTags) {
    return commands.probePort(nodes, port, addressTags).await();
  }

  /**
   * Makes the agent ask every member how it sees the cluster. Takes half a minute if members
   * disagree, as only differences that last count. Only Kserf's agents support it.
   */
  public final RpcComparison compareViews() {
    return commands.compareViews().await();
  }

  /** For Kserf's operator, see {@link HandlerSync}. */
  public final HandlerSync.Report syncHandlers(RpcRequest.SyncHandlers request) {
    return commands.syncHandlers(request).await();
  }

  /**
   * A query to the cluster, sent anew for each subscriber. Acks and responses arrive until the
   * query's deadline has passed at the agent, which completes it; cancelling ends it earlier. It
   * fails with an {@link RpcException} if it cannot be sent, if the connection is lost, although
   * members may have received it, or if more than 1,024 answers wait for the subscriber.
   * Subscribers run on virtual threads and may block.
   */
  public final Flow.Publisher<RpcQueryRecord> query(RpcQuery query) {
    return new StreamPublisher<>(
        commands, List.of(AgentCommands.query(query)), ResponseBodies::answer, answer -> answer);
  }

  /** Does not wait. Calls that still wait for a response fail with an {@link RpcException}. */
  @Override
  public abstract void close();
}
