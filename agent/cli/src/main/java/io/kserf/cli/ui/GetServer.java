package io.kserf.cli.ui;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedInputStream;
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
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A minimal HTTP server that reads one request without a body from each connection.
 *
 * <p>The JDK's server refuses new connections at its limit, so anyone could lock users out by
 * opening connections and sending nothing, or sending very slowly. This server closes the oldest
 * connection instead. Authorized connections are counted separately, so that others cannot displace
 * them.
 */
final class GetServer implements AutoCloseable {
  static final int MAX_CONNECTIONS = 200;

  /** Browsers send the cookies of every other application on localhost, so headers can be long. */
  private static final int MAX_REQUEST_BYTES = 64 << 10;

  private final ServerSocket listener;
  private final Thread acceptor;
  private final SequencedSet<Socket> unauthorized = new LinkedHashSet<>(); // guarded by this
  private final SequencedSet<Socket> authorized = new LinkedHashSet<>(); // guarded by this

  /** The request line and the headers. */
  record Request(String head) {
    /** Returns the path without its query, or an empty string if this is not a GET request. */
    String path() {
      return find("\\AGET (/[^ ?]*)");
    }

    /** Returns the header's value, or an empty string if the header is missing. */
    String header(String name) {
      return find("(?i)\r\n" + name + ":[ \t]*([^\r]*)").strip();
    }

    private String find(String regex) {
      Matcher found = Pattern.compile(regex).matcher(head);
      return found.find() ? found.group(1) : "";
    }
  }

  /**
   * Starts to listen.
   *
   * @param handler writes the whole response to every request, authorized or not, on a virtual
   *     thread
   */
  GetServer(
      InetSocketAddress address,
      Predicate<Request> isAuthorized,
      BiConsumer<Request, PrintStream> handler)
      throws IOException {
    listener = new ServerSocket(address.getPort(), MAX_CONNECTIONS, address.getAddress());
    acceptor = Thread.startVirtualThread(() -> accept(isAuthorized, handler));
  }

  InetSocketAddress address() {
    return (InetSocketAddress) listener.getLocalSocketAddress();
  }

  private void accept(Predicate<Request> isAuthorized, BiConsumer<Request, PrintStream> handler) {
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
      Socket client, Predicate<Request> isAuthorized, BiConsumer<Request, PrintStream> handler) {
    try (client;
        var out =
            new PrintStream(new BufferedOutputStream(client.getOutputStream()), false, UTF_8)) {
      Request request = read(new BufferedInputStream(client.getInputStream()));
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

  private static Request read(InputStream in) throws IOException {
    var head = new StringBuilder();
    while (head.indexOf("\r\n\r\n", head.length() - 4) < 0) {
      int next = in.read();
      if (next < 0 || head.length() == MAX_REQUEST_BYTES) {
        throw new IOException("the request is incomplete or too long");
      }
      head.append((char) next);
    }
    return new Request(head.toString());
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
      unauthorized.forEach(GetServer::closeQuietly);
      authorized.forEach(GetServer::closeQuietly);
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
