package io.kserf.daemon.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kserf.daemon.Loopback;
import io.kserf.daemon.config.AgentConfig;
import io.kserf.swim.Log;
import io.kserf.swim.Telemetry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RetryJoinTest {
  private static final String UNUSED_ADDRESS = Loopback.address(33);

  /**
   * Each test uses its own addresses, because a process forked by another test can briefly hold a
   * closed socket open.
   */
  private static final AtomicInteger HOSTS = new AtomicInteger(100);

  private final String self = nextAddress();
  private final String other = nextAddress();
  private final String third = nextAddress();

  @TempDir Path directory;

  private final List<String> logged = new CopyOnWriteArrayList<>();
  private final AtomicInteger gaveUp = new AtomicInteger();
  private final List<Agent> agents = new ArrayList<>();

  private final AtomicBoolean isBroken = new AtomicBoolean();

  private static String nextAddress() {
    return Loopback.address(HOSTS.incrementAndGet());
  }

  private Agent start(String ip, String... more) {
    var words = new ArrayList<>(List.of("-node=" + ip, "-bind=" + ip, "-retry-interval=1s"));
    words.addAll(Arrays.asList(more));
    var config = AgentConfig.read(words, Map.of());
    Log log =
        (level, message) -> {
          if (message.get().startsWith("agent: Joining cluster") && isBroken.getAndSet(false)) {
            throw new NoClassDefFoundError("io/kserf/Gone");
          }
          logged.add(level + " " + message.get());
        };
    var agent = Agent.start(config, log, Telemetry.none());
    agents.add(agent);
    new RetryJoin(agent, config, log, gaveUp::incrementAndGet).start();
    return agent;
  }

  @AfterEach
  void stop() {
    agents.forEach(Agent::close);
  }

  @Test
  void anAgentThatReachedOnlyItselfFindsTheOtherSeedsLater() {
    Agent first = start(self, "-retry-join=" + self, "-retry-join=" + other);
    await()
        .untilAsserted(
            () ->
                assertThat(logged)
                    .contains("INFO agent: Join completed. Synced with 1 initial agents"));

    start(other);

    await().untilAsserted(() -> assertThat(first.serf().members()).hasSize(2));
    assertThat(gaveUp).hasValue(0);
  }

  @Test
  void aSeedThatWasDownAtTheFirstSuccessIsFoundLater() throws IOException {
    start(self);
    Agent joiner =
        start(third, "-retry-join=" + self, "-retry-join=" + other, "-config-file=" + oftenFile());
    await().untilAsserted(() -> assertThat(joiner.serf().members()).hasSize(2));

    Agent late = start(other);

    await().untilAsserted(() -> assertThat(late.serf().members()).hasSize(3));
    await().untilAsserted(() -> assertThat(joiner.serf().members()).hasSize(3));
  }

  @Test
  void withDisableRejoinForeverASeedThatWasDownIsNotTriedAgain() throws IOException {
    start(self);
    start(
        third,
        "-retry-join=" + self,
        "-retry-join=" + other,
        "-disable-rejoin-forever",
        "-config-file=" + oftenFile());
    await()
        .untilAsserted(
            () -> assertThat(logged).anyMatch(line -> line.contains("agent: Join completed.")));

    Agent late = start(other, "-retry-join=" + UNUSED_ADDRESS, "-retry-max=1");

    // By then the joiner would have tried its seeds again, too.
    await().untilAsserted(() -> assertThat(gaveUp).hasValue(1));
    assertThat(late.serf().members()).hasSize(1);
    assertThat(logged).noneMatch(line -> line.contains("attempting to rejoin"));
  }

  private String oftenFile() throws IOException {
    return Files.writeString(directory.resolve("often.json"), "{\"reconnect_interval\": \"200ms\"}")
        .toString();
  }

  @Test
  void anAgentGivesUpAfterMoreFailuresThanAreAllowed() {
    start(self, "-retry-join=" + UNUSED_ADDRESS, "-retry-max=1");
    await().untilAsserted(() -> assertThat(gaveUp).hasValue(1));
    assertThat(logged)
        .anyMatch(
            line -> line.startsWith("WARN agent: Join failed:") && line.endsWith("retrying in 1s"))
        .contains("ERR agent: maximum retry join attempts made, exiting");
  }

  @Test
  void anInternalErrorIsLoggedAndTheAgentTriesAgain() {
    isBroken.set(true);
    start(self, "-retry-join=" + self);

    await()
        .untilAsserted(
            () -> assertThat(logged).anyMatch(line -> line.contains("agent: Join completed.")));
    assertThat(logged)
        .anyMatch(
            line -> line.startsWith("WARN agent: Join failed: Internal error, please report it: "));
  }
}
