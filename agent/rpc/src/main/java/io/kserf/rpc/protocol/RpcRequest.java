package io.kserf.rpc.protocol;

import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * The requests to an agent: one type for each command of Serf's RPC, with the fields of its body.
 * Commands that have no body have no fields. Absent fields of a body are empty, zero or false, as
 * in Serf.
 */
public sealed interface RpcRequest {
  /** The command's name on the wire. */
  default String command() {
    return switch (this) {
      case Handshake _ -> "handshake";
      case Auth _ -> "auth";
      case Event _ -> "event";
      case ForceLeave _ -> "force-leave";
      case Join _ -> "join";
      case Members _ -> "members";
      case MembersFiltered _ -> "members-filtered";
      case Tags _ -> "tags";
      case StreamEvents _ -> "stream";
      case Monitor _ -> "monitor";
      case Stop _ -> "stop";
      case Query _ -> "query";
      case Respond _ -> "respond";
      case Leave _ -> "leave";
      case InstallKey _ -> "install-key";
      case UseKey _ -> "use-key";
      case RemoveKey _ -> "remove-key";
      case ListKeys _ -> "list-keys";
      case SetEncryption _ -> "set-encryption";
      case Stats _ -> "stats";
      case GetCoordinate _ -> "get-coordinate";
      case ProbePort _ -> "probe-port";
      case CompareViews _ -> "compare-views";
      case LamportTime _ -> "lamport-time";
      case SyncHandlers _ -> "sync-handlers";
      case Unsupported unsupported -> unsupported.command();
    };
  }

  /** Whether the response has a body even if it reports an error. Serf's clients rely on this. */
  default boolean hasResponseBodyOnError() {
    return switch (this) {
      case Join _, InstallKey _, UseKey _, RemoveKey _, ListKeys _ -> true;
      default -> false;
    };
  }

  /** Must come first on every connection. The only version so far is 1. */
  record Handshake(int version) implements RpcRequest {
    public static final int VERSION = 1;
  }

  record Auth(String authKey) implements RpcRequest {
    @Override
    public String toString() {
      return "Auth[key hidden]";
    }
  }

  record Event(String name, byte[] payload, boolean coalesce) implements RpcRequest {}

  record ForceLeave(String node, boolean prune) implements RpcRequest {}

  record Join(List<String> existing, boolean replay) implements RpcRequest {}

  record Members() implements RpcRequest {}

  /** Regular expressions; an empty one matches every member. */
  record MembersFiltered(Map<String, String> tags, String status, String name)
      implements RpcRequest {}

  /** Changes the agent's own tags: deletes first, then sets. */
  record Tags(Map<String, String> tags, List<String> deleteTags) implements RpcRequest {}

  /**
   * @param type event filter such as {@code member-join,user:deploy} or {@code *}
   */
  record StreamEvents(String type) implements RpcRequest {
    /** A Kserf extension: a filter with this prefix selects events before they are coalesced. */
    public static final String RAW_PREFIX = "raw:";

    /** The error with which an agent refuses a filter. */
    public static final String INVALID_FILTER = "Invalid event filter";
  }

  record Monitor(String logLevel) implements RpcRequest {}

  /**
   * @param seq the sequence number of the stream or monitor to end
   */
  record Stop(long seq) implements RpcRequest {}

  /**
   * @param filterTags regular expressions by tag
   * @param relayFactor 0 to 255
   * @param timeout zero for the agent's default
   * @param event an extension of Kserf, written only if true: members deliver it as a user event.
   *     Serf's agents ignore it, and send a query
   */
  record Query(
      String name,
      byte[] payload,
      List<String> filterNodes,
      Map<String, String> filterTags,
      boolean requestAck,
      int relayFactor,
      Duration timeout,
      boolean event)
      implements RpcRequest {}

  /**
   * @param id of a {@link RpcEvent.Query} that this connection's stream delivered
   */
  record Respond(long id, byte[] payload) implements RpcRequest {}

  record Leave() implements RpcRequest {}

  /**
   * @param key base64
   */
  record InstallKey(String key) implements RpcRequest {
    @Override
    public String toString() {
      return "InstallKey[key hidden]";
    }
  }

  /**
   * @param key base64
   */
  record UseKey(String key) implements RpcRequest {
    @Override
    public String toString() {
      return "UseKey[key hidden]";
    }
  }

  /**
   * @param key base64
   */
  record RemoveKey(String key) implements RpcRequest {
    @Override
    public String toString() {
      return "RemoveKey[key hidden]";
    }
  }

  record ListKeys() implements RpcRequest {}

  /**
   * An extension of Kserf: replaces the keys and cleartext settings of this agent only, at once.
   * Serf's agents do not support it.
   *
   * @param keys base64, the primary first; empty turns encryption off
   * @param acceptClear whether to accept clear gossip as well
   * @param sendClear whether the agent sends clear gossip
   */
  record SetEncryption(List<String> keys, boolean acceptClear, boolean sendClear)
      implements RpcRequest {
    @Override
    public String toString() {
      return "SetEncryption[%d keys hidden, acceptClear=%s, sendClear=%s]"
          .formatted(keys.size(), acceptClear, sendClear);
    }
  }

  record Stats() implements RpcRequest {}

  record GetCoordinate(String node) implements RpcRequest {}

  /**
   * An extension of Kserf: whether these members' machines answer at a TCP port. Serf's agents do
   * not support it.
   *
   * @param port 1 to 65,535
   * @param addressTags tags with further IP addresses of a member's machine
   */
  record ProbePort(List<String> nodes, int port, List<String> addressTags) implements RpcRequest {
    /** The most nodes in one request; agents refuse more. */
    public static final int MAX_NODES = 100;
  }

  /**
   * An extension of Kserf: how each member of the cluster sees it. Serf's agents do not support it.
   */
  record CompareViews() implements RpcRequest {}

  /**
   * An extension of Kserf: the Lamport time of the last event or query that this connection has
   * sent. Serf's agents do not support it.
   */
  record LamportTime() implements RpcRequest {}

  /**
   * An extension of Kserf, see {@link HandlerSync}. Serf's agents do not support it.
   *
   * @param endpoints replace all previous endpoints
   * @param deliveries in the order in which the endpoints get them
   */
  record SyncHandlers(List<HandlerSync.Endpoint> endpoints, List<HandlerSync.Delivery> deliveries)
      implements RpcRequest {}

  /**
   * An unknown command. Whether a body follows it is unknown too, so a server answers {@code
   * Unsupported command} and closes the connection.
   */
  record Unsupported(String command) implements RpcRequest {}
}
