package io.kserf.node.transport;

import io.kserf.node.address.SocketAddresses;
import io.kserf.swim.Address;
import io.kserf.swim.SwimException;
import io.kserf.swim.runtime.CompletionHandler;
import io.kserf.swim.runtime.ErrorBoundary;
import io.netty.bootstrap.Bootstrap;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.channel.socket.nio.NioSocketChannel;
import java.net.InetSocketAddress;
import java.time.Duration;

/** Sends requests to other members over TCP. */
final class TcpClient {
  private final EventLoop loop;
  private final ErrorBoundary errorBoundary;
  private final SendFaults faults;
  private final ChannelGroup streams;

  TcpClient(EventLoop loop, ErrorBoundary errorBoundary, SendFaults faults) {
    this.loop = loop;
    this.errorBoundary = errorBoundary;
    this.faults = faults;
    streams = new DefaultChannelGroup(loop);
  }

  /** See {@link io.kserf.swim.runtime.Network#exchange}. */
  void exchange(Address to, byte[] request, Duration timeout, CompletionHandler<byte[]> reply) {
    InetSocketAddress remote;
    try {
      remote = SocketAddresses.toSocket(to);
    } catch (IllegalArgumentException e) {
      loop.execute(() -> reply.failed(new SwimException(String.valueOf(e.getMessage()), e)));
      return;
    }
    var stream = new TcpClientHandler(loop, errorBoundary, faults, to, request, timeout, reply);
    ChannelFuture connecting =
        new Bootstrap()
            .group(loop)
            .channelFactory(NioSocketChannel::new)
            // The stream's own deadline covers the connect as well.
            .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, 0)
            .handler(stream)
            .connect(remote);
    streams.add(connecting.channel());
    stream.onConnecting(connecting);
  }

  void close() {
    streams.close();
  }
}
