package io.kserf.operator.agents;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** One client connection of a {@link FakeAgent}. */
final class FakeAgentConnection implements AutoCloseable {
  final Socket socket;
  final OutputStream out;
  final List<Long> streams = new CopyOnWriteArrayList<>();
  volatile boolean cut;

  FakeAgentConnection(Socket socket) throws IOException {
    this.socket = socket;
    this.out = socket.getOutputStream();
  }

  synchronized void write(byte[] message) throws IOException {
    if (cut) {
      out.write(message, 0, message.length / 2);
      close();
      return;
    }
    out.write(message);
  }

  @Override
  public void close() {
    try {
      socket.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
