package io.kserf.daemon;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kserf.daemon.config.AgentConfig;
import io.kserf.daemon.log.ConsoleLog;
import io.kserf.daemon.log.LogFormat;
import io.kserf.daemon.log.LogWriter;
import io.kserf.rpc.RpcClient;
import io.kserf.rpc.RpcException;
import io.kserf.rpc.RpcOptions;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DaemonTest {
  private static final String IP = Loopback.address(48);

  private final ByteArrayOutputStream printed = new ByteArrayOutputStream();
  private final ConsoleLog consoleLog =
      new ConsoleLog(new PrintStream(printed), LogFormat.TEXT, Clock.systemUTC());
  private final LinkedBlockingQueue<LifecycleSignal> signals = new LinkedBlockingQueue<>();

  @AfterEach
  void closeTheLog() {
    consoleLog.close();
  }

  private Daemon daemon(String... more) {
    var words = new ArrayList<>(List.of("-bind=" + IP + ":0", "-rpc-addr=" + IP + ":0"));
    words.addAll(List.of(more));
    var config = AgentConfig.read(words, Map.of());
    return new Daemon(config, () -> config, consoleLog, new LogWriter(Clock.systemUTC()), signals);
  }

  @Test
  void anInterruptDuringAClientsLeaveWaitsForThatLeave(@TempDir Path folder) throws Exception {
    Path socket = folder.resolve("rpc.sock");
    var exitCode = new FutureTask<>(() -> daemon("-rpc-socket=" + socket).run());
    Thread.ofVirtual().start(exitCode);
    await().until(() -> Files.exists(socket));
    var rpc = RpcOptions.of("unix:" + socket);
    try (var client = RpcClient.connect(rpc);
        var observer = RpcClient.connect(rpc)) {
      var left = CompletableFuture.runAsync(client::leave, Thread::startVirtualThread);
      await().until(() -> !isAlive(observer));

      signals.add(new LifecycleSignal.Caught(UnixSignal.SIGINT));

      assertThat(exitCode.get(1, TimeUnit.MINUTES)).isZero();
      assertThat(left).succeedsWithin(1, TimeUnit.MINUTES);
    }
  }

  private static boolean isAlive(RpcClient client) {
    try {
      return client.members().getFirst().status().equals("alive");
    } catch (RpcException e) {
      return false; // It has left already.
    }
  }

  /** Both signals are queued before the leave can finish. */
  @Test
  void aSecondSignalEndsALeaveAndReturnsOne() throws InterruptedException {
    signals.add(new LifecycleSignal.Caught(UnixSignal.SIGINT));
    signals.add(new LifecycleSignal.Caught(UnixSignal.SIGINT));

    assertThat(daemon().run()).isEqualTo(1);

    await()
        .untilAsserted(
            () ->
                assertThat(printed.toString(StandardCharsets.UTF_8))
                    .contains("==> Gracefully shutting down agent..."));
  }
}
