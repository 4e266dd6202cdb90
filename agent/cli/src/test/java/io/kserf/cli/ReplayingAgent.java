package io.kserf.cli;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.HexFormat;

/**
 * Plays the agent's part of a recorded connection: waits for as many bytes as the recorded client
 * sent, then sends what the real agent answered.
 */
final class ReplayingAgent implements AutoCloseable {
  private final ServerSocket server;
  private final JsonNode sessions;
  private final boolean closes;
  private final ByteArrayOutputStream received = new ByteArrayOutputStream();
  private final ByteArrayOutputStream expected = new ByteArrayOutputStream();
  private final Thread thread;

  ReplayingAgent(JsonNode vector) throws IOException {
    this.server = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"));
    this.sessions = vector.get("sessions");
    this.closes = vector.path("server_closed_connection").asBoolean();
    this.thread = Thread.ofVirtual().start(this::serve);
  }

  String address() {
    return "127.0.0.1:" + server.getLocalPort();
  }

  /**
   * What the client sent. {@link #expected} is what the recorded client sent. Both are complete
   * after {@link #close}.
   */
  String received() {
    return HexFormat.of().formatHex(received.toByteArray());
  }

  String expected() {
    return HexFormat.of().formatHex(expected.toByteArray());
  }

  private void serve() {
    try (Socket client = server.accept()) {
      if (sessions.isEmpty()) {
        client.setSoLinger(true, 0); // The recorded agent reset the connection.
        return;
      }
      for (JsonNode step : sessions.get(0)) {
        byte[] bytes = HexFormat.of().parseHex(step.get("hex").asText());
        if (step.get("dir").asText().equals("s2c")) {
          client.getOutputStream().write(bytes);
        } else {
          expected.writeBytes(bytes);
          received.writeBytes(client.getInputStream().readNBytes(bytes.length));
        }
      }
      if (!closes) {
        received.writeBytes(client.getInputStream().readAllBytes());
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() throws IOException, InterruptedException {
    thread.join();
    server.close();
  }
}
