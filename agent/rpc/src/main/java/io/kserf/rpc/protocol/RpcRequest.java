package io.kserf.rpc.protocol;

import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * A request to an agent. There is one type for each RPC command, with the fields of that command's
 * body. As in Serf, absent fields are empty, zero or false.
 */
public sealed interface RpcRequest {
  /** Returns the command's name on the wire. */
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
      case ProbeAddresses _ -> "probe-addresses";
      case ProbeEcho _ -> "probe-echo";
      case CompareViews _ -> "compare-views";
      case LamportTime _ -> "lamport-time";
      case SyncHandlers _ -> "sync-handlers";
      case SyncResets _ -> "sync-resets";
      case WatchVolumes _ -> "watch-volumes";
      case ReloadPod _ -> "reload-pod";
      case CheckPod _ -> "check-pod";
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

  /** The first request on every connection. */
  record Handshake(int version) implements RpcRequest {
    public static final int VERSION = 1;
  }

  record Auth(String authKey) implements RpcRequest {
    @Override
    public String toString() {
      return "Auth[key hidden]";
    }
  }

  /**
   * @param id a Kserf extension that makes the request idempotent; empty, as on the wire, if not
   *     used
   */
  record Event(String name, byte[] payload, boolean coalesce, String id) implements RpcRequest {
    /** An event without an ID, as in Serf. */
    public Event(String name, byte[] payload, boolean coalesce) {
      this(name, payload, coalesce, "");
    }
  }

  record ForceLeave(String node, boolean prune) implements RpcRequest {}

  record Join(List<String> existing, boolean replay) implements RpcRequest {}

  record Members() implements RpcRequest {}

  /** Each filter is a regular expression. An empty expression matches every member. */
  record MembersFiltered(Map<String, String> tags, String status, String name)
      implements RpcRequest {}

  /** Deletes and then sets tags of the agent. */
  record Tags(Map<String, String> tags, List<String> deleteTags) implements RpcRequest {}

  /**
   * @param type an event filter, such as {@code member-join,user:deploy} or {@code *}
   */
  record StreamEvents(String type) implements RpcRequest {
    /** A Kserf extension: a filter with this prefix selects events before they are coalesced. */
    public static final String RAW_PREFIX = "raw:";

    /** The error with which an agent refuses a filter. */
    public static final String INVALID_FILTER = "Invalid event filter";
  }

  record Monitor(String logLevel) implements RpcRequest {}

  /**
   * @param seq the sequence number of the stream or monitor to stop
   */
  record Stop(long seq) implements RpcRequest {}

  /**
   * @param filterTags regular expressions by tag
   * @param relayFactor from 0 to 255
   * @param timeout zero selects the agent's default
   * @param event a Kserf extension that makes members deliver the query as a user event. It is
   *     encoded only if true, and HashiCorp's agents ignore it.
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
   * @param id the ID of a {@link RpcEvent.Query} that a stream on this connection delivered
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
   * A Kserf extension that replaces the keys and cleartext settings of this agent only.
   *
   * @param keys base64, with the primary key first; an empty list turns encryption off
   * @param acceptClear whether the agent also accepts unencrypted gossip
   * @param sendClear whether the agent sends unencrypted gossip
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
   * A Kserf extension that checks whether the machines of these members answer on a TCP port.
   *
   * @param port from 1 to 65535
   * @param addressTags tags that hold additional IP addresses of a member's machine
   */
  record ProbePort(List<String> nodes, int port, List<String> addressTags) implements RpcRequest {
    /** The maximum number of nodes in one request. */
    public static final int MAX_NODES = 100;
  }

  /**
   * A Kserf extension that checks whether TCP addresses answer.
   *
   * @param addresses IP addresses with ports
   */
  record ProbeAddresses(List<String> addresses) implements RpcRequest {
    /** The maximum number of addresses in one request. */
    public static final int MAX_ADDRESSES = 100;
  }

  /**
   * A Kserf extension that sends a fixed request to TCP addresses, and checks whether at least as
   * many bytes come back.
   *
   * @param addresses at most {@link ProbeAddresses#MAX_ADDRESSES} IP addresses with ports
   * @param large whether the request fills a packet of the largest size that the path allows
   */
  record ProbeEcho(List<String> addresses, boolean large) implements RpcRequest {}

  /** A Kserf extension that compares the member lists of all members. */
  record CompareViews() implements RpcRequest {}

  /**
   * A Kserf extension that returns the Lamport time of the last event or query sent over this
   * connection.
   */
  record LamportTime() implements RpcRequest {}

  /**
   * A Kserf extension; see {@link HandlerSync}.
   *
   * @param endpoints replace all previous endpoints
   * @param deliveries are listed in the order in which the endpoints must receive them
   */
  record SyncHandlers(List<HandlerSync.Endpoint> endpoints, List<HandlerSync.Delivery> deliveries)
      implements RpcRequest {}

  /**
   * A Kserf extension; see {@link ResetSync}.
   *
   * @param base the version of the list that this request changes; empty if it replaces the list. A
   *     receiver with another version refuses the request.
   * @param version the version of the resulting list
   */
  record SyncResets(String base, String version, List<ResetSync.Node> nodes, List<String> removed)
      implements RpcRequest {}

  /**
   * A Kserf extension; see {@link ReloadRpc}. The response waits until the report's version differs
   * from {@code knownVersion}, or until another such request arrives.
   */
  record WatchVolumes(List<ReloadRpc.Target> targets, String knownVersion) implements RpcRequest {}

  /**
   * A Kserf extension; see {@link ReloadRpc}. A repeated request gets the result of the first.
   *
   * @param handler the name of the SerfHandler
   * @param snapshotVersion the pod is told only if its volumes still have this version
   * @param filesVersion a pod is told once for each of these versions
   * @param settingsVersion a pod that has failed is told again if this version differs
   */
  record ReloadPod(
      String handler,
      ReloadRpc.Target target,
      String snapshotVersion,
      String filesVersion,
      String settingsVersion,
      ReloadRpc.Action action)
      implements RpcRequest {}

  /**
   * A Kserf extension; see {@link ReloadRpc}. Checks that a pod has survived its last reload.
   *
   * @param probe a URL with the scheme {@code tcp}, {@code http} or {@code https}; empty for no
   *     probe
   */
  record CheckPod(String handler, String podUid, String probe) implements RpcRequest {}

  /**
   * An unknown command. The server cannot know whether a body follows, so it responds with {@code
   * Unsupported command} and closes the connection.
   */
  record Unsupported(String command) implements RpcRequest {
    public static final String ERROR = "Unsupported command";
  }
}
