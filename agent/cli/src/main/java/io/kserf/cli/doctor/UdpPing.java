package io.kserf.cli.doctor;

import io.kserf.node.GossipCredentials;
import io.kserf.swim.MalformedMessageException;
import io.kserf.swim.msgpack.MsgpackWriter;
import io.kserf.swim.wire.Message;
import io.kserf.swim.wire.PacketCodec;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.SocketTimeoutException;
import java.nio.channels.UnsupportedAddressTypeException;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * Sends UDP pings of any size. They name neither a target nor a sender, so any member responds to
 * their source address and none adds the sender to its member list.
 */
final class UdpPing {
  /** The size of the largest packet that gossip sends by default. */
  static final int LARGEST_PACKET_BYTES = 1_400;

  private static final int MAX_DATAGRAM_BYTES = 65_536;
  private static final int PING = 0;

  private final Duration timeout;
  private final RandomGenerator random;
  private final PacketCodec codec;

  /**
   * @param timeout how long to wait for each ack
   * @param random a cryptographically strong generator
   */
  UdpPing(GossipCredentials credentials, Duration timeout, RandomGenerator random) {
    this.timeout = timeout;
    this.random = random;
    this.codec = new PacketCodec(credentials.label(), false, credentials.keyring(), random);
  }

  /**
   * The ack of a ping.
   *
   * @param from the ack's source address, which may differ from the ping's destination
   * @param packets how many pings were sent
   */
  record Ack(Duration roundTrip, SocketAddress from, int packets) {}

  /**
   * Sends up to {@code attempts} pings, one at a time, until one is acknowledged.
   *
   * @param bytes the packet size, or zero for the smallest possible packet
   */
  Optional<Ack> ask(InetSocketAddress peer, int bytes, int attempts) {
    try (var socket = new DatagramSocket()) {
      for (int i = 1; i <= attempts; i++) {
        Optional<Ack> ack = attempt(socket, peer, bytes, i);
        if (ack.isPresent()) {
          return ack;
        }
      }
    } catch (IOException | UnsupportedAddressTypeException e) {
      // This host could not send the ping, so it counts as lost.
    }
    return Optional.empty();
  }

  private Optional<Ack> attempt(
      DatagramSocket socket, InetSocketAddress peer, int bytes, int packets) throws IOException {
    long seqNo = random.nextInt() & 0xffff_ffffL;
    byte[] ping = ping(seqNo, bytes);
    long start = System.nanoTime();
    socket.send(new DatagramPacket(ping, ping.length, peer));
    byte[] buffer = new byte[MAX_DATAGRAM_BYTES];
    while (true) {
      long passed = System.nanoTime() - start;
      int left = (int) timeout.minusNanos(passed).toMillis();
      if (left <= 0) {
        return Optional.empty();
      }
      socket.setSoTimeout(left);
      var answer = new DatagramPacket(buffer, buffer.length);
      try {
        socket.receive(answer);
      } catch (SocketTimeoutException e) {
        return Optional.empty();
      }
      if (acknowledges(Arrays.copyOf(buffer, answer.getLength()), seqNo)) {
        var roundTrip = Duration.ofNanos(System.nanoTime() - start);
        return Optional.of(new Ack(roundTrip, answer.getSocketAddress(), packets));
      }
    }
  }

  /** The packet may also carry gossip, which is ignored. */
  private boolean acknowledges(byte[] datagram, long seqNo) {
    boolean[] found = new boolean[1];
    codec.decode(
        datagram,
        new PacketCodec.Sink() {
          @Override
          public void onMessage(Message message) {
            found[0] |= message instanceof Message.Ack ack && ack.seqNo() == seqNo;
          }

          @Override
          public void onMalformed(MalformedMessageException cause) {}
        });
    return found[0];
  }

  /** Returns a ping of the given size, or of the smallest possible size if that is larger. */
  byte[] ping(long seqNo, int bytes) {
    byte[] plain = codec.encode(unpadded(seqNo), false);
    int missing = bytes - plain.length;
    if (missing <= 0) {
      return plain;
    }
    byte[] padded = codec.encode(padded(seqNo, missing), false);
    // The padding field's header also takes space, and its size depends on the padding's length.
    return codec.encode(padded(seqNo, Math.max(0, missing - (padded.length - bytes))), false);
  }

  private static byte[] unpadded(long seqNo) {
    var out = new MsgpackWriter().rawByte(PING).mapHeader(2);
    out.field("Node").string("");
    return out.field("SeqNo").unsigned(seqNo).toByteArray();
  }

  /** Members ignore the padding, as they do with all unknown fields. */
  private static byte[] padded(long seqNo, int padding) {
    var out = new MsgpackWriter().rawByte(PING).mapHeader(3);
    out.field("Node").string("");
    out.field("Padding").bytes(new byte[padding]);
    return out.field("SeqNo").unsigned(seqNo).toByteArray();
  }
}
