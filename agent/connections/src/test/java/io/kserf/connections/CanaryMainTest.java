package io.kserf.connections;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.channels.ServerSocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Test;

class CanaryMainTest {
  @Test
  void aCanaryEchoesBesideIdleConnectionsAndClosesTheOldest() throws IOException {
    var loopback = InetAddress.getLoopbackAddress();
    var clients = new ArrayList<Socket>();
    try (var server = ServerSocketChannel.open().bind(new InetSocketAddress(loopback, 0), 100);
        var executor = Executors.newSingleThreadExecutor()) {
      var canary =
          executor.submit(
              () -> {
                CanaryMain.serve(server);
                return true;
              });
      try {
        for (int i = 0; i <= CanaryMain.MAX_CONNECTIONS; i++) {
          clients.add(new Socket(loopback, server.socket().getLocalPort()));
          clients.getLast().setSoTimeout(30_000);
        }
        var request = "echo".repeat(2500).getBytes(StandardCharsets.US_ASCII);

        clients.getLast().getOutputStream().write(request);

        assertThat(clients.getLast().getInputStream().readNBytes(request.length))
            .isEqualTo(request);
        assertThat(clients.getFirst().getInputStream().read()).isEqualTo(-1);
      } finally {
        canary.cancel(true);
        for (var client : clients) {
          client.close();
        }
      }
    }
  }
}
