package io.kserf.daemon.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kserf.swim.Log.Level;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class SyslogWriterTest {
  private final List<String> written = new CopyOnWriteArrayList<>();

  private static LogLine line(Level level, String message) {
    return new LogLine(
        Instant.EPOCH, level, "1970/01/01 00:00:00 [" + level + "] " + message, message);
  }

  @Test
  void levelsAreSeveritiesAsSerfMapsThemAndTimeAndLevelAreCutOff() {
    var writer = new SyslogWriter((severity, text) -> written.add(severity + " " + text));
    for (Level level : Level.values()) {
      writer.write(line(level, "serf: " + level));
    }
    writer.close();
    awaitWritten(
        () ->
            assertThat(written)
                .containsExactly(
                    "7 serf: TRACE",
                    "6 serf: DEBUG",
                    "5 serf: INFO",
                    "4 serf: WARN",
                    "3 serf: ERR"));
  }

  @Test
  void aHangingDaemonBlocksNoWriterAndDroppedLinesAreCounted() {
    var hanging = new CountDownLatch(1);
    var writer =
        new SyslogWriter(
            (severity, text) -> {
              try {
                hanging.await();
              } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
              }
              written.add(text);
            });
    int more = 10;
    for (int i = 0; i < SyslogWriter.BACKLOG + 1 + more; i++) {
      writer.write(line(Level.INFO, "line"));
    }
    hanging.countDown();
    await().until(() -> written.size() >= SyslogWriter.BACKLOG);
    writer.write(line(Level.INFO, "last"));
    writer.close();
    awaitWritten(
        () ->
            assertThat(written)
                .contains("last")
                .last()
                .asString()
                .endsWith("lines were dropped: syslog was too slow"));
  }

  /** Closing the writer waits for only a second. */
  private static void awaitWritten(ThrowingRunnable assertion) {
    await().pollDelay(Duration.ZERO).untilAsserted(assertion);
  }
}
