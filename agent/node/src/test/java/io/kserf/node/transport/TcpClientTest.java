package io.kserf.node.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.swim.Address;
import io.kserf.swim.Log;
import io.kserf.swim.SwimException;
import io.kserf.swim.runtime.CompletionHandler;
import io.kserf.swim.runtime.ErrorBoundary;
import io.netty.channel.ChannelException;
import io.netty.channel.nio.NioEventLoopGroup;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class TcpClientTest {
  @Test
  void anExchangeFailsIfNoSocketCanBeOpened() throws Exception {
    var group = new NioEventLoopGroup(1);
    try {
      var loop = group.next();
      var client =
          new TcpClient(
              loop,
              new ErrorBoundary("kserf", Log.silent(), System::nanoTime, () -> {}),
              new SendFaults(Log.silent(), System::nanoTime),
              () -> {
                throw new ChannelException(
                    "Failed to open a socket.", new IOException("Too many open files"));
              });
      var failure = new CompletableFuture<SwimException>();

      loop.execute(
          () ->
              client.exchange(
                  Address.ipv4(127, 0, 0, 1, 1),
                  new byte[1],
                  Duration.ofMinutes(1),
                  CompletionHandler.of(_ -> {}, failure::complete)));

      assertThat(failure.get(1, TimeUnit.MINUTES)).hasMessageContaining("too many open files");
    } finally {
      group.shutdownGracefully(0, 0, TimeUnit.SECONDS);
    }
  }
}
