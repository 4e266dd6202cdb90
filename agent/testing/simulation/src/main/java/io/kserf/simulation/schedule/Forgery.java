package io.kserf.simulation.schedule;

import io.kserf.serf.wire.JoinIntent;
import io.kserf.serf.wire.KeyRequest;
import io.kserf.serf.wire.LeaveIntent;
import io.kserf.serf.wire.PastEvents;
import io.kserf.serf.wire.PushPullState;
import io.kserf.serf.wire.QueryFilter;
import io.kserf.serf.wire.QueryMessage;
import io.kserf.serf.wire.QueryResponse;
import io.kserf.serf.wire.RelayMessage;
import io.kserf.serf.wire.SerfMessage;
import io.kserf.serf.wire.Tags;
import io.kserf.serf.wire.UserEventMessage;
import io.kserf.simulation.cluster.VirtualCluster;
import io.kserf.swim.Address;
import io.kserf.swim.Keyring;
import io.kserf.swim.wire.Compound;
import io.kserf.swim.wire.Message;
import io.kserf.swim.wire.Message.NodeState;
import io.kserf.swim.wire.MessageCodec;
import io.kserf.swim.wire.PacketCodec;
import io.kserf.swim.wire.StreamCodec;
import io.kserf.swim.wire.StreamRole;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;

/**
 * Forges messages of every kind, about real and invented members, with the numbers and names that
 * are most likely to do harm.
 */
final class Forgery {
  private static final byte[] VERSIONS = {1, 5, 2, 2, 5, 5};

  private final Address address;
  private final VirtualCluster cluster;
  private final LongSupplier epochMicros;
  private final RandomGenerator random;
  private final Keyring keyring;

  Forgery(
      Address address, VirtualCluster cluster, LongSupplier epochMicros, RandomGenerator random) {
    this.address = address;
    this.cluster = cluster;
    this.epochMicros = epochMicros;
    this.random = random;
    this.keyring =
        cluster.isEncrypted()
            ? new Keyring(List.of(ScheduleKeys.key(0), ScheduleKeys.key(1)))
            : Keyring.disabled();
  }

  /** The codec for the attacker's packets. */
  PacketCodec packets() {
    return new PacketCodec("", true, keyring, random);
  }

  /** An alive message that makes the attacker a member. */
  byte[] introduction() {
    return encode(MessageCodec.encode(alive("attacker", address, 1, anyTags())));
  }

  /** One forged message, or many in one packet. */
  byte[] datagram() {
    return switch (random.nextInt(16)) {
      case 0 -> encode(compound(255));
      case 1 -> encode(Compound.of(List.of(compound(3), compound(3))));
      case 2 -> encode(damaged());
      default -> encode(compound(1 + random.nextInt(4)));
    };
  }

  private byte[] encode(byte[] packet) {
    return packets().encode(packet, random.nextBoolean());
  }

  private byte[] compound(int parts) {
    // Identical messages compress well, whereas many different messages would not fit into a
    // packet.
    byte[] same = message();
    var messages = new ArrayList<byte[]>();
    for (int i = 0; i < parts; i++) {
      messages.add(parts > 10 && same.length < 200 ? same : message());
      if (messages.stream().mapToInt(message -> message.length + 2).sum() > 30_000) {
        break;
      }
    }
    return Compound.packet(messages);
  }

  /** A hundred members that do not exist. */
  byte[] inventedMembers() {
    var claims = new ArrayList<byte[]>();
    for (int i = 0; i < 100; i++) {
      claims.add(
          MessageCodec.encode(alive("invented-" + anyNumber(), anyAddress(), 1, new byte[0])));
    }
    return encode(Compound.of(claims));
  }

  private byte[] damaged() {
    byte[] message = message();
    message[random.nextInt(message.length)] = (byte) random.nextInt(256);
    return message;
  }

  private byte[] message() {
    return MessageCodec.encode(
        switch (random.nextInt(12)) {
          case 0, 1 -> alive(anyName(), anyAddress(), anyIncarnation(), anyTags());
          case 2, 3 -> new Message.Suspect(anyIncarnation(), anyName(), anyName());
          case 4 -> new Message.Dead(anyIncarnation(), anyName(), anyName());
          case 5 -> left(anyName());
          case 6 -> new Message.Ping(anyNumber(), anyName(), anyAddress().ip(), 7946, anyName());
          case 7 ->
              new Message.IndirectPing(
                  anyNumber(),
                  anyAddress().ip(),
                  7946,
                  anyName(),
                  true,
                  anyAddress().ip(),
                  7946,
                  anyName());
          case 8 ->
              random.nextBoolean()
                  ? new Message.Ack(anyNumber(), new byte[9])
                  : new Message.Nack(anyNumber());
          default -> new Message.User(serfMessage().encode());
        });
  }

  private Message left(String name) {
    return new Message.Dead(anyIncarnation(), name, name);
  }

  private static Message.Alive alive(String name, Address at, long incarnation, byte[] tags) {
    return new Message.Alive(incarnation, name, at.ip(), at.port(), tags, VERSIONS);
  }

  private SerfMessage serfMessage() {
    return switch (random.nextInt(8)) {
      case 0 -> new JoinIntent(anyLamportTime(), anyName());
      case 1 -> new LeaveIntent(anyLamportTime(), anyName(), random.nextBoolean());
      case 2, 3 ->
          new UserEventMessage(
              anyLamportTime(), anyName(), new byte[random.nextInt(100)], random.nextBoolean());
      case 4 -> query(anyName(), null);
      case 5 -> query("_serf_install-key", new KeyRequest(new byte[5]).encode());
      case 6 ->
          new QueryResponse(
              anyLamportTime(), anyNumber(), anyName(), random.nextInt(2), new byte[3]);
      default ->
          new RelayMessage(
              anyAddress().ip(),
              7946,
              "",
              anyName(),
              new JoinIntent(anyLamportTime(), anyName()).encode());
    };
  }

  private QueryMessage query(String name, byte @org.jspecify.annotations.Nullable [] payload) {
    List<byte[]> filters = List.of(new QueryFilter.Tag("host", "([a-z]*){999}|n").encode());
    return new QueryMessage(
        anyLamportTime(),
        anyNumber(),
        anyAddress().ip(),
        7946,
        anyName(),
        random.nextBoolean() ? filters : null,
        random.nextInt(4),
        random.nextInt(256),
        random.nextBoolean() ? Long.MAX_VALUE : 1_000_000_000,
        name,
        payload);
  }

  /** A push/pull with false members and false Lamport times. */
  byte[] pushPull() {
    var nodes = new ArrayList<NodeState>();
    for (int i = random.nextInt(50); i >= 0; i--) {
      Address at = anyAddress();
      nodes.add(
          new NodeState(
              anyName(),
              at.ip(),
              at.port(),
              anyTags(),
              anyIncarnation(),
              random.nextInt(5),
              VERSIONS));
    }
    long time = anyLamportTime();
    var state =
        new PushPullState(
            anyLamportTime(),
            anyLamportTime(),
            anyLamportTime(),
            Map.of(anyName() + "", time),
            List.of(anyName()),
            512,
            List.of(
                new PastEvents(
                    anyLamportTime(), List.of(new PastEvents.PastEvent(anyName(), new byte[9])))));
    return new StreamCodec("", true, keyring, random)
        .encode(
            new Message.PushPull(random.nextBoolean(), nodes, state.encode()), StreamRole.CLIENT);
  }

  /**
   * Usually a real member's name. Otherwise a name with a colliding {@link String#hashCode()}, or
   * an invalid name.
   */
  private String anyName() {
    return switch (random.nextInt(8)) {
      case 0 -> {
        var colliding = new StringBuilder();
        for (int i = 0; i < 16; i++) {
          colliding.append(random.nextBoolean() ? "Aa" : "BB");
        }
        yield colliding.toString();
      }
      case 1 -> random.nextBoolean() ? "10.0.0.1" : "x".repeat(5_000);
      default -> cluster.host(random.nextInt(cluster.hosts().size())).name();
    };
  }

  /** Usually a real member's address, because other addresses are easy to detect. */
  private Address anyAddress() {
    return random.nextInt(4) == 0
        ? address
        : cluster.host(random.nextInt(cluster.hosts().size())).address();
  }

  private byte[] anyTags() {
    return Tags.encode(Map.of("host", random.nextBoolean() ? "forged" : "x".repeat(400)));
  }

  /** Current and outdated incarnations, and both ends of the range. */
  private long anyIncarnation() {
    long limit = epochMicros.getAsLong() / 1_000_000;
    long[] extremes = {
      0, 1, 2, 3, limit - 1, limit, limit + 1, 1L << 31, (1L << 31) + 1, 3L << 30, (1L << 32) - 1
    };
    return extremes[random.nextInt(extremes.length)];
  }

  private long anyLamportTime() {
    long limit = epochMicros.getAsLong();
    long[] extremes = {0, 1, 5, 600, limit - 1_000, limit, limit + 1_000, 1L << 62, Long.MAX_VALUE};
    return extremes[random.nextInt(extremes.length)];
  }

  private long anyNumber() {
    return random.nextInt() & 0xffff_ffffL;
  }
}
