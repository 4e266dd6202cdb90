package io.kserf.node.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.swim.Log;
import io.kserf.swim.runtime.RateLimitedLog;
import io.netty.channel.embedded.EmbeddedChannel;
import java.io.IOException;
import java.util.ArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class AcceptErrorHandlerTest {
  @Test
  void aFailedAcceptIsLoggedAndPausesAcceptingForASecond() {
    var lines = new ArrayList<String>();
    var log = new RateLimitedLog((_, line) -> lines.add(line.get()), Log.Level.ERR, () -> 0);
    var listener = new EmbeddedChannel(new AcceptErrorHandler(log));
    listener.freezeTime();

    listener.pipeline().fireExceptionCaught(new IOException("Too many open files"));

    listener.checkException();
    assertThat(lines)
        .containsExactly("memberlist: Error accepting TCP connection: Too many open files");
    assertThat(listener.config().isAutoRead()).isFalse();
    listener.advanceTimeBy(1, TimeUnit.SECONDS);
    listener.runScheduledPendingTasks();
    assertThat(listener.config().isAutoRead()).isTrue();
  }
}
