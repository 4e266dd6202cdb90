package io.kserf.node.transport;

import io.kserf.node.address.SocketAddresses;
import io.kserf.swim.Address;
import io.kserf.swim.Log;
import io.kserf.swim.Log.Level;
import io.kserf.swim.SocketError;
import io.kserf.swim.runtime.RateLimitedLog;
import io.kserf.swim.runtime.SendFailedException;
import io.netty.channel.EventLoop;
import io.netty.channel.nio.NioEventLoop;
import io.netty.channel.nio.NioTask;
import io.netty.util.concurrent.FastThreadLocal;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.channels.SelectionKey;
import org.jspecify.annotations.Nullable;

/**
 * The gossip socket. Every packet is sent from this socket, so its source is the bound address.
 * Netty only reports when the socket is readable, because a pipeline would add latency twice to
 * every round trip that this member measures.
 */
final class UdpHandler implements NioTask<DatagramChannel> {
  private static final int MAX_DATAGRAM_BYTES = 65_536;

  // The requested size; the kernel grants at most net.core.rmem_max.
  private static final int RECEIVE_BUFFER_BYTES = 2 << 20;

  /** After this many packets, the loop gets a chance to serve streams and timers. */
  private static final int MAX_PACKETS_PER_ROUND = 16;

  /** Shared by all members on a loop, because each packet is copied before the next is read. */
  private static final FastThreadLocal<ByteBuffer> BUFFER =
      new FastThreadLocal<>() {
        @Override
        protected ByteBuffer initialValue() {
          return ByteBuffer.allocateDirect(MAX_DATAGRAM_BYTES);
        }
      };

  private final NioEventLoop loop;
  private final DatagramChannel socket;
  private final InboundHandler inboundHandler;
  private final SendFaults faults;
  private final Log log;
  private final RateLimitedLog errorLog;

  UdpHandler(
      EventLoop loop, DatagramChannel socket, InboundHandler handler, SendFaults faults, Log log) {
    this.loop = (NioEventLoop) loop;
    this.socket = socket;
    this.inboundHandler = handler;
    this.faults = faults;
    this.log = log;
    this.errorLog = new RateLimitedLog(log, Level.ERR, System::nanoTime);
  }

  void open() {
    try {
      socket.setOption(StandardSocketOptions.SO_RCVBUF, RECEIVE_BUFFER_BYTES);
    } catch (IOException e) {
      log.log(Level.DEBUG, () -> "memberlist: receive buffer: " + SocketError.text(e));
    }
    loop.register(socket, SelectionKey.OP_READ, this);
  }

  /**
   * Catches everything, because Netty stops watching the socket after an exception. An {@link
   * OutOfMemoryError} therefore only loses the packet that caused it.
   */
  @Override
  public void channelReady(DatagramChannel channel, SelectionKey key) {
    try {
      for (int i = 0; i < MAX_PACKETS_PER_ROUND && receive(); i++) {}
    } catch (IOException e) {
      log.log(Level.DEBUG, () -> "memberlist: read udp: " + SocketError.text(e));
    } catch (RuntimeException | Error e) {
      errorLog.log(Level.ERR, () -> "kserf: a packet was dropped: " + e);
    }
  }

  /** Returns whether more packets may be waiting. */
  private boolean receive() throws IOException {
    ByteBuffer received = BUFFER.get().clear();
    if (!(socket.receive(received) instanceof InetSocketAddress sender)) {
      return false;
    }
    received.flip();
    if (received.hasRemaining()) {
      byte[] datagram = new byte[received.remaining()];
      received.get(datagram);
      inboundHandler.onDatagram(SocketAddresses.toAddress(sender), datagram);
    }
    return socket.isOpen();
  }

  /**
   * See {@link io.kserf.swim.runtime.Network#send}. If the kernel's buffer is full, the packet is
   * dropped: a queue would only delay gossip.
   */
  void send(Address to, byte[] datagram) {
    try {
      socket.send(ByteBuffer.wrap(datagram), SocketAddresses.toSocket(to));
      faults.sent(to);
    } catch (IOException | IllegalArgumentException e) {
      // Sending a packet does not involve the remote host, so every error is a local fault.
      faults.failed(to, e);
      throw new SendFailedException("write udp " + to + ": " + SocketError.text(e), e);
    }
  }

  @Override
  public void channelUnregistered(DatagramChannel channel, @Nullable Throwable cause) {
    // The socket is closed or its loop has stopped, so there is nothing to do.
  }

  void close() {
    BoundSockets.close(socket);
  }
}
