package io.kserf.operator.healing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import org.junit.jupiter.api.Test;

class KubeletCheckTest {
  private static final String IP = "127.0.0.1";

  @Test
  void onlyAPortThatAcceptsAndStaysSilentHangs() throws IOException {
    var server = HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral(IP), 0), 0);
    int port = server.getAddress().getPort();
    try {
      assertThat(KubeletCheck.hangs(IP, port)).isTrue();
      server.start();
      await().until(() -> !KubeletCheck.hangs(IP, port));
    } finally {
      server.stop(0);
    }
    assertThat(KubeletCheck.hangs(IP, port)).isFalse();
  }
}
