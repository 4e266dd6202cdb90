package io.kserf.daemon.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.kserf.swim.Log.Level;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class ConsoleLogTest {
  private static final Clock CLOCK =
      Clock.fixed(Instant.parse("2026-11-24T15:04:05.06789Z"), ZoneOffset.UTC);

  private final ByteArrayOutputStream out = new ByteArrayOutputStream();
  private final ConsoleLog consoleLog =
      new ConsoleLog(new PrintStream(out, false, StandardCharsets.UTF_8), LogFormat.TEXT, CLOCK);

  /**
   * Waits for this number of lines and returns the output, because closing waits for only a second.
   */
  private String written(int lines) {
    consoleLog.close();
    await()
        .pollDelay(Duration.ZERO)
        .until(() -> text().chars().filter(c -> c == '\n').count() >= lines);
    return text();
  }

  private String text() {
    return out.toString(StandardCharsets.UTF_8);
  }

  @Test
  void logLinesAreHeldBackUntilTheyAreReleased() {
    consoleLog.heading("Starting Serf agent...");
    consoleLog.logLine(line("early"));
    consoleLog.detail("Node name: 'a'");
    consoleLog.emptyLine();
    consoleLog.release();
    consoleLog.logLine(line("late"));
    assertThat(written(5))
        .isEqualTo("==> Starting Serf agent...\n    Node name: 'a'\n\n    early\n    late\n");
  }

  @Test
  void withoutReleaseLogLinesAreNotShown() {
    consoleLog.logLine(line("early"));
    consoleLog.heading("Unknown profile: mars");
    assertThat(written(1)).isEqualTo("==> Unknown profile: mars\n");
  }

  private static LogLine line(String text) {
    return new LogLine(CLOCK.instant(), Level.INFO, text, text);
  }

  @Test
  void inJsonEveryLineIsAnObjectAndIsPrintedAtOnce() throws IOException {
    consoleLog.setFormat(LogFormat.JSON);
    consoleLog.heading("Starting Serf agent...");
    consoleLog.logLine(
        new LogLine(
            CLOCK.instant(),
            Level.WARN,
            "unused",
            "agent.ipc: said \"no\": C:\\ \u00e9 \ud83d\ude00 \udcff"));
    consoleLog.emptyLine();
    consoleLog.detail("     Node name: 'a'");
    consoleLog.heading(Level.ERR, "2 error(s) decoding:\n\n* 'x' is \u001b[31m");
    consoleLog.logLine(line("1 thing, and no component: at all"));
    List<JsonNode> lines = new ArrayList<>();
    for (String line : written(5).split("\n")) {
      lines.add(new ObjectMapper().readTree(line));
    }
    assertThat(lines)
        .allMatch(line -> line.get("time").asText().equals("2026-11-24T15:04:05.067Z"))
        .extracting(
            line ->
                line.get("level").asText()
                    + "|"
                    + line.get("logger").asText()
                    + "|"
                    + line.get("message").asText())
        .containsExactly(
            "INFO|agent|Starting Serf agent...",
            "WARN|agent.ipc|said \"no\": C:\\ \u00e9 \ud83d\ude00 ?",
            "INFO|agent|Node name: 'a'",
            "ERR|agent|2 error(s) decoding:\n\n* 'x' is \u001b[31m",
            "INFO|agent|1 thing, and no component: at all");
  }

  @Test
  @Timeout(60)
  void aReaderThatDoesNotReadBlocksNoWriter() {
    var blocked = new CountDownLatch(1);
    var stuck =
        new OutputStream() {
          @Override
          public void write(int b) {
            try {
              blocked.await();
            } catch (InterruptedException e) {
              Thread.currentThread().interrupt();
            }
          }
        };
    var unread = new ConsoleLog(new PrintStream(stuck), LogFormat.TEXT, CLOCK);
    for (int i = 0; i < 2 * ConsoleLog.BACKLOG; i++) {
      unread.heading("x");
    }
    unread.close();
    blocked.countDown();
  }
}
