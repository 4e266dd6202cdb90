package io.kserf.node.transport;

import io.kserf.node.address.SocketAddresses;
import io.kserf.node.transport.TcpServer.ByteBudget;
import io.kserf.swim.Address;
import io.kserf.swim.Log.Level;
import io.kserf.swim.MalformedMessageException;
import io.kserf.swim.runtime.RateLimitedLog;
import io.kserf.swim.wire.StreamFrameDecoder;
import io.kserf.swim.wire.StreamRole;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.util.concurrent.Future;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * One exchange that a peer began: reads the request, passes it to the engine, writes the answer,
 * closes. The connection is also closed if the peer sends nothing, or does not read the answer,
 * within the timeout.
 */
final class TcpServerHandler extends SimpleChannelInboundHandler<ByteBuf> {
  private final InboundHandler inboundHandler;
  private final Duration timeout;
  private final ByteBudget budget;
  private final RateLimitedLog log;
  private final StreamFrameDecoder frame = new StreamFrameDecoder(StreamRole.CLIENT);
  private int takenBytes;
  private boolean requestEnded;
  private @Nullable InetSocketAddress peer;
  private @Nullable Future<?> deadline;

  TcpServerHandler(
      InboundHandler inboundHandler, Duration timeout, ByteBudget budget, RateLimitedLog log) {
    this.inboundHandler = inboundHandler;
    this.timeout = timeout;
    this.budget = budget;
    this.log = log;
  }

  @Override
  public void channelActive(ChannelHandlerContext context) {
    peer = (InetSocketAddress) context.channel().remoteAddress();
    startDeadline(context);
  }

  private void startDeadline(ChannelHandlerContext context) {
    stopDeadline();
    deadline =
        context
            .executor()
            .schedule(() -> onDeadline(context), timeout.toNanos(), TimeUnit.NANOSECONDS);
  }

  private void onDeadline(ChannelHandlerContext context) {
    if (requestEnded) {
      context.close();
    } else {
      refuse(context, receiveError("i/o timeout"));
    }
  }

  private String receiveError(String why) {
    String failure = frame.failure();
    return (failure.isEmpty() ? "failed to receive" : failure) + ": " + why;
  }

  private void stopDeadline() {
    if (deadline != null) {
      deadline.cancel(false);
    }
  }

  @Override
  protected void channelRead0(ChannelHandlerContext context, ByteBuf chunk) {
    if (requestEnded) {
      return;
    }
    if (!budget.take(chunk.readableBytes())) {
      refuse(
          context, receiveError("unfinished streams hold %d bytes".formatted(TcpServer.MAX_BYTES)));
      return;
    }
    takenBytes += chunk.readableBytes();
    try {
      if (frame.offer(chunk.nioBuffer())) {
        answer(context);
      }
    } catch (MalformedMessageException e) {
      refuse(context, e.logText());
    }
  }

  private void answer(ChannelHandlerContext context) {
    requestEnded = true;
    giveBack();
    byte[] answer = inboundHandler.onStream(remoteAddress(context), frame.bytes());
    if (answer == null) {
      context.close();
      return;
    }
    startDeadline(context);
    context.writeAndFlush(Unpooled.wrappedBuffer(answer)).addListener(ChannelFutureListener.CLOSE);
  }

  private void refuse(ChannelHandlerContext context, String why) {
    requestEnded = true;
    log.log(Level.ERR, () -> "memberlist: " + why + SocketAddresses.senderForLog(peer));
    context.close();
  }

  private static Address remoteAddress(ChannelHandlerContext context) {
    return SocketAddresses.toAddress((InetSocketAddress) context.channel().remoteAddress());
  }

  private void giveBack() {
    budget.giveBack(takenBytes);
    takenBytes = 0;
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) {
    stopDeadline();
    // A port scan sends nothing.
    if (!requestEnded && frame.size() > 0) {
      refuse(context, receiveError("unexpected EOF"));
    }
    giveBack();
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    if (!(cause instanceof IOException)) {
      log.log(Level.ERR, () -> "kserf: internal error, a stream was dropped: " + cause);
    }
    context.close();
  }
}
