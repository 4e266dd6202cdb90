package io.kserf.node.transport;

import io.kserf.node.address.SocketAddresses;
import io.kserf.swim.Address;
import io.kserf.swim.Log;
import io.kserf.swim.Log.Level;
import io.kserf.swim.MalformedMessageException;
import io.kserf.swim.runtime.RateLimitedLog;
import io.kserf.swim.wire.PortProtocol;
import io.kserf.swim.wire.StreamFrameDecoder;
import io.kserf.swim.wire.StreamRole;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.EventLoop;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.util.concurrent.Future;
import java.io.IOException;
import java.nio.channels.ServerSocketChannel;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Accepts streams from other members. At most {@value #MAX_STREAMS} streams are open at a time, and
 * together they buffer at most {@value #MAX_BYTES} bytes, so peers cannot exhaust this member.
 */
final class TcpServer extends ChannelInitializer<SocketChannel> {
  /** The same limit as in memberlist. */
  static final int MAX_STREAMS = 127;

  private static final int MAX_BYTES = 64 << 20;

  private final EventLoop loop;
  private final NioServerSocketChannel listener;
  private final Duration timeout;
  private final InboundHandler inboundHandler;
  private final RateLimitedLog log;
  private final ChannelGroup streams;

  /** The total size of all incomplete requests. */
  private long bufferedBytes;

  TcpServer(
      EventLoop loop,
      ServerSocketChannel socket,
      Duration timeout,
      InboundHandler handler,
      Log log) {
    this.loop = loop;
    this.timeout = timeout;
    this.inboundHandler = handler;
    this.log = new RateLimitedLog(log, Level.ERR, System::nanoTime);
    listener = new NioServerSocketChannel(socket);
    streams = new DefaultChannelGroup(loop);
  }

  void open() {
    var bootstrap = new ServerBootstrap().group(loop).channelFactory(() -> listener);
    bootstrap.handler(new AcceptErrorHandler(log)).childHandler(this).register();
  }

  @Override
  protected void initChannel(SocketChannel stream) {
    var handler = new AcceptedStream(stream);
    if (streams.size() >= MAX_STREAMS) {
      handler.refuse("Too many pending push/pull requests");
    } else {
      streams.add(stream);
      stream.pipeline().addLast(handler);
    }
  }

  void close() {
    listener.close();
    streams.close();
  }

  /**
   * Reads one request, passes it to the engine, writes the response and closes the connection. The
   * peer has the timeout to send the request, and the same time again to read the response.
   */
  private final class AcceptedStream extends SimpleChannelInboundHandler<ByteBuf> {
    private final SocketChannel stream;
    private final StreamFrameDecoder frame = new StreamFrameDecoder(StreamRole.CLIENT);

    /** Null if the connection was closed before it was accepted. */
    private final @Nullable Address peer;

    private Future<?> deadline = loop.newSucceededFuture(null);
    private int ownBytes;
    private int firstByte = -1;
    private boolean requestEnded;

    AcceptedStream(SocketChannel stream) {
      this.stream = stream;
      peer =
          stream.remoteAddress() == null ? null : SocketAddresses.toAddress(stream.remoteAddress());
    }

    @Override
    public void channelActive(ChannelHandlerContext context) {
      setDeadline(() -> failToReceive("i/o timeout"));
    }

    private void setDeadline(Runnable onTimeout) {
      deadline.cancel(false);
      deadline = loop.schedule(onTimeout, timeout.toNanos(), TimeUnit.NANOSECONDS);
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, ByteBuf chunk) {
      if (requestEnded) {
        return;
      }
      if (bufferedBytes + chunk.readableBytes() > MAX_BYTES) {
        failToReceive("unfinished streams hold " + MAX_BYTES + " bytes");
        return;
      }
      if (firstByte < 0 && chunk.isReadable()) {
        firstByte = chunk.getUnsignedByte(chunk.readerIndex());
      }
      bufferedBytes += chunk.readableBytes();
      ownBytes += chunk.readableBytes();
      try {
        if (frame.offer(chunk.nioBuffer())) {
          respond();
        }
      } catch (MalformedMessageException e) {
        refuse(e.logText());
      }
    }

    private void respond() {
      endRequest();
      byte[] response = peer == null ? null : inboundHandler.onStream(peer, frame.bytes());
      if (response == null) {
        stream.close();
      } else {
        setDeadline(stream::close);
        stream
            .writeAndFlush(Unpooled.wrappedBuffer(response))
            .addListener(ChannelFutureListener.CLOSE);
      }
    }

    private void failToReceive(String reason) {
      refuse((frame.failure().isEmpty() ? "failed to receive" : frame.failure()) + ": " + reason);
    }

    void refuse(String reason) {
      endRequest();
      var from = peer == null ? "<unknown address>" : peer.toString();
      var hint = PortProtocol.GOSSIP.hintFor(firstByte);
      log.log(() -> "memberlist: " + reason + " from=" + from + hint);
      stream.close();
    }

    private void endRequest() {
      requestEnded = true;
      deadline.cancel(false);
      bufferedBytes -= ownBytes;
      ownBytes = 0;
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
      // A connection without any data is not logged, because it may be a port check.
      if (!requestEnded && frame.size() > 0) {
        failToReceive("unexpected EOF");
      }
      endRequest();
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
      if (!(cause instanceof IOException)) {
        log.log(() -> "kserf: internal error, a stream was dropped: " + cause);
      }
      stream.close();
    }
  }
}
