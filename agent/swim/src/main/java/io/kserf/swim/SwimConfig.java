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
 */
public record SwimConfig(
    String name,
    Address advertise,
    int protocolCurrent,
    WireOptions wireOptions,
    Timing timing,
    AllowedSources allowedSources,
    Pacing pacing) {

  /** Timing presets, with Serf's numbers for the first three. */
  public enum Profile {
    /** One data centre. */
    LAN,
    /** Members far from each other. */
    WAN,
    /** One machine. */
    LOCAL,
    /**
     * Up to about 50 members in one good network, which none of them loses for half a second: a
     * crash is noticed within a second. Serf has no such profile. Members with other profiles may
     * be in the same cluster: each uses its own timeouts.
     */
    FAST
  }

  public static SwimConfig of(Profile profile, String name, Address advertise) {
    return new SwimConfig(
        name,
        advertise,
        5,
        WireOptions.SERF,
        Timing.of(profile),
        AllowedSources.OPEN,
        Pacing.EAGER);
  }

  public SwimConfig withProtocol(int current) {
    return new SwimConfig(name, advertise, current, wireOptions, timing, allowedSources, pacing);
  }

  public SwimConfig withWireOptions(WireOptions other) {
    return new SwimConfig(name, advertise, protocolCurrent, other, timing, allowedSources, pacing);
  }

  public SwimConfig withAllowedSources(AllowedSources other) {
    return new SwimConfig(name, advertise, protocolCurrent, wireOptions, timing, other, pacing);
  }

  /** Replaces the profile's {@link Timing#failureTimeout}. */
  public SwimConfig withFailureTimeout(Duration timeout) {
    return new SwimConfig(
        name,
        advertise,
        protocolCurrent,
        wireOptions,
        timing.withFailureTimeout(timeout),
        allowedSources,
        pacing);
  }

  public SwimConfig withPacing(Pacing other) {
    return new SwimConfig(
        name, advertise, protocolCurrent, wireOptions, timing, allowedSources, other);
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
