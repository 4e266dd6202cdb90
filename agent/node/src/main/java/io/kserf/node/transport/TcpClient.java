package io.kserf.node.transport;

import io.kserf.node.address.SocketAddresses;
import io.kserf.swim.Address;
import io.kserf.swim.MalformedMessageException;
import io.kserf.swim.SocketError;
import io.kserf.swim.SwimException;
import io.kserf.swim.runtime.CompletionHandler;
import io.kserf.swim.runtime.ConnectFailedException;
import io.kserf.swim.runtime.ErrorBoundary;
import io.kserf.swim.runtime.Network;
import io.kserf.swim.wire.PortState;
import io.kserf.swim.wire.StreamFrameDecoder;
import io.kserf.swim.wire.StreamRole;
import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFactory;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.util.concurrent.Future;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Sends requests to other members over TCP, with one connection for each request. */
final class TcpClient {
  private final EventLoop loop;
  private final ErrorBoundary errorBoundary;
  private final SendFaults faults;
  private final ChannelFactory<NioSocketChannel> sockets;
  private final ChannelGroup streams;

  TcpClient(
      EventLoop loop,
      ErrorBoundary errorBoundary,
      SendFaults faults,
      ChannelFactory<NioSocketChannel> sockets) {
    this.sockets = sockets;
    this.loop = loop;
    this.errorBoundary = errorBoundary;
    this.faults = faults;
    streams = new DefaultChannelGroup(loop);
  }

  /** See {@link Network#exchange}. */
  void exchange(Address to, byte[] request, Duration timeout, CompletionHandler<byte[]> reply) {
    InetSocketAddress remote;
    try {
      remote = SocketAddresses.toSocket(to);
    } catch (IllegalArgumentException e) {
      loop.execute(() -> reply.failed(new SwimException(String.valueOf(e.getMessage()), e)));
      return;
    }
    new Exchange(to, request, timeout, reply).connect(remote);
  }

  void close() {
    streams.close();
  }

  /** Connects, writes one request and reads the reply. */
  private final class Exchange extends SimpleChannelInboundHandler<ByteBuf> {
    private final Address to;
    private final byte[] request;
    private final CompletionHandler<byte[]> reply;
    private final StreamFrameDecoder frame = new StreamFrameDecoder(StreamRole.SERVER);
    private final Future<?> deadline;
    private @Nullable Channel channel;
    private boolean connected;
    private boolean completed;

    Exchange(Address to, byte[] request, Duration timeout, CompletionHandler<byte[]> reply) {
      this.to = to;
      this.request = request;
      this.reply = reply;
      deadline = loop.schedule(() -> onDeadline(timeout), timeout.toNanos(), TimeUnit.NANOSECONDS);
    }

    void connect(InetSocketAddress remote) {
      ChannelFuture connecting =
          new Bootstrap()
              .group(loop)
              .channelFactory(sockets)
              // The deadline of the exchange also covers the connection attempt.
              .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, 0)
              .handler(this)
              .connect(remote);
      // If no socket could be opened, Netty returns a placeholder that throws when it is closed.
      if (connecting.channel().isOpen()) {
        channel = connecting.channel();
        streams.add(channel);
      }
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
        if (!completed && frame.offer(chunk.nioBuffer())) {
          complete(() -> reply.succeeded(frame.bytes()));
        }
      } catch (MalformedMessageException e) {
        fail("%s sent a response that is not valid in Serf: %s".formatted(to, e.getMessage()), e);
      }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
      fail("EOF (%s closed the connection without a response; see its log)".formatted(to), null);
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
      fail("read tcp %s: %s".formatted(to, SocketError.text(cause)), cause);
    }

    private void onDeadline(Duration timeout) {
      if (connected) {
        String message =
            "read tcp %s: i/o timeout (connected, but no complete response within %s s)";
        fail(message.formatted(to, timeout.toMillis() / 1000.0), null);
      } else {
        failToConnect("i/o timeout", SocketError.TIMED_OUT, null, PortState.SILENT);
      }
    }

    private void onConnectFailed(Throwable cause) {
      SocketError error = SocketError.of(cause);
      if (SendFaults.localAdvice(error).isPresent()) {
        faults.failed(to, cause);
      }
      PortState port =
          switch (error) {
            case REFUSED -> PortState.CLOSED;
            case NO_ROUTE_TO_HOST -> PortState.SILENT;
            default -> PortState.UNKNOWN;
          };
      failToConnect("connect: " + SocketError.text(cause), error, cause, port);
    }

    private void failToConnect(
        String reason, SocketError error, @Nullable Throwable cause, PortState port) {
      String question =
          error == SocketError.NO_ROUTE_TO_HOST
              ? "is that host up, and do all firewalls on the path allow port %d/tcp?"
              : "is an agent running there, and is port %d/tcp open on both hosts?";
      String advice = SendFaults.localAdvice(error).orElse(question.formatted(to.port()));
      String message = "dial tcp %s: %s (%s)".formatted(to, reason, advice);
      complete(() -> reply.failed(new ConnectFailedException(message, cause, port)));
    }

    private void fail(String message, @Nullable Throwable cause) {
      complete(() -> reply.failed(new SwimException(message, cause)));
    }

    /** Reports the first outcome. Later events on the connection are ignored. */
    private void complete(Runnable report) {
      if (completed) {
        return;
      }
      completed = true;
      deadline.cancel(false);
      if (channel != null) {
        channel.close();
      }
      errorBoundary.run("the end of a stream to " + to, report);
    }
  }
}
