package io.kserf.daemon.rpc;

import io.kserf.rpc.protocol.RpcAddressProbe;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Sends a request to several TCP addresses in parallel. An address answers if it sends at least as
 * many bytes back, as a canary does, and as the health port of kube-proxy does for a small request.
 * The caller can neither choose the request nor read the response. Thread-safe.
 */
final class EchoProber {
  private static final String SMALL_REQUEST = "GET /healthz HTTP/1.0\r\n\r\n";

  /**
   * Fills a jumbo frame. TCP divides it as it divides an application's data, so a smaller MTU that
   * is configured correctly does no harm.
   */
  private static final String LARGE_REQUEST =
      "GET /healthz HTTP/1.0\r\nPadding: " + "x".repeat(9000) + "\r\n\r\n";

  private static final Duration SMALL_WAIT = Duration.ofMillis(800);

  /** A slow peer must miss the small request first, or it would seem to lose large packets. */
  private static final Duration LARGE_WAIT = Duration.ofSeconds(2);

  private EchoProber() {}

  /**
   * @throws IllegalArgumentException if a text is not an IP address with a port
   * @throws UncheckedIOException if this machine cannot open sockets
   */
  static RpcAddressProbe probe(List<String> addresses, boolean large) {
    var request = (large ? LARGE_REQUEST : SMALL_REQUEST).getBytes(StandardCharsets.US_ASCII);
    var discarded = ByteBuffer.allocate(request.length);
    Consumer<SelectionKey> advance = key -> ((Exchange) key.attachment()).advance(key, discarded);
    var exchanges = new ArrayList<Exchange>();
    try (var selector = Selector.open()) {
      for (var address : addresses) {
        var exchange = new Exchange(address, request);
        exchanges.add(exchange);
        advance.accept(exchange.register(selector));
      }
      var wait = large ? LARGE_WAIT : SMALL_WAIT;
      long deadline = System.nanoTime() + wait.toNanos();
      long left = wait.toMillis();
      while (left > 0
          && exchanges.stream().anyMatch(it -> it.channel.isOpen())
          && !Thread.currentThread().isInterrupted()) {
        selector.select(advance, left);
        left = (deadline - System.nanoTime()) / 1_000_000;
      }
      selector.selectNow(advance);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } finally {
      exchanges.forEach(it -> ClientChannel.closeQuietly(it.channel));
    }
    return new RpcAddressProbe(
        exchanges.stream().filter(Exchange::isAnswered).map(it -> it.text).toList(), List.of());
  }

  private static final class Exchange {
    private final String text;
    private final InetSocketAddress address;
    private final ByteBuffer request;
    private final SocketChannel channel;
    private int received;

    Exchange(String text, byte[] request) throws IOException {
      this.text = text;
      this.request = ByteBuffer.wrap(request);
      address = PortProber.socketAddress(text);
      channel = SocketChannel.open();
    }

    SelectionKey register(Selector selector) throws IOException {
      // Without a reset, the kernel would retransmit lost packets long after the probe.
      channel.setOption(StandardSocketOptions.SO_LINGER, 0);
      return channel.configureBlocking(false).register(selector, SelectionKey.OP_CONNECT, this);
    }

    void advance(SelectionKey key, ByteBuffer discarded) {
      try {
        if (!channel.isConnected()
            && !(channel.isConnectionPending()
                ? channel.finishConnect()
                : channel.connect(address))) {
          return;
        }
        if (request.hasRemaining()) {
          channel.write(request);
        }
        key.interestOps(request.hasRemaining() ? SelectionKey.OP_WRITE : SelectionKey.OP_READ);
        int count = channel.read(discarded.clear());
        received += Math.max(count, 0);
        if (count < 0 || isAnswered()) {
          channel.close();
        }
      } catch (IOException e) {
        ClientChannel.closeQuietly(channel);
      }
    }

    boolean isAnswered() {
      return received >= request.capacity();
    }
  }
}
