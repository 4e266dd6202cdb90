package io.kserf.benchmarks;

import io.kserf.serf.wire.SerfMessage;
import io.kserf.serf.wire.UserEventMessage;
import io.kserf.swim.Address;
import io.kserf.swim.wire.Compound;
import io.kserf.swim.wire.Message;
import io.kserf.swim.wire.MessageCodec;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A typical packet while members are joining and leaving: ten alive messages, two suspicions and a
 * user event, optionally piggybacked on a ping. HashiCorp's agents sent each of these messages, but
 * not in one packet, because the recorded clusters are small.
 */
final class TypicalPacket {
  /** The member that the ping is for. */
  static final String RECEIVER = "beta";

  static final Address RECEIVER_ADDRESS = Address.ipv4(127, 0, 1, 2, 7946);

  /** The source of the packet, which is the address of the member alpha. */
  static final Address SENDER_ADDRESS = Address.ipv4(127, 0, 1, 1, 7946);

  private static final List<String> ALIVE =
      List.of(
          "alpha", "gamma", "node-a", "node-b", "node-c", "e16-a", "e16-b", "e16-c", "loc-a",
          "loc-c");
  private static final List<String> SUSPECTS = List.of("gamma", "e16-c");
  private static final String EVENT = "deploy";
  private static final int USER_EVENT = 3;

  private final Message ping;
  private final List<Message> rumours = new ArrayList<>();

  TypicalPacket() {
    var capture = new Capture();
    this.ping = capture.first(Message.Ping.class, ping -> ping.node().equals(RECEIVER));
    for (String name : ALIVE) {
      rumours.add(capture.first(Message.Alive.class, alive -> alive.node().equals(name)));
    }
    for (String name : SUSPECTS) {
      rumours.add(capture.first(Message.Suspect.class, suspect -> suspect.node().equals(name)));
    }
    rumours.add(capture.first(Message.User.class, TypicalPacket::isTheEvent));
  }

  private static boolean isTheEvent(Message.User user) {
    return user.payload()[0] == USER_EVENT
        && SerfMessage.decode(user.payload()) instanceof UserEventMessage event
        && event.name().equals(EVENT);
  }

  /** Returns a gossip packet. */
  byte[] gossip(PacketLayers layers) {
    return layers.codec().encode(compoundOf(rumours.stream()), true);
  }

  /** Returns the same gossip, piggybacked on a ping. */
  byte[] ping(PacketLayers layers) {
    return layers
        .codec()
        .encode(compoundOf(Stream.concat(Stream.of(ping), rumours.stream())), false);
  }

  /**
   * Returns a sequence of gossip packets. Each contains only messages that are new to a member that
   * has received the earlier packets.
   */
  List<byte[]> newGossip(PacketLayers layers, int count) {
    var codec = layers.codec();
    return compounds(count).stream().map(compound -> codec.encode(compound, true)).toList();
  }

  /**
   * Returns the gossip as {@code count} compounds without outer layers. The incarnations and
   * Lamport times increase by 1 with each compound.
   */
  List<byte[]> compounds(int count) {
    return IntStream.rangeClosed(1, count)
        .mapToObj(steps -> compoundOf(rumours.stream().map(rumour -> laterBy(steps, rumour))))
        .toList();
  }

  private static Message laterBy(int steps, Message message) {
    return switch (message) {
      case Message.Alive m ->
          new Message.Alive(
              m.incarnation() + steps, m.node(), m.addr(), m.port(), m.meta(), m.vsn());
      case Message.Suspect m -> new Message.Suspect(m.incarnation() + steps, m.node(), m.from());
      case Message.User m -> new Message.User(laterBy(steps, m.payload()));
      default -> throw new IllegalArgumentException("no rumour: " + message);
    };
  }

  private static byte[] laterBy(int steps, byte[] userEvent) {
    var event = (UserEventMessage) SerfMessage.decode(userEvent);
    return new UserEventMessage(
            event.lamportTime() + steps, event.name(), event.payload(), event.coalesce())
        .encode();
  }

  private static byte[] compoundOf(Stream<Message> messages) {
    return Compound.of(messages.map(MessageCodec::encode).toList());
  }
}
