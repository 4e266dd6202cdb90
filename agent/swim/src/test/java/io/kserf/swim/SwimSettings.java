package io.kserf.swim;

import io.kserf.swim.table.Identities;
import java.time.Duration;

/** The settings of the LAN profile, which a test can override. */
public final class SwimSettings {
  private final SwimConfig config;
  private final Timing lan;
  public String name;
  public Address address;

  /**
   * Defaults to Serf's pacing, because most tests check at which tick a message is sent. {@link
   * Pacing#EAGER} also enables extended failure detection.
   */
  public Pacing pacing = Pacing.SERF;

  public Identities identities = Identities.unshared();
  public AllowedSources allowedSources = AllowedSources.OPEN;

  public boolean compression = false;
  public String label = "";
  public int udpBufferSize;
  int indirectChecks;
  public int gossipNodes;
  int suspicionMult;
  public Duration probeInterval;
  public Duration pushPullInterval;

  private SwimSettings(String name, Address address) {
    this.name = name;
    this.address = address;
    this.config = SwimConfig.of(SwimConfig.Profile.LAN, name, address);
    this.lan = config.timing();
    udpBufferSize = config.wireOptions().udpBufferSize();
    indirectChecks = lan.indirectChecks();
    gossipNodes = lan.gossipNodes();
    suspicionMult = lan.suspicionMult();
    probeInterval = lan.probeInterval();
    pushPullInterval = lan.pushPullInterval();
  }

  public static SwimSettings lan(String name, Address address) {
    return new SwimSettings(name, address);
  }

  /** Disables probes and gossip, so that the instance sends only replies. */
  public void quiet() {
    probeInterval = Duration.ZERO;
    gossipNodes = 0;
  }

  public SwimConfig build() {
    return new SwimConfig(
            name,
            address,
            config.protocolCurrent(),
            new WireOptions(label, compression, udpBufferSize),
            timing(),
            allowedSources,
            pacing,
            config.detection())
        .withExtendedDetection(pacing.equals(Pacing.EAGER));
  }

  private Timing timing() {
    return new Timing(
        lan.tcpTimeout(),
        indirectChecks,
        lan.retransmitMult(),
        suspicionMult,
        lan.suspicionMaxTimeoutMult(),
        pushPullInterval,
        probeInterval,
        lan.probeTimeout(),
        lan.awarenessMaxMultiplier(),
        lan.gossipInterval(),
        gossipNodes,
        lan.gossipToTheDeadTime());
  }
}
