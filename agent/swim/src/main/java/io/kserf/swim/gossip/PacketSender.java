package io.kserf.swim.gossip;

import io.kserf.swim.Address;
import io.kserf.swim.Pacing;
import io.kserf.swim.SwimException;
import io.kserf.swim.runtime.SendFailedException;
import io.kserf.swim.runtime.SwimContext;
import io.kserf.swim.runtime.TransmitRound;
import io.kserf.swim.table.Invariant;
import io.kserf.swim.table.Member;
import io.kserf.swim.table.MemberTable;
import io.kserf.swim.wire.Compound;
import io.kserf.swim.wire.Message;
import io.kserf.swim.wire.PacketCodec;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;

/**
 * Sends datagrams, and fills the remaining room with queued broadcasts. Checksums follow
 * memberlist: receivers of gossip and suspicions get one according to their protocol version, all
 * others only if a member has their IP address as its name.
 */
public final class PacketSender {
  private static final int USER_TYPE_BYTES = 1;
  private static final int USER_OVERHEAD_BYTES = Compound.PART_OVERHEAD_BYTES + USER_TYPE_BYTES;
  private static final int CRC_PROTOCOL = 5;

  /** A checksum, and the headers of UDP and IPv4. */
  private static final int BARE_OVERHEAD_BYTES = 5 + 28;

  /**
   * Up to this size, the table may be searched for an address, even if a forged packet causes it.
   */
  private static final int SMALL_CLUSTER = 1024;

  private final SwimContext context;
  private final MemberTable table;
  private final BroadcastQueue<OutboundMessage> queue;
  private final PacketCodec codec;
  private final AmplificationLimiter amplificationLimiter = new AmplificationLimiter();
  private final CompressionEstimate compressionEstimate = new CompressionEstimate();
  private long lastSentNanos;
  private long rounds;
  private boolean isUserTurn;

  public PacketSender(
      SwimContext context,
      MemberTable table,
      BroadcastQueue<OutboundMessage> queue,
      PacketCodec codec) {
    this.context = context;
    this.table = table;
    this.queue = queue;
    this.codec = codec;
  }

  /**
   * Sends a message, and as many broadcasts as fit.
   *
   * @throws SwimException if it could not be sent; a {@link SendFailedException} if the cause is
   *     the receiver or the path to it
   */
  public void send(Address to, Message message) {
    OutboundMessage outbound = OutboundMessage.encoded(message);
    var parts = new ArrayList<OutboundMessage>();
    parts.add(outbound);
    parts.addAll(broadcasts(to, newRound(), room() - outbound.length()));
    transmit(to, parts, isCrcReceiver(to));
  }

  /** Sends a message as {@link #send} does, but only logs a failure. */
  public void attempt(Address to, Message message) {
    attempt(to, () -> send(to, message));
  }

  /**
   * Sends a reply to an address that was given in a packet. A failure is only logged. Only a known
   * member gets broadcasts as well. At any other address they would amplify a forged packet, and
   * count as sent although no member has received them.
   *
   * @param name the member that has this address according to the packet
   */
  public void reply(Address to, String name, Message message) {
    if (isMember(to, name)) {
      attempt(to, message);
    } else {
      replyToNonMember(to, message);
    }
  }

  private boolean isMember(Address address, String name) {
    Member known = table.find(name);
    return known != null && known.address().equals(address);
  }

  private void replyToNonMember(Address to, Message message) {
    OutboundMessage outbound = OutboundMessage.encoded(message);
    if (takeReplyBudget(to, outbound.length())) {
      attempt(to, () -> transmit(to, List.of(outbound), isCrcReceiver(to)));
    } else {
      context.errors().rateLimited(to);
    }
  }

  private boolean takeReplyBudget(Address to, int messageBytes) {
    int cost = messageBytes + codec.overhead() + BARE_OVERHEAD_BYTES;
    return amplificationLimiter.take(to, cost, context.timers().nowNanos());
  }

  /** See {@code Swim.reserveReply}. */
  public boolean reserveReply(Address to, String name, int payloadBytes) {
    boolean isMember =
        name.isEmpty() ? table.size() <= SMALL_CLUSTER && table.hasAddress(to) : isMember(to, name);
    return isMember || takeReplyBudget(to, USER_TYPE_BYTES + payloadBytes);
  }

  /**
   * Sends messages to a member, in one packet and without broadcasts.
   *
   * @throws SwimException as {@link #send} does
   */
  public void sendWithoutBroadcasts(Member to, Message... messages) {
    var parts = new ArrayList<OutboundMessage>();
    for (Message message : messages) {
      parts.add(OutboundMessage.encoded(message));
    }
    transmit(to.address(), parts, isCrcReceiver(to));
  }

  /** Sends a message as {@link #sendWithoutBroadcasts} does, but only logs a failure. */
  public void attemptWithoutBroadcasts(Member to, Message message) {
    attempt(to.address(), () -> sendWithoutBroadcasts(to, message));
  }

  /** Sends a user message, alone. A failure is only logged. */
  public void sendUser(Address to, byte[] payload) {
    OutboundMessage outbound = OutboundMessage.encoded(new Message.User(payload));
    attempt(to, () -> transmit(to, List.of(outbound), isCrcReceiver(to)));
  }

  /** A round in which everything that is queued may be sent. */
  TransmitRound newRound() {
    return TransmitRound.ofAll(++rounds);
  }

  /** A round for messages that were sent less than {@code maxTransmits} times. */
  TransmitRound eagerRound(int maxTransmits) {
    return new TransmitRound(++rounds, maxTransmits);
  }

  /**
   * Sends a packet full of broadcasts that this round has not sent yet. Returns its length without
   * compression, or 0 if there were none.
   */
  int gossip(Member to, TransmitRound round) {
    boolean isBurstAllowed = context.config().pacing().packetsPerPeer() > 1;
    int room = isBurstAllowed ? compressionEstimate.plainBytesFor(room()) : room();
    List<OutboundMessage> parts = broadcasts(to.address(), round, room);
    if (parts.isEmpty()) {
      return 0;
    }
    attempt(to.address(), () -> transmit(to.address(), parts, isCrcReceiver(to)));
    int bytes = codec.overhead() + BARE_OVERHEAD_BYTES;
    for (OutboundMessage part : parts) {
      bytes += part.length() + Compound.PART_OVERHEAD_BYTES;
    }
    return bytes;
  }

  /** Bytes for messages in a packet whose parts are a compound. */
  private int room() {
    return context.config().wireOptions().udpBufferSize()
        - Compound.OVERHEAD_BYTES
        - codec.overhead();
  }

  /** The most bytes that a delegate's broadcast may have: it must fit even uncompressed. */
  public int maxUserBroadcastBytes() {
    return room() - USER_OVERHEAD_BYTES;
  }

  /**
   * The room, the header of the compound, and the length field of the message that the packet was
   * made for. Memberlist does not count that field when it adds broadcasts.
   */
  private int maxCompoundBytes() {
    return Compound.OVERHEAD_BYTES + Compound.PART_OVERHEAD_BYTES + room();
  }

  /**
   * Fills a packet. Membership messages go first, and the delegate's get the remaining room. With
   * {@link Pacing#fairQueueing} the order changes with each packet, so that neither starves the
   * other.
   */
  private List<OutboundMessage> broadcasts(Address to, TransmitRound round, int room) {
    boolean userGoesFirst = context.config().pacing().fairQueueing() && isUserTurn;
    var parts = new ArrayList<OutboundMessage>();
    int roomLeft = room;
    if (userGoesFirst) {
      roomLeft -= addUserMessages(round, parts, roomLeft);
    }
    roomLeft -= addMembership(to, round, parts, roomLeft);
    if (!userGoesFirst) {
      roomLeft -= addUserMessages(round, parts, roomLeft);
    }
    Invariant.check(roomLeft >= Math.min(room, 0), "broadcasts fit into their packet");
    if (!parts.isEmpty()) {
      isUserTurn = !userGoesFirst;
    }
    return parts;
  }

  /** Adds what fits, and returns how many bytes that takes. */
  private int addMembership(
      Address to, TransmitRound round, List<OutboundMessage> parts, int room) {
    int used = 0;
    for (OutboundMessage message :
        queue.take(round, Compound.PART_OVERHEAD_BYTES, room, isKnownTo(to))) {
      used += Compound.PART_OVERHEAD_BYTES + message.length();
      parts.add(message);
    }
    return used;
  }

  /**
   * Alive messages also go to the member that they are about, in case another one claims its name.
   * But such a copy does not count as sent: a new member is pinged so often that it could receive
   * all copies. With only one other member it does count, or the message would stay queued for
   * ever.
   */
  private Predicate<OutboundMessage> isKnownTo(Address receiver) {
    boolean hasOthers = table.livingCount() > 2;
    return outbound ->
        hasOthers
            && outbound.message() instanceof Message.Alive alive
            && alive.port() == receiver.port()
            && Arrays.equals(alive.addr(), receiver.ip());
  }

  private int addUserMessages(TransmitRound round, List<OutboundMessage> parts, int room) {
    if (room <= USER_OVERHEAD_BYTES) {
      return 0;
    }
    int used = 0;
    for (byte[] payload : context.delegate().broadcasts(round, USER_OVERHEAD_BYTES, room)) {
      used += USER_OVERHEAD_BYTES + payload.length;
      parts.add(OutboundMessage.encoded(new Message.User(payload)));
    }
    return used;
  }

  private void transmit(Address to, List<OutboundMessage> parts, boolean withCrc) {
    if (!to.isDialable()) {
      throw new SendFailedException("no packet can be sent to " + to);
    }
    for (int i = 0; i < parts.size(); i += Compound.MAX_PARTS) {
      // A loop: until the JIT compiles it, a java.util.stream takes a tenth of the time of an ack.
      var messages = new ArrayList<byte[]>();
      for (OutboundMessage part :
          parts.subList(i, Math.min(i + Compound.MAX_PARTS, parts.size()))) {
        messages.add(part.bytes());
      }
      transmitPacket(to, messages, withCrc);
    }
  }

  /** Splits the packet in two if it compresses less than expected. */
  private void transmitPacket(Address to, List<byte[]> messages, boolean withCrc) {
    byte[] packet = Compound.packet(messages);
    byte[] datagram = codec.encode(packet, withCrc);
    compressionEstimate.update(packet.length, datagram.length, room());
    if (messages.size() > 1 && datagram.length > codec.encodedLength(maxCompoundBytes(), withCrc)) {
      int half = messages.size() / 2;
      transmitPacket(to, messages.subList(0, half), withCrc);
      transmitPacket(to, messages.subList(half, messages.size()), withCrc);
      return;
    }
    context.telemetry().count("memberlist.udp.sent", datagram.length);
    lastSentNanos = context.timers().nowNanos();
    context.network().send(to, datagram);
  }

  /**
   * When the last packet was handed to the network. Round trips start here, so that they do not
   * include the time to encode it.
   */
  public long lastSentNanos() {
    return lastSentNanos;
  }

  private boolean isCrcReceiver(Member member) {
    return member.maxProtocol() >= CRC_PROTOCOL;
  }

  /** As memberlist: if only the address is known, it looks for a member with that name. */
  private boolean isCrcReceiver(Address to) {
    Member namesake = table.find(to.ipText());
    return namesake != null && isCrcReceiver(namesake);
  }

  private void attempt(Address to, Runnable sending) {
    try {
      sending.run();
    } catch (SwimException e) {
      context.errors().sendFailed(to, e);
    }
  }
}
