package io.kserf.spectator;

import io.kserf.serf.wire.PushPullState;
import io.kserf.swim.MalformedMessageException;
import io.kserf.swim.wire.Message;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** A system whose members gossip by HashiCorp's memberlist. */
public enum GossipSystem {
  /** Also Consul and Nomad. */
  SERF(7946),
  /** Prometheus's Alertmanager. Its silences and notifications are not read. */
  ALERTMANAGER(9094),
  /** Any other system with plain memberlist, such as MetalLB. */
  MEMBERLIST(7946);

  private static final PushPullState NO_SERF_STATE =
      new PushPullState(0, 0, 0, Map.of(), List.of(), 0, List.of());

  private final int defaultPort;

  GossipSystem(int defaultPort) {
    this.defaultPort = defaultPort;
  }

  public String text() {
    return name().toLowerCase(Locale.ROOT);
  }

  public int defaultPort() {
    return defaultPort;
  }

  /**
   * Serf's part of a member's answer; an empty one for other systems.
   *
   * @throws MalformedMessageException if the member should run Serf, and does not
   */
  PushPullState serfStateIn(Message.PushPull answer) {
    if (this != SERF) {
      return NO_SERF_STATE;
    }
    byte[] state = answer.userState();
    if (state.length == 0 || state[0] != PushPullState.TYPE) {
      throw new MalformedMessageException("it is a member of a cluster, but does not run Serf");
    }
    return PushPullState.decodeRemote(answer.userState());
  }
}
