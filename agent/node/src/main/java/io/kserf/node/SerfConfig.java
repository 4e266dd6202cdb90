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
import io.kserf.swim.SwimConfig;
import io.kserf.swim.SwimConfig.Profile;
import io.kserf.swim.Telemetry;
import io.kserf.swim.Timing;
import io.kserf.swim.WireOptions;
import io.kserf.swim.table.Identities;
import io.netty.channel.EventLoopGroup;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The configuration of a member, with Serf's names and defaults. It is immutable: every method
 * returns a modified copy, so many members can share a base configuration.
 *
 * <pre>{@code
 * SerfConfig.lan().name("web1").bind("10.0.0.1:7946").tag("role", "webserver")
 * }</pre>
 *
 * <p>Only the profile is required. In production, also set a name, a bind address and tags. With
 * {@link #snapshot} and {@link #seeds}, the member finds its cluster automatically, and {@link
 * #encryptKey} keeps other hosts out. All members of a cluster need the same profile, key and
 * {@link #label}.
 *
 * <p>These methods reject malformed values, and {@link Serf#create} checks ranges and combinations.
 * Both throw a {@link SerfException} that names the setting and the allowed values.
 */
public final class SerfConfig implements Cloneable {
  /** Serf's default gossip port, for both UDP and TCP. */
  public static final int DEFAULT_PORT = HostPort.DEFAULT_PORT;

  // These fields are only changed by with(), on a new copy.
  private Profile profile;
  private @Nullable Duration failureTimeout;
  private @Nullable Duration tcpTimeout;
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
  int protocol = SettingsValidator.MAX_PROTOCOL;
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
   * Uses timing for members in one data center, which is the usual choice. A crash is detected
   * within seconds, and events reach all members within a second.
   */
  public static SerfConfig lan() {
    return new SerfConfig(Profile.LAN);
  }

  /** Uses slower timing with longer timeouts, for members that are far apart. */
  public static SerfConfig wan() {
    return new SerfConfig(Profile.WAN);
  }

  /** Uses fast timing with short timeouts, for members on one machine, as in tests. */
  public static SerfConfig local() {
    return new SerfConfig(Profile.LOCAL);
  }

  /**
   * Uses timing for up to about 50 members on a reliable network. A crash is detected within a
   * second. Serf has no such profile.
   */
  public static SerfConfig fast() {
    return new SerfConfig(Profile.FAST);
  }

  /** Replaces the timing and keeps all other settings. */
  public SerfConfig profile(Profile profile) {
    return with(c -> c.profile = profile);
  }

  /**
   * Sets how long a member must be unresponsive before it is declared failed, unless its process
   * has exited. The default depends on the profile: 5 s for LAN. The shortest value in a cluster
   * applies to all members.
   */
  public SerfConfig failureTimeout(Duration timeout) {
    SettingsValidator.requirePositive("failure timeout", timeout);
    return with(c -> c.failureTimeout = timeout);
  }

  /** Replaces the profile's time limit for an exchange over TCP, which a starved test can reach. */
  SerfConfig tcpTimeout(Duration timeout) {
    return with(c -> c.tcpTimeout = timeout);
  }

  /**
   * Sets this member's name, which must be unique in the cluster and stable across restarts. The
   * default is the host name. See also {@link #nameConflictResolution}.
   */
  public SerfConfig name(String name) {
    return with(c -> c.name = name);
  }

  /**
   * Sets the UDP and TCP address to listen on, as {@code host[:port]}, with brackets around an IPv6
   * address if a port follows. Port 0 selects a free port, which {@link Serf#localMember()}
   * reports. By default, the member binds {@code 0.0.0.0:7946} and advertises the first private
   * address of this host.
   */
  public SerfConfig bind(String hostPort) {
    var parsed = HostPort.parse("bind", hostPort, DEFAULT_PORT);
    return with(c -> c.bind = parsed);
  }

  /**
   * Sets the {@code host[:port]} at which other members reach this member. Set it if it differs
   * from the bound address, for example behind a port mapping.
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
   * Replaces all tags, which may take at most 512 bytes when encoded. All members can see the tags.
   * To change them at run time, use {@link Serf#setTags}.
   */
  public SerfConfig tags(Map<String, String> tags) {
    var copied = Map.copyOf(tags);
    return settings(settings.withTags(copied));
  }

  /**
   * Encrypts gossip with one AES-GCM key of 16, 24 or 32 bytes in base64, as printed by {@code serf
   * keygen}. Members without the key cannot join, and their messages are dropped. An empty string
   * turns encryption off.
   */
  public SerfConfig encryptKey(String base64) {
    try {
      return keys(base64.isEmpty() ? List.of() : List.of(KeyText.decode(base64)));
    } catch (SerfException e) {
      throw new SerfException("Invalid encryption key: " + e.getMessage(), e);
    }
  }

  /**
   * Like {@link #encryptKey}, with several keys. The first key encrypts, and any key may decrypt.
   */
  public SerfConfig keys(List<byte[]> keys) {
    var copied = keys.stream().map(byte[]::clone).toList();
    return with(c -> c.keys = copied);
  }

  /**
   * Allows unencrypted messages even though there are keys, so that a running cluster can turn
   * encryption on or off. Members can communicate if they are at most one of these steps apart: (1)
   * no keys; (2) keys, with cleartext sent and accepted; (3) cleartext only accepted; (4) no
   * cleartext.
   *
   * @param accept whether to also accept unencrypted messages
   * @param send whether to send unencrypted messages; requires {@code accept}
   */
  public SerfConfig clear(boolean accept, boolean send) {
    return with(
        c -> {
          c.acceptClear = accept;
          c.sendClear = send;
        });
  }

  /**
   * Stores the keys in an existing file that contains a JSON list of base64 keys, primary key
   * first. The file is read at startup, and rewritten with mode 0600 when the keys change.
   */
  public SerfConfig keyringFile(Path file) {
    return with(c -> c.keyringFile = file);
  }

  /**
   * Records the alive members and the Lamport clocks in this file, so that the member can rejoin
   * its cluster after a restart. The file is created if needed, in the same format as Serf's. If it
   * cannot be read or written, the member logs the error and runs without it.
   */
  public SerfConfig snapshot(Path file) {
    return with(c -> c.snapshot = file);
  }

  /**
   * Sets whether the member rejoins its cluster at startup even if its {@link #snapshot} ends with
   * a leave. Off by default, so a member that has left stays out until it is told to join.
   */
  public SerfConfig rejoinAfterLeave(boolean on) {
    return with(c -> c.rejoinAfterLeave = on);
  }

  /**
   * Sets addresses that this member keeps trying in the background whenever no member is alive
   * there. Each is {@code [name/]host[:port]}, and a host name stands for all of its IP addresses.
   * A member that is alone retries after a second or two, and later every minute. Otherwise, it
   * retries after the {@link #reconnectInterval}, and later every 5 to 10 minutes. Members that
   * have left are not contacted, and user events from before the first contact are not delivered.
   *
   * <p>Names are resolved before each attempt, and every 5 to 10 minutes while no seed is missing.
   * The JVM caches addresses for 30 s, or as set by the security property {@code
   * networkaddress.cache.ttl}. Do not set that property to -1, which caches them forever.
   *
   * <p>Seeds that are alive cause no traffic, and some seeds may be down. To find out whether a
   * join succeeded, use {@link Serf#join} instead.
   */
  public SerfConfig seeds(List<String> addresses) {
    addresses.forEach(ResolvedSeeds::requireWellFormed);
    var copied = List.copyOf(addresses);
    return with(c -> c.seeds = copied);
  }

  /**
   * Sets whether this member keeps looking for seeds, and for the last 256 members that it reaped
   * after the {@link #reconnectTimeout}, for 7 days. This reunites a cluster even after a long
   * partition, which Serf does not do. On by default. Turn it off if the addresses of former
   * members may be reassigned to another cluster that has no encryption key of its own.
   */
  public SerfConfig rejoinForever(boolean on) {
    return settings(settings.withRejoinForever(on));
  }

  /** Sets the version of Serf's protocol, from 2 to 5. The default is the newest version. */
  public SerfConfig protocol(int version) {
    return with(c -> c.protocol = version);
  }

  /** Sets the memberlist label, of at most 255 bytes. Messages with another label are dropped. */
  public SerfConfig label(String label) {
    return with(c -> c.label = label);
  }

  /** Sets whether to compress messages when that makes them smaller. On by default. */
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
   * Accepts members and messages only from these networks, each a CIDR range such as {@code
   * 10.0.0.0/8} or a single IP address. The default, an empty list, allows all addresses.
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
   * Sets whether to accept gossip only from the IP addresses of members, and pings only if their
   * reply address is their source address. Off by default, because it does not work with NAT.
   */
  public SerfConfig strictSources(boolean on) {
    return with(c -> c.allowedSources = new AllowedSources(c.allowedSources.allowed(), on));
  }

  /** Sets how soon and how much to gossip. {@link Pacing#SERF} matches Serf's behavior. */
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
   * Sets whether to batch member events, and user events that allow it. A batch is delivered after
   * 1 s without a new event, or after at most 3 s. Off by default, but on in Serf's agent.
   */
  public SerfConfig coalesce(boolean on) {
    return settings(settings.withCoalesce(on));
  }

  /**
   * Sets how long to wait for a leave, force-leave or tag change to be broadcast; 5 s by default.
   */
  public SerfConfig broadcastTimeout(Duration timeout) {
    return settings(settings.withBroadcastTimeout(timeout));
  }

  /** Sets how long {@link Serf#leave()} waits for the leave to propagate; 1 s by default. */
  public SerfConfig leavePropagateDelay(Duration delay) {
    return settings(settings.withLeavePropagateDelay(delay));
  }

  /** Sets how often to try to reconnect to a failed member; every 30 s by default. */
  public SerfConfig reconnectInterval(Duration interval) {
    return settings(settings.withReconnectInterval(interval));
  }

  /** Sets how long a failed member is kept before it is reaped; 24 hours by default. */
  public SerfConfig reconnectTimeout(Duration timeout) {
    return settings(settings.withReconnectTimeout(timeout));
  }

  /** Sets how long a member that has left is kept before it is reaped; 24 hours by default. */
  public SerfConfig tombstoneTimeout(Duration timeout) {
    return settings(settings.withTombstoneTimeout(timeout));
  }

  /** Limits the name and payload of outgoing user events; 512 bytes by default, at most 9,216. */
  public SerfConfig userEventSizeLimit(int bytes) {
    return settings(settings.withUserEventSizeLimit(bytes));
  }

  /** Limits the size of outgoing queries, including the envelope; 1,024 bytes by default. */
  public SerfConfig querySizeLimit(int bytes) {
    return settings(settings.withQuerySizeLimit(bytes));
  }

  /** Limits the size of outgoing responses, including the envelope; 1,024 bytes by default. */
  public SerfConfig queryResponseSizeLimit(int bytes) {
    return settings(settings.withQueryResponseSizeLimit(bytes));
  }

  /**
   * Sets whether the cluster votes when two members have the same name. The member that loses
   * {@linkplain Serf#stopped() stops}. On by default. If it is off, both members keep running, and
   * the cluster alternates between them.
   */
  public SerfConfig nameConflictResolution(boolean on) {
    return settings(settings.withNameConflictResolution(on));
  }

  /**
   * Sets whether to estimate round-trip times from network coordinates. On by default. Coordinates
   * account for most of the memory that is needed per known member.
   */
  public SerfConfig coordinates(boolean on) {
    return settings(settings.withCoordinates(on));
  }

  /**
   * Sets the destination of log messages. The default is the {@link System.Logger} named {@code
   * io.kserf}. The log is called from any thread, including the event loop, so it must not block.
   */
  public SerfConfig log(Log log) {
    return with(c -> c.log = log);
  }

  /** Sets the destination of metrics. It is called on the event loop, so it must not block. */
  public SerfConfig telemetry(Telemetry telemetry) {
    return with(c -> c.telemetry = telemetry);
  }

  /**
   * Runs the member on a loop of this NIO group instead of its own thread. Shut the group down
   * after closing its members. Thousands of members in one process should share a few threads and
   * their {@link #identities}. Each member needs two file descriptors, and briefly more during a
   * push/pull.
   */
  public SerfConfig eventLoopGroup(EventLoopGroup group) {
    return with(c -> c.eventLoopGroup = group);
  }

  /**
   * Shares the names, addresses and tags of known members with the other members in this process
   * that use the same interner, which saves memory. By default, nothing is shared.
   */
  public SerfConfig identities(IdentityInterner shared) {
    return with(c -> c.identities = shared);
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
    var preset = withTcpTimeout(SwimConfig.of(profile, memberName, advertised));
    return (failureTimeout == null ? preset : preset.withFailureTimeout(failureTimeout))
        .withProtocol(protocol)
        .withWireOptions(wireOptions())
        .withAllowedSources(allowedSources)
        .withPacing(pacing)
        .withExtendedDetection(extendedDetection);
  }

  private SwimConfig withTcpTimeout(SwimConfig preset) {
    if (tcpTimeout == null) {
      return preset;
    }
    Timing timing = preset.timing();
    return new SwimConfig(
        preset.name(),
        preset.advertise(),
        preset.protocolCurrent(),
        preset.wireOptions(),
        new Timing(
            tcpTimeout,
            timing.indirectChecks(),
            timing.retransmitMult(),
            timing.suspicionMult(),
            timing.suspicionMaxTimeoutMult(),
            timing.pushPullInterval(),
            timing.probeInterval(),
            timing.probeTimeout(),
            timing.awarenessMaxMultiplier(),
            timing.gossipInterval(),
            timing.gossipNodes(),
            timing.gossipToTheDeadTime()),
        preset.allowedSources(),
        preset.pacing(),
        preset.detection());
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
