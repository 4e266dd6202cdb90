package io.kserf.node.transport;

import io.kserf.swim.Address;
import io.kserf.swim.Log;
import io.kserf.swim.runtime.CompletionHandler;
import io.kserf.swim.runtime.ErrorBoundary;
import io.kserf.swim.runtime.Network;
import io.netty.channel.EventLoop;
import io.netty.channel.socket.nio.NioSocketChannel;
import java.time.Duration;

/** A member's UDP and TCP sockets. This class may only be used on the member's event loop. */
public final class NettyTransport implements Network {
  private final UdpHandler udpHandler;
  private final TcpServer tcpServer;
  private final TcpClient tcpClient;

  /**
   * Takes ownership of the sockets.
   *
   * @param tcpTimeout how long a peer may take to send its request, and again to read the response
   */
  public NettyTransport(
      EventLoop loop,
      BoundSockets boundSockets,
      Duration tcpTimeout,
      InboundHandler inboundHandler,
      ErrorBoundary errorBoundary,
      Log log) {
    var faults = new SendFaults(log, System::nanoTime);
    udpHandler = new UdpHandler(loop, boundSockets.udp(), inboundHandler, faults, log);
    tcpServer = new TcpServer(loop, boundSockets.tcp(), tcpTimeout, inboundHandler, log);
    tcpClient = new TcpClient(loop, errorBoundary, faults, NioSocketChannel::new);
  }

  /** Starts receiving packets and accepting connections. */
  public void open() {
    udpHandler.open();
    tcpServer.open();
  }

  @Override
  public void send(Address to, byte[] datagram) {
    udpHandler.send(to, datagram);
  }

  @Override
  public void exchange(
      Address to, byte[] request, Duration timeout, CompletionHandler<byte[]> reply) {
    tcpClient.exchange(to, request, timeout, reply);
  }

  /** Closes all sockets, including those of open streams. */
  public void close() {
    udpHandler.close();
    tcpServer.close();
    tcpClient.close();
  }
}
