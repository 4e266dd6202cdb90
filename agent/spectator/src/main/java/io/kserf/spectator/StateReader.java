package io.kserf.spectator;

import io.kserf.node.GossipCredentials;
import io.kserf.node.address.SocketAddresses;
import io.kserf.serf.SerfException;
import io.kserf.swim.Address;
import io.kserf.swim.wire.Message;
import java.net.InetSocketAddress;
import java.security.SecureRandom;
import java.time.Duration;

/**
 * Reads the whole state of a member, as members do among each other, without joining the cluster.
 * Thread-safe.
 */
final class StateReader {
  /** Members give each other 10 s, but there are others to ask. */
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  /**
   * Grafana's products (Loki, Mimir, Tempo) run memberlist over their own transport, which closes
   * any stream that does not start with this byte.
   */
  private static final byte[] GRAFANA_PREFIX = {2};

  private final GossipSystem system;
  private final GossipCredentials credentials;
  private final StreamRequest request;
  private volatile byte[] prefix = {};

  StateReader(SpectatorConfig config) {
    system = config.system();
    credentials = config.credentials();
    request = new StreamRequest(credentials, TIMEOUT, new SecureRandom());
  }

  /**
   * Blocks until it has answered.
   *
   * @throws SerfException with the reason if it does not answer with its state
   */
  Message.PushPull read(Address peer) {
    if (!peer.isDialable()) {
      throw new SerfException("members list an invalid address for it");
    }
    InetSocketAddress socket = SocketAddresses.toSocket(peer);
    byte[] tried = prefix;
    StreamAnswer answer = request.send(tried, SpectatedCluster.REQUEST, socket);
    if (answer instanceof StreamAnswer.Closed
        && system == GossipSystem.MEMBERLIST
        && tried.length == 0
        && request.send(GRAFANA_PREFIX, SpectatedCluster.REQUEST, socket)
            instanceof StreamAnswer.Answered retry) {
      prefix = GRAFANA_PREFIX;
      answer = retry;
    }
    if (answer instanceof StreamAnswer.Answered(Message.PushPull state)) {
      return state;
    }
    throw new SerfException(reason(answer));
  }

  private String reason(StreamAnswer answer) {
    boolean hasKey = credentials.keyring().isEnabled();
    return switch (answer) {
      case StreamAnswer.Answered _ -> "it answers something else than members do";
      case StreamAnswer.UnknownKey _ ->
          hasKey
              ? "gossip is encrypted with another key there"
              : "gossip is encrypted there: a key is needed";
      case StreamAnswer.Rejected(String error, _) ->
          hasKey && error.contains("encryption is not configured")
              ? "gossip is not encrypted there, and a key was given"
              : "it refused: " + error;
      case StreamAnswer.Closed _ ->
          "it closed the connection without an answer (are port, label and system right? It may also use TLS, or accept members only)";
      case StreamAnswer.NotMemberlist(String why) ->
          "no valid answer (does it gossip on this port?): " + why;
      case StreamAnswer.Refused _ -> "connection refused (does an agent run there?)";
      case StreamAnswer.Silent _, StreamAnswer.Hung _ ->
          "no answer in " + TIMEOUT.toSeconds() + " s";
      case StreamAnswer.Broken(String why) -> why;
    };
  }
}
