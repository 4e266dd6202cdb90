package io.kserf.node.transport;

import io.kserf.node.address.SocketAddresses;
import io.kserf.swim.Log;
import io.kserf.swim.Log.Level;
import io.kserf.swim.runtime.RateLimitedLog;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.EventLoop;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import java.nio.channels.ServerSocketChannel;
import java.time.Duration;

/**
 * Accepts streams, at most {@value #MAX_STREAMS} at a time and {@value #MAX_BYTES} bytes in all of
 * them together, so that connections cannot exhaust this member.
 */
final class TcpServer extends ChannelInitializer<SocketChannel> {
  /** The same limit as in memberlist. */
  static final int MAX_STREAMS = 127;

  /** The most bytes of requests that are not complete yet. */
  static final int MAX_BYTES = 64 << 20;

  private final EventLoop loop;
  private final NioServerSocketChannel listener;
  private final Duration timeout;
  private final InboundHandler inboundHandler;
  private final RateLimitedLog log;
  private final ChannelGroup streams;
  private final ByteBudget budget = new ByteBudget(MAX_BYTES);

  TcpServer(
      EventLoop loop,
      ServerSocketChannel socket,
      Duration timeout,
      InboundHandler inboundHandler,
      Log log) {
    this.loop = loop;
    this.timeout = timeout;
    this.inboundHandler = inboundHandler;
    this.log = new RateLimitedLog(log, Level.ERR, System::nanoTime);
    listener = new NioServerSocketChannel(socket);
    streams = new DefaultChannelGroup(loop);
  }

  void open() {
    new ServerBootstrap().group(loop).channelFactory(() -> listener).childHandler(this).register();
  }

  @Override
  protected void initChannel(SocketChannel stream) {
    if (streams.size() >= MAX_STREAMS) {
      log.log(
          Level.ERR,
          () ->
              "memberlist: Too many pending push/pull requests"
                  + SocketAddresses.senderForLog(stream.remoteAddress()));
      stream.close();
      return;
    }
    streams.add(stream);
    stream.pipeline().addLast(new TcpServerHandler(inboundHandler, timeout, budget, log));
  }

  void close() {
    listener.close();
    streams.close();
  }

  /** A limit for the bytes of several streams together. Used on the event loop only. */
  static final class ByteBudget {
    private final long limit;
    private long takenBytes;

    ByteBudget(long limit) {
      this.limit = limit;
    }

    /** Takes the bytes and returns true if they are within the limit. */
    boolean take(int bytes) {
      if (takenBytes + bytes > limit) {
        return false;
      }
      takenBytes += bytes;
      return true;
    }

    void giveBack(int bytes) {
      takenBytes -= bytes;
    }
  }
}
