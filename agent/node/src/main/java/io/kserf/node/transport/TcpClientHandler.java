package io.kserf.node.transport;

import io.kserf.swim.Address;
import io.kserf.swim.MalformedMessageException;
import io.kserf.swim.SocketError;
import io.kserf.swim.SwimException;
import io.kserf.swim.runtime.CompletionHandler;
import io.kserf.swim.runtime.ConnectFailedException;
import io.kserf.swim.runtime.ErrorBoundary;
import io.kserf.swim.wire.PortState;
import io.kserf.swim.wire.StreamFrameDecoder;
import io.kserf.swim.wire.StreamRole;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.EventLoop;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.util.concurrent.Future;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** One exchange that this member began: connects, writes the request, reads the reply. */
final class TcpClientHandler extends SimpleChannelInboundHandler<ByteBuf> {
  private final EventLoop loop;
  private final ErrorBoundary errorBoundary;
  private final SendFaults faults;
  private final Address to;
  private final byte[] request;
  private final Duration timeout;
  private final StreamFrameDecoder frame = new StreamFrameDecoder(StreamRole.SERVER);
  private final Future<?> deadline;
  // Null once the outcome is reported: later events of the connection are ignored.
  private @Nullable CompletionHandler<byte[]> reply;
  private @Nullable Channel channel;
  private boolean connected;

  TcpClientHandler(
      EventLoop loop,
      ErrorBoundary errorBoundary,
      SendFaults faults,
      Address to,
      byte[] request,
      Duration timeout,
      CompletionHandler<byte[]> reply) {
    this.loop = loop;
    this.errorBoundary = errorBoundary;
    this.faults = faults;
    this.to = to;
    this.request = request;
    this.timeout = timeout;
    this.reply = reply;
    deadline = loop.schedule(this::onDeadline, timeout.toNanos(), TimeUnit.NANOSECONDS);
  }

  /** Reports a failure to connect. */
  void onConnecting(ChannelFuture connecting) {
    channel = connecting.channel();
    connecting.addListener(
        done -> {
          if (done.cause() != null) {
            loop.execute(() -> onConnectFailed(done.cause()));
          }
        });
  }

  @Override
  public void channelActive(ChannelHandlerContext context) {
    connected = true;
    faults.sent(to);
    context.writeAndFlush(Unpooled.wrappedBuffer(request));
  }

  @Override
  protected void channelRead0(ChannelHandlerContext context, ByteBuf chunk) {
    try {
      if (reply != null && frame.offer(chunk.nioBuffer())) {
        byte[] answer = frame.bytes();
        complete(outcome -> outcome.succeeded(answer));
      }
    } catch (MalformedMessageException e) {
      fail("%s sent an answer that Serf never sends: %s".formatted(to, e.getMessage()), e);
    }
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) {
    fail("EOF (%s closed the connection without an answer; its log says why)".formatted(to), null);
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    fail("read tcp %s: %s".formatted(to, SocketError.text(cause)), cause);
  }

  private void onDeadline() {
    String limit = timeout.toMillis() / 1000.0 + " s";
    if (connected) {
      fail(
          "read tcp %s: i/o timeout (connected, but no whole answer within %s)"
              .formatted(to, limit),
          null);
    } else {
      failToConnect("i/o timeout", null, null, PortState.SILENT);
    }
  }

  private void onConnectFailed(Throwable cause) {
    SocketError error = SocketError.of(cause);
    String reason = SocketError.text(cause);
    String localAdvice = SendFaults.localAdvice(error);
    if (localAdvice != null) {
      faults.failed(to, reason, localAdvice);
    }
    String advice =
        error == SocketError.NO_ROUTE_TO_HOST
            ? "is that machine up, and does no firewall on the way reject port %d/tcp?"
                .formatted(to.port())
            : localAdvice;
    PortState port =
        switch (error) {
          case REFUSED -> PortState.CLOSED;
          case NO_ROUTE_TO_HOST -> PortState.SILENT;
          default -> PortState.UNKNOWN;
        };
    failToConnect("connect: " + reason, advice, cause, port);
  }

  private void failToConnect(
      String reason, @Nullable String advice, @Nullable Throwable cause, PortState port) {
    String usualAdvice =
        "does an agent run there, and is port %d/tcp open on both hosts?".formatted(to.port());
    String message =
        "dial tcp %s: %s (%s)".formatted(to, reason, advice == null ? usualAdvice : advice);
    complete(outcome -> outcome.failed(new ConnectFailedException(message, cause, port)));
  }

  private void fail(String message, @Nullable Throwable cause) {
    complete(outcome -> outcome.failed(new SwimException(message, cause)));
  }

  private void complete(Consumer<CompletionHandler<byte[]>> outcome) {
    CompletionHandler<byte[]> handler = reply;
    if (handler == null) {
      return;
    }
    reply = null;
    deadline.cancel(false);
    if (channel != null) {
      channel.close();
    }
    errorBoundary.run("the end of a stream to " + to, () -> outcome.accept(handler));
  }
}
