package io.kserf.serf;

import io.kserf.serf.runtime.SerfEngineConfig;
import io.kserf.serf.snapshot.Snapshot;
import io.kserf.swim.Address;
import io.kserf.swim.Keyring;
import io.kserf.swim.Pacing;
import io.kserf.swim.SwimConfig;
import io.kserf.swim.Timing;
import io.kserf.swim.WireOptions;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** The library defaults, which do not coalesce events, with the changes that a test needs. */
public final class TestSettings {
  private SerfEngineConfig settings = SerfEngineConfig.library(Map.of());
  private List<byte[]> keys = List.of();
  private int protocol = 5;
  private boolean silent;
  private WireOptions wireOptions = WireOptions.SERF;
  private Pacing pacing = Pacing.EAGER;
  private Snapshot snapshot = Snapshot.none();

  public TestSettings tags(Map<String, String> value) {
    settings = settings.withTags(value);
    return this;
  }

  public TestSettings coalesce() {
    settings = settings.withCoalesce(true);
    return this;
  }

  public TestSettings userEventSizeLimit(int value) {
    settings = settings.withUserEventSizeLimit(value);
    return this;
  }

  public TestSettings queryResponseSizeLimit(int value) {
    settings = settings.withQueryResponseSizeLimit(value);
    return this;
  }

  public TestSettings withoutCoordinates() {
    settings = settings.withCoordinates(false);
    return this;
  }

  public TestSettings withoutNameConflictResolution() {
    settings = settings.withNameConflictResolution(false);
    return this;
  }

  public TestSettings keys(byte[]... value) {
    keys = List.of(value);
    return this;
  }

  public TestSettings reconnectTimeout(Duration value) {
    settings = settings.withReconnectTimeout(value);
    return this;
  }

  public TestSettings reconnectInterval(Duration value) {
    settings = settings.withReconnectInterval(value);
    return this;
  }

  public TestSettings tombstoneTimeout(Duration value) {
    settings = settings.withTombstoneTimeout(value);
    return this;
  }

  public TestSettings withoutRejoinForever() {
    settings = settings.withRejoinForever(false);
    return this;
  }

  public TestSettings protocol(int value) {
    protocol = value;
    return this;
  }

  public TestSettings packetSize(int bytes) {
    wireOptions = WireOptions.SERF.withPacketSize(bytes);
    return this;
  }

  public TestSettings pacing(Pacing value) {
    pacing = value;
    return this;
  }

  /** Turns off gossip, probes and periodic push/pulls: no broadcast is ever sent. */
  public TestSettings silent() {
    silent = true;
    return this;
  }

  public SwimConfig membership(String name, Address address) {
    SwimConfig lan =
        SwimConfig.of(SwimConfig.Profile.LAN, name, address)
            .withProtocol(protocol)
            .withWireOptions(wireOptions)
            .withExtendedDetection(!silent && !pacing.equals(Pacing.SERF));
    return silent
        ? new SwimConfig(
            name,
            address,
            protocol,
            lan.wireOptions(),
            silent(lan.timing()),
            lan.allowedSources(),
            Pacing.SERF,
            lan.detection())
        : lan.withPacing(pacing);
  }

  private static Timing silent(Timing lan) {
    Duration never = Duration.ofDays(1000);
    return new Timing(
        lan.tcpTimeout(),
        lan.indirectChecks(),
        lan.retransmitMult(),
        lan.suspicionMult(),
        lan.suspicionMaxTimeoutMult(),
        never,
        never,
        lan.probeTimeout(),
        lan.awarenessMaxMultiplier(),
        never,
        lan.gossipNodes(),
        lan.gossipToTheDeadTime());
  }

  public TestSettings snapshot(Snapshot value) {
    snapshot = value;
    return this;
  }

  public Snapshot snapshot() {
    return snapshot;
  }

  public Keyring keyring() {
    return new Keyring(keys);
  }

  public SerfEngineConfig build() {
    return settings;
  }
}
