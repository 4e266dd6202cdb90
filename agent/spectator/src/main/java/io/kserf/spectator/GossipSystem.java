package io.kserf.spectator;

import io.kserf.serf.wire.PushPullState;
import io.kserf.swim.MalformedMessageException;
import io.kserf.swim.wire.Message;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** A product whose members gossip with HashiCorp's memberlist. */
public enum GossipSystem {
  /** Serf, and the products that embed it: Consul and Nomad. */
  SERF(7946),
  /** Prometheus Alertmanager. Its silences and notifications are not read. */
  ALERTMANAGER(9094),
  /** Any other product that uses memberlist, such as MetalLB, Loki, Mimir or Tempo. */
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
   * Returns Serf's part of a member's answer, or an empty state for other products.
   *
   * @throws MalformedMessageException if the member is expected to run Serf but does not
   */
  PushPullState serfStateIn(Message.PushPull answer) {
    if (this != SERF) {
      return NO_SERF_STATE;
    }
    byte[] state = answer.userState();
    if (state.length == 0 || state[0] != PushPullState.TYPE) {
      throw new MalformedMessageException(
          "the peer uses memberlist but does not run Serf (kserf members reads such clusters with -as=alertmanager or -as=memberlist)");
    }
    return PushPullState.decodeRemote(answer.userState());
  }
}
