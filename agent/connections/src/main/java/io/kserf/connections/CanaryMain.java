package io.kserf.connections;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.ArrayDeque;
import java.util.concurrent.Semaphore;

/**
 * {@code kserf canary}, which the operator starts to hold an address in each node's pod network.
 * The kernel refuses the agents' probes of a closed port, so a canary answers them even without CPU
 * time. For the probes that need data, one thread echoes what arrives at {@link #ECHO_PORT}.
 */
public final class CanaryMain {
  public static final String COMMAND = "canary";
  public static final int ECHO_PORT = 9750;

  /** A connection is closed after this many newer ones, because its client may have vanished. */
  static final int MAX_CONNECTIONS = 64;

  private CanaryMain() {}

  public static void main() {
    try (var server = ServerSocketChannel.open()) {
      serve(server.bind(new InetSocketAddress(ECHO_PORT)));
    } catch (IOException e) {
      // The other probes need only the pod's address. In the playground, pods share their ports.
      System.err.printf(
          "the canary cannot serve TCP port %d, so it only holds its address: %s%n",
          ECHO_PORT, e.getMessage());
      new Semaphore(0).acquireUninterruptibly();
    }
  }

  /** Runs until the thread is interrupted. */
  static void serve(ServerSocketChannel server) throws IOException {
    var buffer = ByteBuffer.allocate(16 * 1024);
    var connections = new ArrayDeque<SocketChannel>();
    try (var selector = Selector.open()) {
      server.configureBlocking(false).register(selector, SelectionKey.OP_ACCEPT);
      while (!Thread.currentThread().isInterrupted()) {
        selector.select();
        for (var key : selector.selectedKeys()) {
          if (key.channel() instanceof SocketChannel connection) {
            echo(connection, buffer);
          } else if (server.accept() instanceof SocketChannel accepted) {
            accepted.configureBlocking(false).register(selector, SelectionKey.OP_READ);
            connections.add(accepted);
          }
        }
        selector.selectedKeys().clear();
        if (connections.size() > MAX_CONNECTIONS) {
          connections.remove().close();
        }
      }
    }
  }

  /** A probe fits into the socket's send buffer, so a client that fills it is disconnected. */
  private static void echo(SocketChannel connection, ByteBuffer buffer) throws IOException {
    try {
      int count = connection.read(buffer.clear());
      if (count < 0 || connection.write(buffer.flip()) < count) {
        connection.close();
      }
    } catch (IOException e) {
      connection.close();
    }
  }
}
