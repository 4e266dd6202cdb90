package io.kserf.swim;

import io.kserf.swim.instance.Swim;
import io.kserf.swim.runtime.CompletionHandler;
import io.kserf.swim.runtime.Network;
import io.kserf.swim.table.Member;
import io.kserf.swim.wire.Compound;
import io.kserf.swim.wire.Message;
import io.kserf.swim.wire.MessageCodec;
import io.kserf.swim.wire.PacketCodec;
import io.kserf.swim.wire.StreamCodec;
import io.kserf.swim.wire.StreamRole;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * One instance, {@code self}, controlled by a test: the test supplies all input from the network,
 * all output is recorded, and time advances only when the test advances it.
 */
public final class Instance implements Network {
  public static final Address ADDRESS = Address.ipv4(10, 0, 0, 1, 7946);
  public static final byte[] VERSIONS = {1, 5, 2, 2, 5, 5};
  public static final byte[] META = {(byte) 0xff, (byte) 0x80};

  public final ManualTime time = new ManualTime();
  public final RecordingDelegate delegate = new RecordingDelegate();
  public final CountingTelemetry telemetry = new CountingTelemetry();
  public final List<String> log = new ArrayList<>();
  public final List<Sent> sent = new ArrayList<>();
  public final List<Exchange> exchanges = new ArrayList<>();
  public final Swim swim;
  private final PacketCodec packets;
  private final StreamCodec streams;
  private final Map<Address, SwimException> sendFailures = new HashMap<>();
  private Predicate<Address> answersPings = to -> false;

  /** A datagram that was sent, and the messages in it. */
  public record Sent(Address to, byte[] datagram, List<Message> messages) {}

  /** A stream that the instance opened. */
  public record Exchange(
      Address to, Message request, Duration timeout, CompletionHandler<byte[]> reply) {}

  public Instance(Consumer<SwimSettings> change, Keyring keyring) {
    SwimSettings settings = SwimSettings.lan("self", ADDRESS);
    change.accept(settings);
    SwimConfig config = settings.build();
    var random = new Random(1);
    packets =
        new PacketCodec(
            config.wireOptions().label(), config.wireOptions().compression(), keyring, random);
    streams =
        new StreamCodec(
            config.wireOptions().label(), config.wireOptions().compression(), keyring, random);
    swim =
        new Swim(
            config,
            keyring,
            this,
            time,
            delegate,
            (level, message) -> log.add(level + " " + message.get()),
            telemetry,
            settings.identities,
            new Random(42),
            new Random(43));
  }

  /** Starts an instance with the LAN profile. */
  public static Instance started() {
    return started(settings -> {});
  }

  public static Instance started(Consumer<SwimSettings> change) {
    return started(change, Keyring.disabled());
  }

  public static Instance started(Consumer<SwimSettings> change, Keyring keyring) {
    var instance = new Instance(change, keyring);
    instance.swim.start(0);
    return instance;
  }

  /** Answers every direct ping after one millisecond, as if all members were healthy. */
  public Instance withHealthyPeers() {
    answerPings(to -> true);
    return this;
  }

  /** Lets these members answer direct pings after a millisecond. */
  public void answerPings(Predicate<Address> members) {
    answersPings = members;
  }

  /** Makes every packet to {@code to} fail locally. */
  public void failSending(Address to, SwimException cause) {
    sendFailures.put(to, cause);
  }

  @Override
  public void send(Address to, byte[] datagram) {
    if (sendFailures.containsKey(to)) {
      throw sendFailures.get(to);
    }
    var messages = open(datagram);
    sent.add(new Sent(to, datagram, messages));
    for (Message message : messages) {
      if (answersPings.test(to) && message instanceof Message.Ping ping) {
        time.after(1_000_000, () -> receive(to, new Message.Ack(ping.seqNo(), null)));
      }
    }
  }

  @Override
  public void exchange(
      Address to, byte[] request, Duration timeout, CompletionHandler<byte[]> reply) {
    exchanges.add(new Exchange(to, streams.decode(request, StreamRole.CLIENT), timeout, reply));
  }

  /** Delivers a packet with these messages. */
  public void receive(Address from, Message... messages) {
    List<byte[]> encoded = Stream.of(messages).map(MessageCodec::encode).toList();
    swim.onDatagram(from, packets.encode(Compound.packet(encoded), false));
  }

  /** Delivers a packet with one message from an arbitrary address. */
  public void receive(Message message) {
    receive(address(99), message);
  }

  /** Delivers a stream. Returns the reply, or null if the stream was closed without a reply. */
  public Message receiveStream(Message request) {
    return receiveStream(address(99), request);
  }

  public Message receiveStream(Address from, Message request) {
    byte[] answer = swim.onStream(from, streams.encode(request, StreamRole.CLIENT));
    return answer == null ? null : openAnswer(answer);
  }

  /** Decodes this member's answer to a stream. */
  public Message openAnswer(byte[] answer) {
    return streams.decode(answer, StreamRole.SERVER);
  }

  /** Delivers the peer's reply to a stream. */
  public void answer(Exchange exchange, Message answer) {
    exchange.reply.succeeded(streams.encode(answer, StreamRole.SERVER));
  }

  /** Adds members at 10.0.0.N, with incarnation 1 and the newest protocol. */
  public void addMembers(int... numbers) {
    for (int number : numbers) {
      receive(alive(number, 1));
    }
  }

  /** The state of a member, or {@code unknown}. */
  public String stateOf(String name) {
    Member member = swim.member(name);
    return member == null
        ? "unknown"
        : member.state().name().toLowerCase(Locale.ROOT) + "@" + member.incarnation();
  }

  /** All messages of a kind that were sent, in order. */
  public <T extends Message> List<T> sent(Class<T> kind) {
    return sent.stream()
        .flatMap(packet -> packet.messages.stream())
        .filter(kind::isInstance)
        .map(kind::cast)
        .toList();
  }

  /** Returns each message that is queued for gossip, as piggybacked on the reply to a ping. */
  public List<Message> gossiped() {
    sent.clear();
    receive(ADDRESS, new Message.Ping(1, "", ADDRESS.ip(), ADDRESS.port(), "self"));
    return sent.getLast().messages.stream().skip(1).toList();
  }

  /** The messages of a datagram that this member sent. */
  public List<Message> open(byte[] datagram) {
    var messages = new ArrayList<Message>();
    packets.decode(
        datagram,
        new PacketCodec.Sink() {
          @Override
          public void onMessage(Message message) {
            messages.add(message);
          }

          @Override
          public void onMalformed(MalformedMessageException cause) {
            throw new AssertionError("this member sent a malformed packet", cause);
          }
        });
    return messages;
  }

  public static Address address(int number) {
    return Address.ipv4(10, 0, 0, number, 7946);
  }

  public static String name(int number) {
    return "m" + number;
  }

  public static Message.Alive alive(int number, long incarnation) {
    return alive(name(number), address(number), incarnation, META);
  }

  public static Message.Alive alive(String name, Address address, long incarnation, byte[] meta) {
    return new Message.Alive(incarnation, name, address.ip(), address.port(), meta, VERSIONS);
  }

  public static Message.Suspect suspect(int number, long incarnation, String from) {
    return new Message.Suspect(incarnation, name(number), from);
  }

  public static Message.Dead dead(int number, long incarnation) {
    return dead(number, incarnation, "m98");
  }

  public static Message.Dead dead(int number, long incarnation, String from) {
    return new Message.Dead(incarnation, name(number), from);
  }

  public static Message.Dead left(int number, long incarnation) {
    return new Message.Dead(incarnation, name(number), name(number));
  }

  /** The lines of the log that contain a text. */
  public Stream<String> logged(String text) {
    return log.stream().filter(line -> line.contains(text));
  }
}
