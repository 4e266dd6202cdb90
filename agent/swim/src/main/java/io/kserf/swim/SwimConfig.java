package io.kserf.swim;

import java.time.Duration;

/**
 * Settings of membership.
 *
 * @param name this member's name
 * @param advertise the address that others reach it at; IPv4 in its 4-byte form
 * @param protocolCurrent the delegate's (Serf's) protocol in use, index 5 of the version bytes
 * @param wireOptions how messages become packets
 * @param timing intervals, timeouts and numbers of peers
 * @param allowedSources the addresses to accept messages from
 * @param pacing how soon and how much to gossip; memberlist has no such setting
 * @param detection how failures are detected; memberlist has no such setting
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

  /** Timing presets, with Serf's numbers for the first three. */
  public enum Profile {
    /** One data centre. */
    LAN(5_000),
    /** Members far from each other. */
    WAN(25_000),
    /** One machine. */
    LOCAL(4_000),
    /**
     * Up to about 50 members in one good network, which none of them loses for half a second: a
     * crash is noticed within a second. Serf has no such profile. Members with other profiles may
     * be in the same cluster: each uses its own timeouts.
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
   * How often a broadcast is sent in a cluster of this size: memberlist's number, or {@link
   * Pacing#minRetransmits} if that is higher, but then at most once for each member.
   */
  public int retransmits(int members) {
    int asSerf = timing.retransmitMult() * (int) Math.ceil(Math.log10(members + 1.0));
    return Math.max(asSerf, Math.min(members, pacing.minRetransmits()));
  }

  /**
   * The six protocol numbers that this member announces, {@code min, max, current} of memberlist
   * and of Serf. All of Serf's protocols use memberlist's protocol 2.
   */
  public byte[] versions() {
    return new byte[] {1, 5, 2, 2, 5, (byte) protocolCurrent};
  }
}
