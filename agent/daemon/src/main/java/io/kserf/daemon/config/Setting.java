package io.kserf.daemon.config;

import io.kserf.daemon.flags.CompletionCandidates;
import io.kserf.swim.Pacing;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * A key in the agent's configuration. The constants list Serf's keys and flags in the order in
 * which Serf reports their errors, followed by Kserf's additions. Settings are compared by
 * identity.
 *
 * @param <T> the type of the setting's values
 */
public final class Setting<T> {
  /** The constructor adds each constant while this class is initialized. */
  private static final List<Setting<?>> DECLARED = new ArrayList<>();

  public static final Setting<String> NODE_NAME = text("node_name", "node", "");
  public static final Setting<String> ROLE = text("role", "role", "");
  public static final Setting<Boolean> DISABLE_COORDINATES = toggle("disable_coordinates", "");
  public static final Setting<Map<String, String>> TAGS =
      new Setting<>("tags", "tag", SettingType.TAGS, Map.of());
  public static final Setting<String> TAGS_FILE = file("tags_file", "tags-file");
  public static final Setting<String> BIND = text("bind", "bind", "0.0.0.0");
  public static final Setting<String> ADVERTISE = text("advertise", "advertise", "");
  public static final Setting<String> ENCRYPT_KEY = text("encrypt_key", "encrypt", "");
  public static final Setting<String> KEYRING_FILE = file("keyring_file", "keyring-file");
  public static final Setting<String> LOG_LEVEL =
      text("log_level", "log-level", "INFO", CompletionCandidates.LOG_LEVELS);
  public static final Setting<String> RPC_ADDR = text("rpc_addr", "rpc-addr", "127.0.0.1:7373");
  public static final Setting<String> RPC_AUTH = text("rpc_auth", "", "");
  public static final Setting<Integer> PROTOCOL =
      new Setting<>("protocol", "protocol", SettingType.VERSION, 5);
  public static final Setting<Boolean> REPLAY_ON_JOIN = toggle("replay_on_join", "replay");
  public static final Setting<Integer> QUERY_RESPONSE_SIZE_LIMIT =
      number("query_response_size_limit", "", 1024);
  public static final Setting<Integer> QUERY_SIZE_LIMIT = number("query_size_limit", "", 1024);
  public static final Setting<Integer> USER_EVENT_SIZE_LIMIT =
      number("user_event_size_limit", "", 512);
  public static final Setting<List<String>> START_JOIN = texts("start_join", "join");
  public static final Setting<List<String>> EVENT_HANDLERS =
      texts("event_handlers", "event-handler");
  public static final Setting<String> PROFILE =
      text("profile", "profile", "lan", CompletionCandidates.words("lan", "wan", "local", "fast"));
  public static final Setting<String> SNAPSHOT_PATH = file("snapshot_path", "snapshot");
  public static final Setting<Boolean> LEAVE_ON_TERMINATE = toggle("leave_on_terminate", "");
  public static final Setting<Boolean> SKIP_LEAVE_ON_INTERRUPT =
      toggle("skip_leave_on_interrupt", "");
  public static final Setting<String> DISCOVER = text("discover", "discover", "");
  public static final Setting<String> MDNS_INTERFACE = text("mdns.interface", "mdns-iface", "");
  public static final Setting<Boolean> MDNS_DISABLE_IPV4 =
      toggle("mdns.disable_ipv4", "mdns-disable-ipv4");
  public static final Setting<Boolean> MDNS_DISABLE_IPV6 =
      toggle("mdns.disable_ipv6", "mdns-disable-ipv6");
  public static final Setting<String> INTERFACE = text("interface", "iface", "");
  public static final Setting<Duration> RECONNECT_INTERVAL =
      duration("reconnect_interval", "", Duration.ofSeconds(30));
  public static final Setting<Duration> RECONNECT_TIMEOUT =
      duration("reconnect_timeout", "", Duration.ofHours(24));
  public static final Setting<Duration> TOMBSTONE_TIMEOUT =
      duration("tombstone_timeout", "", Duration.ofHours(24));
  public static final Setting<Boolean> DISABLE_NAME_RESOLUTION =
      toggle("disable_name_resolution", "");
  public static final Setting<Boolean> ENABLE_SYSLOG = toggle("enable_syslog", "syslog");
  public static final Setting<String> SYSLOG_FACILITY = text("syslog_facility", "", "LOCAL0");
  public static final Setting<List<String>> RETRY_JOIN = texts("retry_join", "retry-join");
  public static final Setting<Integer> RETRY_MAX_ATTEMPTS =
      number("retry_max_attempts", "retry-max", 0);
  public static final Setting<Duration> RETRY_INTERVAL =
      duration("retry_interval", "retry-interval", Duration.ofSeconds(30));
  public static final Setting<Boolean> REJOIN_AFTER_LEAVE = toggle("rejoin_after_leave", "rejoin");
  public static final Setting<Boolean> ENABLE_COMPRESSION = toggle("enable_compression", "");
  public static final Setting<String> STATSITE_ADDR = text("statsite_addr", "", "");
  public static final Setting<String> STATSD_ADDR = text("statsd_addr", "", "");
  public static final Setting<Duration> BROADCAST_TIMEOUT =
      duration("broadcast_timeout", "broadcast-timeout", Duration.ofSeconds(5));
  public static final Setting<Boolean> VALIDATE_NODE_NAMES = toggle("validate_node_names", "");

  /** Has no effect, because RPC messages contain no timestamps. */
  static final Setting<Boolean> MSGPACK_TIMES = toggle("msgpackusenewtimeformat", "");

  /**
   * Exists only as a flag. Serf ignores {@code enable_compression} in a file, because the command
   * line always overwrites it.
   */
  public static final Setting<Boolean> DISABLE_COMPRESSION = toggle("", "disable-compression");

  // Serf does not have the following settings.

  /** The address that serves health checks and metrics; empty disables the port. */
  public static final Setting<String> HTTP_ADDR = text("http_addr", "http-addr", "");

  /** A Unix socket that also serves RPC. */
  public static final Setting<String> RPC_SOCKET = file("rpc_socket", "rpc-socket");

  /** The token for read-only clients. */
  public static final Setting<String> RPC_AUTH_READ = text("rpc_auth_read", "", "");

  /** The TLS certificate of the RPC port; empty disables TLS. */
  public static final Setting<String> RPC_TLS_CERT = file("rpc_tls_cert", "rpc-tls-cert");

  /** The certificate's private key; empty if the key is in the certificate file. */
  public static final Setting<String> RPC_TLS_KEY = file("rpc_tls_key", "rpc-tls-key");

  /** The CAs that sign client certificates; empty if clients need no certificate. */
  public static final Setting<String> RPC_TLS_CLIENT_CA =
      file("rpc_tls_client_ca", "rpc-tls-client-ca");

  /** Stops the agent from retrying lost seeds and members indefinitely. */
  public static final Setting<Boolean> DISABLE_REJOIN_FOREVER =
      toggle("disable_rejoin_forever", "disable-rejoin-forever");

  /** How long a member can be silent before it fails; zero selects the profile's value. */
  public static final Setting<Duration> FAILURE_TIMEOUT =
      duration("failure_timeout", "failure-timeout", Duration.ZERO);

  /** The networks from which gossip is accepted; an empty list allows all. */
  public static final Setting<List<String>> CIDRS_ALLOWED = texts("cidrs_allowed", "cidr-allowed");

  /** Accepts gossip only from the addresses of members. */
  public static final Setting<Boolean> STRICT_SOURCES = toggle("strict_sources", "strict-sources");

  /** Sends gossip only at fixed intervals, as Serf does. */
  public static final Setting<Boolean> SERF_PACING = toggle("serf_pacing", "serf-pacing");

  /** The bytes per second available for gossip beyond what Serf would send. */
  public static final Setting<Integer> GOSSIP_EXTRA_BYTES =
      number("gossip_extra_bytes", "gossip-extra-bytes", Pacing.EXTRA_BYTES_PER_SECOND);

  /** The maximum UDP payload of gossip packets, or 0 for the size that Serf uses. */
  public static final Setting<Integer> PACKET_SIZE = number("packet_size", "packet-size", 0);

  /** Event handlers of any kind; see {@link HandlerDecoder}. */
  public static final Setting<List<Map<?, ?>>> HANDLERS =
      new Setting<>("handlers", "handler", SettingType.OBJECTS, List.of());

  /** The default timeout of handlers; zero means no limit. */
  public static final Setting<Duration> HANDLER_TIMEOUT =
      duration("handler_timeout", "handler-timeout", Duration.ZERO);

  /** Allows scripts in Kubernetes. They are always allowed elsewhere. */
  public static final Setting<Boolean> ENABLE_SCRIPTS = toggle("enable_scripts", "enable-scripts");

  /** Defaults to {@code json} in Kubernetes and to {@code text} elsewhere. */
  public static final Setting<String> LOG_FORMAT =
      text("log_format", "log-format", "", CompletionCandidates.words("text", "json"));

  /** Keeps key changes in memory instead of writing the keyring file. */
  public static final Setting<Boolean> KEYRING_FILE_READ_ONLY =
      toggle("keyring_file_read_only", "");

  /** Accepts unencrypted gossip in addition to encrypted gossip. */
  public static final Setting<Boolean> ENCRYPT_ACCEPT_CLEAR = toggle("encrypt_accept_clear", "");

  /** Sends unencrypted gossip even though keys are configured. */
  public static final Setting<Boolean> ENCRYPT_SEND_CLEAR = toggle("encrypt_send_clear", "");

  /** The label that all members of the cluster add to their messages. */
  public static final Setting<String> LABEL = text("label", "label", "");

  /** Members of a cluster that the agent observes for its event handlers without joining it. */
  public static final Setting<List<String>> SPECTATE = texts("spectate", "spectate");

  /** All settings, in declaration order. */
  static final List<Setting<?>> ALL = List.copyOf(DECLARED);

  private final String key;
  private final String flag;
  private final SettingType<T> type;
  private final T defaultValue;
  private final CompletionCandidates candidates;

  private Setting(String key, String flag, SettingType<T> type, T defaultValue) {
    this(key, flag, type, defaultValue, CompletionCandidates.NOTHING);
  }

  private Setting(
      String key,
      String flag,
      SettingType<T> type,
      T defaultValue,
      CompletionCandidates candidates) {
    this.key = key;
    this.flag = flag;
    this.type = type;
    this.defaultValue = defaultValue;
    this.candidates = candidates;
    DECLARED.add(this);
  }

  private static Setting<String> text(String key, String flag, String defaultValue) {
    return new Setting<>(key, flag, SettingType.TEXT, defaultValue);
  }

  private static Setting<String> text(
      String key, String flag, String defaultValue, CompletionCandidates candidates) {
    return new Setting<>(key, flag, SettingType.TEXT, defaultValue, candidates);
  }

  private static Setting<String> file(String key, String flag) {
    return text(key, flag, "", CompletionCandidates.FILES);
  }

  private static Setting<Boolean> toggle(String key, String flag) {
    return new Setting<>(key, flag, SettingType.TOGGLE, false);
  }

  private static Setting<Integer> number(String key, String flag, int defaultValue) {
    return new Setting<>(key, flag, SettingType.NUMBER, defaultValue);
  }

  private static Setting<Duration> duration(String key, String flag, Duration defaultValue) {
    return new Setting<>(key, flag, SettingType.DURATION, defaultValue);
  }

  private static Setting<List<String>> texts(String key, String flag) {
    return new Setting<>(key, flag, SettingType.TEXTS, List.of());
  }

  /** The key in configuration files, with a dot for nesting; empty if there is none. */
  public String key() {
    return key;
  }

  /** The flag without its dash; empty if there is none. */
  public String flag() {
    return flag;
  }

  SettingType<T> type() {
    return type;
  }

  T defaultValue() {
    return defaultValue;
  }

  CompletionCandidates completionCandidates() {
    return candidates;
  }

  /** The name that users know: the flag, or the key if there is none. */
  @Override
  public String toString() {
    return flag.isEmpty() ? key : "-" + flag;
  }
}
