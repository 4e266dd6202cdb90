package io.kserf.node.transport;

import io.kserf.node.RecordedLog;
import io.kserf.node.address.HostPort;
import io.kserf.node.address.SocketAddresses;
import io.kserf.node.loop.EngineEventLoop;
import io.kserf.swim.Address;
import io.kserf.swim.SwimException;
import io.kserf.swim.runtime.CompletionHandler;
import io.kserf.swim.runtime.ErrorBoundary;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketException;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Sockets on a loop without an engine behind them. */
public final class BareSockets implements InboundHandler, AutoCloseable {
  public record Datagram(Address from, byte[] bytes) {}

  public final BlockingQueue<Datagram> datagrams = new LinkedBlockingQueue<>();
  public final BlockingQueue<byte[]> requests = new LinkedBlockingQueue<>();
  public final RecordedLog log = new RecordedLog();
  public final Address address;
  private final EngineEventLoop loop;
  private final NettyTransport network;
  private final UnaryOperator<byte[]> answer;
  private volatile @Nullable Error failure;

  public BareSockets(String bind, Duration tcpTimeout, UnaryOperator<byte @Nullable []> answer) {
    this.answer = answer;
    BoundSockets boundSockets = BoundSockets.bind(HostPort.parse("bind", bind, 0));
    address = SocketAddresses.toAddress(boundSockets.localAddress());
    loop = EngineEventLoop.of(bind, null);
    network =
        new NettyTransport(
            loop.netty(),
            boundSockets,
            tcpTimeout,
            this,
            new ErrorBoundary("kserf", log, System::nanoTime, () -> {}),
            log);
    loop.run(network::open);
  }

  public void send(Address to, byte[] datagram) {
    loop.run(() -> network.send(to, datagram));
  }

  /** Completes with the reply, or with the failure, and checks that it does so on the loop. */
  public CompletableFuture<byte[]> exchange(Address to, byte[] request, Duration timeout) {
    var reply = new CompletableFuture<byte[]>();
    loop.run(() -> network.exchange(to, request, timeout, completing(reply)));
    return reply;
  }

  private CompletionHandler<byte[]> completing(CompletableFuture<byte[]> reply) {
    return new CompletionHandler<>() {
      @Override
      public void succeeded(byte[] result) {
        assert loop.netty().inEventLoop();
        reply.complete(result);
      }

      @Override
      public void failed(SwimException cause) {
        assert loop.netty().inEventLoop();
        reply.completeExceptionally(cause);
      }
    };
  }

  /** Waits until the peer closes a connection, by a reset if it has not read all. */
  public static boolean isClosedByPeer(Socket socket) throws IOException {
    try {
      return socket.getInputStream().read() == -1;
    } catch (SocketException e) {
      return true;
    }
  }

  /** Throws this error when the next datagram arrives. */
  public void failOnce(Error error) {
    failure = error;
  }

  @Override
  public void onDatagram(Address from, byte[] datagram) {
    Error thrown = failure;
    if (thrown != null) {
      failure = null;
      throw thrown;
    }
    datagrams.add(new Datagram(from, datagram));
  }

  @Override
  public byte @Nullable [] onStream(Address from, byte[] request) {
    requests.add(request);
    return answer.apply(request);
  }

  @Override
  public void close() {
    loop.run(network::close);
    loop.close().join();
  }
}
