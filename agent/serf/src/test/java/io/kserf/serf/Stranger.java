package io.kserf.serf;

import io.kserf.serf.wire.PushPullState;
import io.kserf.serf.wire.QueryMessage;
import io.kserf.serf.wire.SerfMessage;
import io.kserf.serf.wire.Tags;
import io.kserf.swim.Address;
import io.kserf.swim.Keyring;
import io.kserf.swim.MalformedMessageException;
import io.kserf.swim.wire.Message;
import io.kserf.swim.wire.MessageCodec;
import io.kserf.swim.wire.PacketCodec;
import io.kserf.swim.wire.StreamCodec;
import io.kserf.swim.wire.StreamRole;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/**
 * A member that the test controls: it answers pings, sends what the test wants, and records what it
 * receives.
 */
public final class Stranger implements SerfTestCluster.Peer {
  public static final Address ADDRESS = Address.ipv4(10, 0, 0, 99, 7946);

  private final PacketCodec packets =
      new PacketCodec("", false, Keyring.disabled(), new SplittableRandom(1));
  private final StreamCodec streams =
      new StreamCodec("", false, Keyring.disabled(), new SplittableRandom(1));
  private final SerfTestCluster.Node node;
  private final List<SerfMessage> received = new ArrayList<>();

  private Stranger(SerfTestCluster.Node node) {
    this.node = node;
  }

  /** Creates a stranger that only sends. */
  public static Stranger to(SerfTestCluster.Node node) {
    return new Stranger(node);
  }

  /** Creates a member that {@code node} considers alive. */
  public static Stranger among(SerfTestCluster cluster, SerfTestCluster.Node node) {
    return among(cluster, node, 5);
  }

  /**
   * @param maxProtocol the highest memberlist protocol version that the member claims to support
   */
  public static Stranger among(
      SerfTestCluster cluster, SerfTestCluster.Node node, int maxProtocol) {
    var stranger = new Stranger(node);
    cluster.connect(ADDRESS, stranger);
    stranger.send(
        new Message.Alive(
            1,
            "stranger",
            ADDRESS.ip(),
            ADDRESS.port(),
            Tags.encode(Map.of()),
            new byte[] {1, (byte) maxProtocol, 2, 2, 5, 5}));
    return stranger;
  }

  /** Claims that this address belongs to a member of this name. */
  public void claim(String name) {
    send(
        new Message.Alive(
            1,
            name,
            ADDRESS.ip(),
            ADDRESS.port(),
            Tags.encode(Map.of()),
            new byte[] {1, 5, 2, 2, 5, 5}));
  }

  /** Returns the query {@code load} from a stranger, with a timeout of one second. */
  public static QueryMessage query(int flags, int relayFactor, @Nullable List<byte[]> filters) {
    return new QueryMessage(
        5,
        1,
        ADDRESS.ip(),
        ADDRESS.port(),
        "asker",
        filters,
        flags,
        relayFactor,
        1_000_000_000,
        "load",
        null);
  }

  public void send(SerfMessage message) {
    send(message.encode());
  }

  public void send(byte[] serfMessage) {
    send(new Message.User(serfMessage));
  }

  /** Starts a push/pull that lists no members. */
  public void pushPull(PushPullState state) {
    node.serf.onStream(
        ADDRESS,
        streams.encode(new Message.PushPull(false, List.of(), state.encode()), StreamRole.CLIENT));
  }

  private void send(Message message) {
    node.serf.onDatagram(ADDRESS, packets.encode(MessageCodec.encode(message), false));
  }

  /** Returns all received Serf messages of one type. */
  public <T extends SerfMessage> List<T> received(Class<T> type) {
    return received.stream().filter(type::isInstance).map(type::cast).toList();
  }

  @Override
  public void onDatagram(Address from, byte[] datagram) {
    packets.decode(
        datagram,
        new PacketCodec.Sink() {
          @Override
          public void onMessage(Message message) {
            switch (message) {
              case Message.Ping ping -> send(new Message.Ack(ping.seqNo(), null));
              case Message.User user -> received.add(SerfMessage.decode(user.payload()));
              default -> {}
            }
          }

          @Override
          public void onMalformed(MalformedMessageException cause) {
            throw cause;
          }
        });
  }

  @Override
  public byte @Nullable [] onStream(Address from, byte[] request) {
    return streams.decode(request, StreamRole.CLIENT) instanceof Message.Ping ping
        ? streams.encode(new Message.Ack(ping.seqNo(), null), StreamRole.SERVER)
        : null;
  }
}
