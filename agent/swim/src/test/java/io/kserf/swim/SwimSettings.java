package io.kserf.swim;

import io.kserf.swim.table.Identities;
import java.time.Duration;

/** The LAN's settings, of which a test changes those that it needs. */
public final class SwimSettings {
  private final SwimConfig config;
  private final Timing lan;
  public String name;
  public Address address;

  /** Serf's, because most tests check at which tick something is sent. */
  public Pacing pacing = Pacing.SERF;

  public Identities identities = Identities.unshared();
  public AllowedSources allowedSources = AllowedSources.OPEN;

  public boolean compression = false;
  public String label = "";
  public int udpBufferSize;
  int indirectChecks;
  public int gossipNodes;
  int suspicionMult;
  public boolean tcpPings;
  public Duration probeInterval;
  public Duration pushPullInterval;
  public Duration deadNodeReclaimTime;

  private SwimSettings(String name, Address address) {
    this.name = name;
    this.address = address;
    this.config = SwimConfig.of(SwimConfig.Profile.LAN, name, address);
    this.lan = config.timing();
    udpBufferSize = config.wireOptions().udpBufferSize();
    indirectChecks = lan.indirectChecks();
    gossipNodes = lan.gossipNodes();
    suspicionMult = lan.suspicionMult();
    tcpPings = lan.tcpPings();
    probeInterval = lan.probeInterval();
    pushPullInterval = lan.pushPullInterval();
    deadNodeReclaimTime = lan.deadNodeReclaimTime();
  }

  public static SwimSettings lan(String name, Address address) {
    return new SwimSettings(name, address);
  }

  /** Neither probes nor gossips: whatever is sent is an answer. */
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
        pacing);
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
        lan.gossipToTheDeadTime(),
        tcpPings,
        deadNodeReclaimTime,
        lan.failureTimeout());
  }
}
