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
 * Sends packets and fills their remaining space with queued broadcasts.
 *
 * <p>Checksums follow memberlist's rules. Gossip and suspicions carry a checksum if the receiver's
 * protocol version supports it. Other packets carry a checksum only if a member's name equals the
 * receiver's IP address.
 */
public final class PacketSender {
  private static final int USER_TYPE_BYTES = 1;
  private static final int USER_OVERHEAD_BYTES = Compound.PART_OVERHEAD_BYTES + USER_TYPE_BYTES;
  private static final int CRC_PROTOCOL = 5;

  /** The size of a checksum plus the UDP and IPv4 headers. */
  private static final int BARE_OVERHEAD_BYTES = 5 + 28;

  /** Up to this table size, a linear search is cheap enough even if forged packets trigger it. */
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
      SwimContext context, BroadcastQueue<OutboundMessage> queue, PacketCodec codec) {
    this.context = context;
    this.table = context.table();
    this.queue = queue;
    this.codec = codec;
  }

  /**
   * Sends a message together with as many broadcasts as fit.
   *
   * @throws SwimException if the packet could not be sent. This is a {@link SendFailedException} if
   *     the cause is the receiver or the path to it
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
   * Sends a reply to an address that a packet specified, and only logs a failure. Broadcasts are
   * added only for known members. For any other address, they would amplify a forged packet and
   * count as sent although no member received them.
   *
   * @param name the name of the member at this address, according to the packet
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

  /** Sends a user message without broadcasts, and only logs a failure. */
  public void sendUser(Address to, byte[] payload) {
    OutboundMessage outbound = OutboundMessage.encoded(new Message.User(payload));
    attempt(to, () -> transmit(to, List.of(outbound), isCrcReceiver(to)));
  }

  /** Starts a round that may send any queued message. */
  TransmitRound newRound() {
    return TransmitRound.ofAll(++rounds);
  }

  /** Starts a round for messages that were sent fewer than {@code maxTransmits} times. */
  TransmitRound eagerRound(int maxTransmits) {
    return new TransmitRound(++rounds, maxTransmits);
  }

  /**
   * Sends one packet of broadcasts that this round has not sent yet. Returns its uncompressed
   * length, or 0 if there was nothing to send.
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

  /** Returns the number of bytes that are available for the parts of a compound message. */
  private int room() {
    return context.config().wireOptions().udpBufferSize()
        - Compound.OVERHEAD_BYTES
        - codec.overhead();
  }

  /** Returns the maximum size of a delegate's broadcast, which must fit without compression. */
  public int maxUserBroadcastBytes() {
    return room() - USER_OVERHEAD_BYTES;
  }

  /**
   * Includes the compound header and the length field of the packet's main message. Memberlist does
   * not count that field when it adds broadcasts.
   */
  private int maxCompoundBytes() {
    return Compound.OVERHEAD_BYTES + Compound.PART_OVERHEAD_BYTES + room();
  }

  /**
   * Selects the broadcasts for a packet. Membership messages go first, and the delegate's messages
   * get the remaining space. With {@link Pacing#fairQueueing}, the order alternates with each
   * packet, so that neither kind starves the other.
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

  /** Adds the membership messages that fit, and returns the number of bytes used. */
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
   * An alive message is also sent to the member that it describes, in case another member claims
   * the same name. That copy does not count as sent, because a new member is pinged so often that
   * it could receive all copies. With only one other member the copy does count, or the message
   * would stay queued forever.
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
      // Until the JIT has compiled it, a stream here would take a tenth of the time to send an ack.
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
   * Returns when the last packet was handed to the network. Round trips are measured from this
   * time, so they exclude encoding.
   */
  public long lastSentNanos() {
    return lastSentNanos;
  }

  private boolean isCrcReceiver(Member member) {
    return member.maxProtocol() >= CRC_PROTOCOL;
  }

  /** Looks for a member that is named after the IP address, as memberlist does. */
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
