package io.kserf.cli.ui;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpRequestDecoder;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.LinkedHashSet;
import java.util.SequencedSet;
import java.util.function.BiConsumer;
import java.util.function.Predicate;

/**
 * Accepts connections, and reads one request without a body from each, with Netty's HTTP codec.
 *
 * <p>The JDK's server refuses new connections at its limit, so anyone could lock users out by
 * opening connections and sending nothing, or sending very slowly. This server closes the oldest
 * connection instead. Authorized connections are counted separately, so that others cannot displace
 * them.
 */
final class HttpListener implements AutoCloseable {
  static final int MAX_CONNECTIONS = 200;

  /** Browsers send the cookies of every other application on localhost, so headers can be long. */
  private static final int MAX_REQUEST_BYTES = 64 << 10;

  private static final int CHUNK_BYTES = 8 << 10;

  private final ServerSocket listener;
  private final Thread acceptor;
  private final SequencedSet<Socket> unauthorized = new LinkedHashSet<>(); // guarded by this
  private final SequencedSet<Socket> authorized = new LinkedHashSet<>(); // guarded by this

  /**
   * Starts to listen.
   *
   * @param handler writes the whole response to every request, authorized or not, on a virtual
   *     thread
   */
  HttpListener(
      InetSocketAddress address,
      Predicate<HttpRequest> isAuthorized,
      BiConsumer<HttpRequest, PrintStream> handler)
      throws IOException {
    listener = new ServerSocket(address.getPort(), MAX_CONNECTIONS, address.getAddress());
    acceptor = Thread.startVirtualThread(() -> accept(isAuthorized, handler));
  }

  InetSocketAddress address() {
    return (InetSocketAddress) listener.getLocalSocketAddress();
  }

  private void accept(
      Predicate<HttpRequest> isAuthorized, BiConsumer<HttpRequest, PrintStream> handler) {
    while (!listener.isClosed()) {
      try {
        Socket client = listener.accept();
        moveTo(unauthorized, client);
        Thread.startVirtualThread(() -> serve(client, isAuthorized, handler));
      } catch (IOException e) {
        // Either the server is closing, or this one connection failed.
      }
    }
  }

  private void serve(
      Socket client,
      Predicate<HttpRequest> isAuthorized,
      BiConsumer<HttpRequest, PrintStream> handler) {
    try (client;
        var out =
            new PrintStream(new BufferedOutputStream(client.getOutputStream()), false, UTF_8)) {
      HttpRequest request = read(client.getInputStream());
      if (isAuthorized.test(request)) {
        moveTo(authorized, client);
      }
      handler.accept(request, out);
    } catch (IOException e) {
      // The client disconnected, was displaced, or sent an invalid request.
    } finally {
      forget(client);
    }
  }

  /** Reads until the headers are complete. The decoder's limits bound the memory. */
  private static HttpRequest read(InputStream in) throws IOException {
    var decoder =
        new EmbeddedChannel(
            new HttpRequestDecoder(MAX_REQUEST_BYTES, MAX_REQUEST_BYTES, CHUNK_BYTES));
    try {
      var chunk = new byte[CHUNK_BYTES];
      int length = in.read(chunk);
      while (length >= 0 && !decoder.writeInbound(Unpooled.copiedBuffer(chunk, 0, length))) {
        length = in.read(chunk);
      }
      if (decoder.inboundMessages().peek() instanceof HttpRequest request
          && request.decoderResult().isSuccess()) {
        return request;
      }
      throw new IOException("the request is incomplete, malformed or too long");
    } finally {
      decoder.finishAndReleaseAll();
    }
  }

  private synchronized void moveTo(SequencedSet<Socket> connections, Socket client) {
    forget(client);
    connections.add(client);
    if (connections.size() > MAX_CONNECTIONS) {
      closeQuietly(connections.removeFirst());
    }
  }

  private synchronized void forget(Socket client) {
    unauthorized.remove(client);
    authorized.remove(client);
  }

  /** Closes all connections. The port is free when this method returns. */
  @Override
  public void close() {
    closeQuietly(listener);
    try {
      acceptor.join();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    synchronized (this) {
      unauthorized.forEach(HttpListener::closeQuietly);
      authorized.forEach(HttpListener::closeQuietly);
    }
  }

  private static void closeQuietly(Closeable socket) {
    try {
      socket.close();
    } catch (IOException e) {
      // The socket is unusable either way.
    }
  }
}
