package io.kserf.operator.healing.policy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.UncheckedIOException;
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
    assertThatThrownBy(() -> KubeletCheck.hangs(IP, port)).isInstanceOf(UncheckedIOException.class);
  }
}
