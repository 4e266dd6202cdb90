package io.kserf.daemon.mdns;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.socket.DatagramPacket;
import java.net.Inet6Address;

/**
 * Accepts only packets of the expected kind from the local link, and limits their rate. Answers are
 * larger than questions, so answering a forged remote address would amplify an attack.
 */
final class PacketFilter extends SimpleChannelInboundHandler<DatagramPacket> {
  private static final int HEADER_BYTES = 12;
  private static final int FLAGS_OFFSET = 2;
  private static final int ANSWER_FLAG = 0x80;
  private static final int PACKETS_PER_SECOND = 1000;

  private final LocalSubnets subnets;
  private final boolean ipv6;
  private final boolean answers;
  private final RateLimiter rateLimiter = new RateLimiter(PACKETS_PER_SECOND);

  private PacketFilter(LocalSubnets subnets, boolean ipv6, boolean answers) {
    this.subnets = subnets;
    this.ipv6 = ipv6;
    this.answers = answers;
  }

  /**
   * @param ipv6 whether the socket is an IPv6 socket, which also receives IPv4 packets
   */
  static PacketFilter forQuestions(LocalSubnets subnets, boolean ipv6) {
    return new PacketFilter(subnets, ipv6, false);
  }

  /**
   * @param ipv6 whether the socket is an IPv6 socket, which also receives IPv4 packets
   */
  static PacketFilter forAnswers(LocalSubnets subnets, boolean ipv6) {
    return new PacketFilter(subnets, ipv6, true);
  }

  @Override
  protected void channelRead0(ChannelHandlerContext context, DatagramPacket packet) {
    var source = packet.sender().getAddress();
    boolean isOfFamily = source instanceof Inet6Address == ipv6;
    if (isOfFamily
        && isOfExpectedKind(packet.content())
        && subnets.contains(source)
        && rateLimiter.tryAcquire(System.nanoTime())) {
      context.fireChannelRead(packet.retain());
    }
  }

  private boolean isOfExpectedKind(ByteBuf message) {
    if (message.readableBytes() < HEADER_BYTES) {
      return false;
    }
    boolean isAnswer = (message.getByte(message.readerIndex() + FLAGS_OFFSET) & ANSWER_FLAG) != 0;
    return isAnswer == answers;
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    // Ignore errors such as an ICMP message about an earlier packet.
  }
}
