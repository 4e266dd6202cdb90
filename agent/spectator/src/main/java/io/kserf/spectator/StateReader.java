package io.kserf.spectator;

import io.kserf.node.GossipCredentials;
import io.kserf.node.address.SocketAddresses;
import io.kserf.serf.SerfException;
import io.kserf.swim.Address;
import io.kserf.swim.EncryptionMismatch;
import io.kserf.swim.wire.Message;
import java.net.InetSocketAddress;
import java.security.SecureRandom;
import java.time.Duration;

/**
 * Reads a member's whole state with a push/pull, without joining the cluster. This class is
 * thread-safe.
 */
final class StateReader {
  /** Members wait 10 s for each other, but a spectator can try another member instead. */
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
   * Blocks until the member answers or the timeout expires.
   *
   * @throws SerfException with the reason if the member does not return its state
   */
  Message.PushPull read(Address peer) {
    if (!peer.isDialable()) {
      throw new SerfException("other members list an invalid address for this member");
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
      case StreamAnswer.Answered _ -> "the answer is not the state of a member";
      case StreamAnswer.UnknownKey _ ->
          hasKey
              ? "gossip is encrypted with another key there"
              : "gossip is encrypted there: a key is needed";
      case StreamAnswer.Rejected(String error, _) ->
          hasKey && EncryptionMismatch.of(error) == EncryptionMismatch.RECEIVER_HAS_NO_KEY
              ? "gossip is not encrypted there, and a key was given"
              : "the peer rejected the request: " + error;
      case StreamAnswer.Closed _ ->
          "the peer closed the connection without an answer (check the port, label and system; the peer may also require TLS or accept only members)";
      case StreamAnswer.NotMemberlist(String why) ->
          "no valid answer (is this the gossip port?): " + why;
      case StreamAnswer.Refused _ -> "connection refused (does an agent run there?)";
      case StreamAnswer.Silent _, StreamAnswer.Hung _ ->
          "no answer in " + TIMEOUT.toSeconds() + " s";
      case StreamAnswer.Broken(String why) -> why;
    };
  }
}
