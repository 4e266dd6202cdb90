package io.kserf.swim;

import java.time.Duration;

/**
 * The settings of the SWIM protocol.
 *
 * @param name the name of this member
 * @param advertise the address at which other members reach this member, with IPv4 in its 4-byte
 *     form
 * @param protocolCurrent the protocol version that the delegate (Serf) uses, which is index 5 of
 *     the version bytes
 * @param wireOptions how messages are encoded as packets
 * @param timing intervals, timeouts and peer counts
 * @param allowedSources the addresses from which messages are accepted
 * @param pacing how soon and how much to gossip. Memberlist has no such setting
 * @param detection how failures are detected. Memberlist has no such setting
 */
public record SwimConfig(
    String name,
    Address advertise,
    int protocolCurrent,
    WireOptions wireOptions,
    Timing timing,
    AllowedSources allowedSources,
    Pacing pacing,
    FailureDetection detection) {

  /** Timing presets. The first three use Serf's values. */
  public enum Profile {
    /** For members in one data centre. */
    LAN(5_000),
    /** For members that are connected over long distances. */
    WAN(25_000),
    /** For members on one machine. */
    LOCAL(4_000),
    /**
     * For up to about 50 members on a reliable network, where no outage lasts half a second. A
     * crash is detected within a second. Serf has no such profile. A cluster can mix profiles,
     * because each member applies its own timeouts.
     */
    FAST(800);

    private final FailureDetection detection;

    Profile(int failureTimeoutMillis) {
      this.detection = new FailureDetection(true, Duration.ofMillis(failureTimeoutMillis));
    }
  }

  public static SwimConfig of(Profile profile, String name, Address advertise) {
    return new SwimConfig(
        name,
        advertise,
        5,
        WireOptions.SERF,
        Timing.of(profile),
        AllowedSources.OPEN,
        Pacing.EAGER,
        profile.detection);
  }

  public SwimConfig withProtocol(int current) {
    return new SwimConfig(
        name, advertise, current, wireOptions, timing, allowedSources, pacing, detection);
  }

  public SwimConfig withWireOptions(WireOptions other) {
    return new SwimConfig(
        name, advertise, protocolCurrent, other, timing, allowedSources, pacing, detection);
  }

  public SwimConfig withAllowedSources(AllowedSources other) {
    return new SwimConfig(
        name, advertise, protocolCurrent, wireOptions, timing, other, pacing, detection);
  }

  public SwimConfig withPacing(Pacing other) {
    return new SwimConfig(
        name, advertise, protocolCurrent, wireOptions, timing, allowedSources, other, detection);
  }

  /** Replaces the profile's {@link FailureDetection#failureTimeout}. */
  public SwimConfig withFailureTimeout(Duration timeout) {
    return withDetection(new FailureDetection(detection.isExtended(), timeout));
  }

  /** Enables or disables {@linkplain FailureDetection extended failure detection}. */
  public SwimConfig withExtendedDetection(boolean isExtended) {
    return withDetection(new FailureDetection(isExtended, detection.failureTimeout()));
  }

  private SwimConfig withDetection(FailureDetection other) {
    return new SwimConfig(
        name, advertise, protocolCurrent, wireOptions, timing, allowedSources, pacing, other);
  }

  /**
   * Returns how many times a broadcast is sent in a cluster of this size. This is memberlist's
   * count, raised to {@link Pacing#minRetransmits} if the cluster has that many members.
   */
  public int retransmits(int members) {
    int asSerf = timing.retransmitMult() * (int) Math.ceil(Math.log10(members + 1.0));
    return Math.max(asSerf, Math.min(members, pacing.minRetransmits()));
  }

  /**
   * Returns the six protocol versions that this member announces: {@code min, max, current} for
   * memberlist, then for Serf. All Serf protocol versions use memberlist protocol 2.
   */
  public byte[] versions() {
    return new byte[] {1, 5, 2, 2, 5, (byte) protocolCurrent};
  }
}
