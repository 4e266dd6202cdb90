package io.kserf.node;

import io.kserf.node.address.HostPort;
import io.kserf.node.address.ResolvedSeeds;
import io.kserf.serf.SerfException;
import io.kserf.serf.keys.KeyText;
import io.kserf.serf.runtime.SerfEngineConfig;
import io.kserf.swim.Address;
import io.kserf.swim.AllowedSources;
import io.kserf.swim.Cidr;
import io.kserf.swim.Log;
import io.kserf.swim.Pacing;
import io.kserf.swim.SwimConfig.Profile;
import io.kserf.swim.SwimConfig;
import io.kserf.swim.Telemetry;
import io.kserf.swim.WireOptions;
import io.kserf.swim.table.Identities;
import io.netty.channel.EventLoopGroup;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The configuration of a member, with Serf's names and defaults. Immutable: every method returns a
 * changed copy, so one config can be the base of many members.
 *
 * <pre>{@code
 * SerfConfig.lan().name("web1").bind("10.0.0.1:7946").tag("role", "webserver")
 * }</pre>
 *
 * <p>Only the profile is required. In production, also set a name, an address to bind, and tags for
 * the member's role. With {@link #snapshot} and {@link #seeds} the member finds its cluster by
 * itself. {@link #encryptKey} keeps other hosts out. All members of a cluster need the same
 * profile, key and {@link #label}.
 *
 * <p>The methods here reject malformed text. {@link Serf#create} checks ranges and combinations.
 * Both throw a {@link SerfException} that names the key, the value and what is allowed, with Serf's
 * message where Serf has one.
 */
public final class SerfConfig implements Cloneable {
  /** Serf's port for gossip, UDP and TCP. */
  public static final int DEFAULT_PORT = HostPort.DEFAULT_PORT;

  private static final int MIN_PROTOCOL = 2;
  private static final int MAX_PROTOCOL = 5;
  private static final int MAX_LABEL_BYTES = 255;

  // Only `with` changes these fields, on a new copy.
  private Profile profile;
  private @Nullable Duration failureTimeout;
  String name = "";
  HostPort bind = new HostPort("0.0.0.0", DEFAULT_PORT);
  @Nullable HostPort advertise;
  List<byte[]> keys = List.of();
  boolean acceptClear;
  boolean sendClear;
  @Nullable Path keyringFile;
  @Nullable Path snapshot;
  boolean rejoinAfterLeave;
  List<String> seeds = List.of();
  private int protocol = MAX_PROTOCOL;
  String label = "";
  private boolean compression = true;
  private @Nullable Integer packetSize;
  private AllowedSources allowedSources = AllowedSources.OPEN;
  private Pacing pacing = Pacing.EAGER;
  private boolean extendedDetection = true;
  SerfEngineConfig settings = SerfEngineConfig.library(Map.of());
  Log log = PlatformLog.kserf();
  Telemetry telemetry = Telemetry.none();
  @Nullable EventLoopGroup eventLoopGroup;
  Identities identities = Identities.unshared();

  private SerfConfig(Profile profile) {
    this.profile = profile;
  }

  private SerfConfig with(Consumer<SerfConfig> change) {
    SerfConfig copy;
    try {
      copy = (SerfConfig) clone();
    } catch (CloneNotSupportedException impossible) {
      throw new AssertionError(impossible);
    }
    change.accept(copy);
    return copy;
  }

  /**
   * Timing for members in one data centre, the usual choice: a crash is noticed within seconds, and
   * events reach all members within a second.
   */
  public static SerfConfig lan() {
    return new SerfConfig(Profile.LAN);
  }

  /** Timing for members that are far from each other: slower, with longer timeouts. */
  public static SerfConfig wan() {
    return new SerfConfig(Profile.WAN);
  }

  /** Timing for members on one machine, as in tests: fast, with short timeouts. */
  public static SerfConfig local() {
    return new SerfConfig(Profile.LOCAL);
  }

  /**
   * Timing for up to about 50 members in one good network: a crash is noticed within a second. Serf
   * has no such profile.
   */
  public static SerfConfig fast() {
    return new SerfConfig(Profile.FAST);
  }

  /** Replaces only the timing. */
  public SerfConfig profile(Profile profile) {
    return with(c -> c.profile = profile);
  }

  /**
   * How long a member must show no sign of life before it fails, unless its process has exited. The
   * profile has the default: 5 s for LAN. The shortest value in a cluster decides for all members.
   */
  public SerfConfig failureTimeout(Duration timeout) {
    SettingsValidator.requirePositive("failure timeout", timeout);
    return with(c -> c.failureTimeout = timeout);
  }

  /**
   * This member's name: unique in the cluster, and the same after a restart. The host's name by
   * default. For duplicate names see {@link #nameConflictResolution}.
   */
  public SerfConfig name(String name) {
    return with(c -> c.name = name);
  }

  /**
   * The address to listen at, UDP and TCP: {@code host[:port]}, IPv6 with a port in brackets. The
   * default port is 7946. Port 0 selects a free port, which {@link Serf#localMember()} returns. By
   * default the member binds {@code 0.0.0.0:7946} and advertises the first private address of this
   * host.
   */
  public SerfConfig bind(String hostPort) {
    var parsed = HostPort.parse("bind", hostPort, DEFAULT_PORT);
    return with(c -> c.bind = parsed);
  }

  /**
   * The address at which other members reach this one, {@code host[:port]}. Set it if it is not the
   * bound address, for example behind a port mapping.
   */
  public SerfConfig advertise(String hostPort) {
    var parsed = HostPort.parse("advertise", hostPort, DEFAULT_PORT);
    return with(c -> c.advertise = parsed);
  }

  /** Adds or replaces one tag. */
  public SerfConfig tag(String key, String value) {
    var changed = new HashMap<>(settings.tags());
    changed.put(key, value);
    return tags(changed);
  }

  /**
   * Replaces all tags. All members see them; {@link Serf#setTags} changes them later. At most 512
   * bytes when encoded.
   */
  public SerfConfig tags(Map<String, String> tags) {
    var copied = Map.copyOf(tags);
    return settings(settings.withTags(copied));
  }

  /**
   * Encrypts gossip with one key (AES-GCM): base64 of 16, 24 or 32 bytes, as {@code serf keygen}
   * prints it. Members without the key cannot join, and their messages are dropped. An empty text
   * turns encryption off.
   */
  public SerfConfig encryptKey(String base64) {
    try {
      return keys(base64.isEmpty() ? List.of() : List.of(KeyText.decode(base64)));
    } catch (SerfException e) {
      throw new SerfException("Invalid encryption key: " + e.getMessage(), e);
    }
  }

  /** As {@link #encryptKey} with several keys. The first one encrypts; all are tried to decrypt. */
  public SerfConfig keys(List<byte[]> keys) {
    var copied = keys.stream().map(byte[]::clone).toList();
    return with(c -> c.keys = copied);
  }

  /**
   * Allows clear messages although there are keys, to turn encryption on or off in a running
   * cluster. Turn it on in these steps, and off in the reverse order: no keys; keys, with clear
   * messages sent and accepted; encrypted messages sent, clear ones accepted; no clear messages.
   * Members understand each other if they are at most one step apart.
   *
   * @param accept whether to accept clear messages as well
   * @param send whether this member sends clear messages; requires {@code accept}
   */
  public SerfConfig clear(boolean accept, boolean send) {
    return with(
        c -> {
          c.acceptClear = accept;
          c.sendClear = send;
        });
  }

  /**
   * Keeps the keys in this file: a JSON list of base64 keys, primary first. It must exist. It is
   * read at start, and rewritten (mode 0600) when the cluster changes its keys.
   */
  public SerfConfig keyringFile(Path file) {
    return with(c -> c.keyringFile = file);
  }

  /**
   * Records the living members and the Lamport clocks in this file, so that the member finds its
   * cluster again after a restart. The file need not exist yet. HashiCorp's serf uses the same
   * format. If the file cannot be read or written, this is logged, and the member runs without it.
   */
  public SerfConfig snapshot(Path file) {
    return with(c -> c.snapshot = file);
  }

  /**
   * Whether a member rejoins its cluster at start although its {@link #snapshot} ends with a leave.
   * Off by default: after a leave, a member stays away until it is instructed to join.
   */
  public SerfConfig rejoinAfterLeave(boolean on) {
    return with(c -> c.rejoinAfterLeave = on);
  }

  /**
   * Addresses of members of the cluster: {@code [name/]host[:port]}, where a host name stands for
   * all its IP addresses. While no member is alive at one of these addresses, this member tries it
   * in the background, for as long as it runs. If this member is alone, it tries after a second or
   * two, later every minute. Otherwise it tries after 30 s ({@link #reconnectInterval}), later only
   * every 5 to 10 minutes. Members that have left are not tried. User events from before the first
   * contact are not delivered.
   *
   * <p>Names are looked up again before each try, and every 5 to 10 minutes while no seed is
   * missing, as their addresses may change. The JVM caches addresses for 30 s, or as the security
   * property {@code networkaddress.cache.ttl} says. Do not set that to -1, which means for ever.
   *
   * <p>Living seeds cost nothing, and not all seeds need to be up. To know whether a join has
   * succeeded, use {@link Serf#join}.
   */
  public SerfConfig seeds(List<String> addresses) {
    addresses.forEach(ResolvedSeeds::requireWellFormed);
    var copied = List.copyOf(addresses);
    return with(c -> c.seeds = copied);
  }

  /**
   * Whether this member keeps looking for seeds, and for members that it has reaped because they
   * were failed for longer than {@link #reconnectTimeout}: the last 256 of them, for 7 days. So a
   * split cluster reunites even after a long time. On by default; Serf does not do this. Turn it
   * off if addresses of former members may go to another cluster that has no encryption key of its
   * own.
   */
  public SerfConfig rejoinForever(boolean on) {
    return settings(settings.withRejoinForever(on));
  }

  /** The version of Serf's protocol to use, 2 to 5. The newest by default. */
  public SerfConfig protocol(int version) {
    return with(c -> c.protocol = version);
  }

  /** Memberlist's label, at most 255 bytes. Messages with another label are dropped. */
  public SerfConfig label(String label) {
    return with(c -> c.label = label);
  }

  /** Whether to compress messages if that makes them smaller. On by default. */
  public SerfConfig compression(boolean on) {
    return with(c -> c.compression = on);
  }

  /**
   * Limits the UDP payload of gossip packets, for paths that drop Serf's packets of about 1,400
   * bytes. Set the same size on all members. Events and queries that do not fit are refused with a
   * {@link SerfException}.
   *
   * @param bytes 1,100 to 1,400: the path MTU minus 28 for IPv4, or minus 48 for IPv6
   */
  public SerfConfig packetSize(int bytes) {
    try {
      WireOptions.SERF.withPacketSize(bytes);
    } catch (IllegalArgumentException e) {
      throw new SerfException(String.valueOf(e.getMessage()), e);
    }
    return with(c -> c.packetSize = bytes);
  }

  /**
   * Accepts only members and messages with addresses in these networks: {@code 10.0.0.0/8} or one
   * IP address each. An empty list, the default, allows all.
   */
  public SerfConfig allowedNetworks(List<String> cidrs) {
    List<Cidr> ranges;
    try {
      ranges = cidrs.stream().map(Cidr::parse).toList();
    } catch (IllegalArgumentException e) {
      throw new SerfException("allowed networks: " + e.getMessage(), e);
    }
    return with(
        c -> c.allowedSources = new AllowedSources(ranges, c.allowedSources.strictSources()));
  }

  /**
   * Whether to accept gossip only from the IP address of a member, and a ping only if its answer
   * goes back to its source. Off by default: it does not work with NAT.
   */
  public SerfConfig strictSources(boolean on) {
    return with(c -> c.allowedSources = new AllowedSources(c.allowedSources.allowed(), on));
  }

  /** How soon and how much to gossip. {@link Pacing#SERF} behaves as Serf does. */
  public SerfConfig pacing(Pacing pacing) {
    return with(c -> c.pacing = pacing);
  }

  /**
   * Whether to use {@linkplain io.kserf.swim.FailureDetection extended failure detection} instead
   * of Serf's. Enabled by default.
   */
  public SerfConfig extendedFailureDetection(boolean on) {
    return with(c -> c.extendedDetection = on);
  }

  /**
   * Whether to collect member events, and user events that allow it, and deliver them together:
   * after 1 s without a new one, or after 3 s at most. Off by default; on in Serf's agent.
   */
  public SerfConfig coalesce(boolean on) {
    return settings(settings.withCoalesce(on));
  }

  /** How long a leave, a force-leave or a change of tags may take to spread; 5 s by default. */
  public SerfConfig broadcastTimeout(Duration timeout) {
    return settings(settings.withBroadcastTimeout(timeout));
  }

  /**
   * How long {@link Serf#leave()} keeps answering so that the leave can spread. 1 s by default; may
   * be zero.
   */
  public SerfConfig leavePropagateDelay(Duration delay) {
    return settings(settings.withLeavePropagateDelay(delay));
  }

  /** How often to try to reconnect to a failed member; every 30 s by default. */
  public SerfConfig reconnectInterval(Duration interval) {
    return settings(settings.withReconnectInterval(interval));
  }

  /** How long a failed member is remembered before it is reaped; 24 hours by default. */
  public SerfConfig reconnectTimeout(Duration timeout) {
    return settings(settings.withReconnectTimeout(timeout));
  }

  /** How long a member that left is remembered before it is reaped; 24 hours by default. */
  public SerfConfig tombstoneTimeout(Duration timeout) {
    return settings(settings.withTombstoneTimeout(timeout));
  }

  /**
   * The most bytes of a user event that this member sends, name and payload; 512 by default, at
   * most 9216.
   */
  public SerfConfig userEventSizeLimit(int bytes) {
    return settings(settings.withUserEventSizeLimit(bytes));
  }

  /** The most bytes of a query that this member sends, with its envelope; 1,024 by default. */
  public SerfConfig querySizeLimit(int bytes) {
    return settings(settings.withQuerySizeLimit(bytes));
  }

  /**
   * The most bytes of a query response that this member sends, with its envelope; 1,024 by default.
   */
  public SerfConfig queryResponseSizeLimit(int bytes) {
    return settings(settings.withQueryResponseSizeLimit(bytes));
  }

  /**
   * Whether the cluster votes when two members have the same name. The member that loses stops by
   * itself, see {@link Serf#stopped()}. On by default. If it is off, both keep running, and the
   * cluster alternates between them.
   */
  public SerfConfig nameConflictResolution(boolean on) {
    return settings(settings.withNameConflictResolution(on));
  }

  /**
   * Whether this member estimates round trip times from network coordinates. On by default. They
   * take most of the memory that a member needs for the others.
   */
  public SerfConfig coordinates(boolean on) {
    return settings(settings.withCoordinates(on));
  }

  /**
   * Receives log lines; {@link Log#silent} drops them. By default they go to the {@link
   * System.Logger} {@code io.kserf}. Called from any thread, including the event loop, so it must
   * not block.
   */
  public SerfConfig log(Log log) {
    return with(c -> c.log = log);
  }

  /** Receives metrics; none by default. Called on the event loop, so it must not block. */
  public SerfConfig telemetry(Telemetry telemetry) {
    return with(c -> c.telemetry = telemetry);
  }

  /**
   * Runs the member on a loop of this NIO group. The caller shuts the group down after closing its
   * members. By default each member has its own thread. Thousands of members should share a group
   * of a few threads, and {@link #identities}. Each member has two file descriptors, and more for a
   * moment during a push/pull.
   */
  public SerfConfig eventLoopGroup(EventLoopGroup group) {
    return with(c -> c.eventLoopGroup = group);
  }

  /**
   * Shares the names, addresses and tags of known members between all members of this process that
   * get the same object. This saves memory if there are many: each knows all others. By default
   * nothing is shared.
   */
  public SerfConfig identities(IdentityInterner shared) {
    return with(c -> c.identities = shared);
  }

  /** Checks ranges, in Serf's order and with its messages where it has some. */
  void validate() {
    if (protocol < MIN_PROTOCOL || protocol > MAX_PROTOCOL) {
      throw new SerfException(
          "Protocol version '%d' too %s. Must be in range: [%d, %d]"
              .formatted(
                  protocol, protocol < MIN_PROTOCOL ? "low" : "high", MIN_PROTOCOL, MAX_PROTOCOL));
    }
    SettingsValidator.requireInRange(settings);
    if (!seeds.isEmpty() && !settings.rejoinForever()) {
      throw new SerfException("seeds are looked for only with rejoinForever (or use join)");
    }
    if (keyringFile != null && !keys.isEmpty()) {
      throw new SerfException("Encryption key not allowed while using a keyring");
    }
    if (label.getBytes(StandardCharsets.UTF_8).length > MAX_LABEL_BYTES) {
      throw new SerfException(
          "label '%s' is longer than %d bytes".formatted(label, MAX_LABEL_BYTES));
    }
  }

  /**
   * @throws SerfException if the advertised address is in none of the allowed networks
   */
  SwimConfig swimConfig(String memberName, Address advertised) {
    if (!allowedSources.allows(advertised)) {
      throw new SerfException(
          "the advertised address %s is in none of the allowed networks %s"
              .formatted(advertised, allowedSources.allowed()));
    }
    var preset = SwimConfig.of(profile, memberName, advertised);
    return (failureTimeout == null ? preset : preset.withFailureTimeout(failureTimeout))
        .withProtocol(protocol)
        .withWireOptions(wireOptions())
        .withAllowedSources(allowedSources)
        .withPacing(pacing)
        .withExtendedDetection(extendedDetection);
  }

  private WireOptions wireOptions() {
    var options = new WireOptions(label, compression, WireOptions.SERF.udpBufferSize());
    if (packetSize == null) {
      return options;
    }
    options = options.withPacketSize(packetSize);
    // Responses are sent directly instead of being queued, so nothing else checks that they fit.
    if (settings.queryResponseSizeLimit() > options.maxUserMessageBytes()) {
      throw new SerfException(
          "the query response size limit of %d bytes is too large for a packet size of %d bytes: lower it to %d"
              .formatted(
                  settings.queryResponseSizeLimit(), packetSize, options.maxUserMessageBytes()));
    }
    return options;
  }

  private SerfConfig settings(SerfEngineConfig changed) {
    return with(c -> c.settings = changed);
  }
}
