package io.kserf.interop;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.TreeMap;

/** Remembers which metrics one agent sends, and of which kind. */
final class StatsdServer implements AutoCloseable {
  private final DatagramSocket socket;
  private final Map<String, String> kinds = new TreeMap<>();

  private StatsdServer(DatagramSocket socket) {
    this.socket = socket;
  }

  static StatsdServer start() {
    try {
      var server = new StatsdServer(new DatagramSocket(0, InetAddress.getLoopbackAddress()));
      Thread.ofVirtual().start(server::receive);
      return server;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The listening address, in the format of the agent's configuration. */
  String address() {
    return "127.0.0.1:" + socket.getLocalPort();
  }

  private void receive() {
    var packet = new DatagramPacket(new byte[65_535], 65_535);
    try {
      while (true) {
        socket.receive(packet);
        new String(packet.getData(), 0, packet.getLength(), StandardCharsets.UTF_8)
            .lines()
            .forEach(this::remember);
      }
    } catch (IOException e) {
      // The socket was closed, because the test is over.
    }
  }

  private synchronized void remember(String line) {
    int colon = line.indexOf(':');
    int bar = line.indexOf('|');
    boolean wellFormed = colon > 0 && bar > colon;
    kinds.put(
        wellFormed ? line.substring(0, colon) : line, wellFormed ? line.substring(bar + 1) : "");
  }

  /** Kinds by name, such as {@code c} for {@code serf-agent.serf.events}. */
  synchronized Map<String, String> kinds() {
    return new TreeMap<>(kinds);
  }

  @Override
  public void close() {
    socket.close();
  }
}
