package io.kserf.spectator;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.kserf.node.Serf;
import io.kserf.serf.ClusterEvent;
import io.kserf.serf.SerfException;
import io.kserf.serf.SerfMember;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(60)
class SpectatorTest {
  private static final String ADDRESS = "127.84.30.1:" + LoopbackMembers.PORT;

  @RegisterExtension final LoopbackMembers cluster = new LoopbackMembers();

  private static Spectator spectator() {
    return Spectator.start(
        SpectatorConfig.of(List.of(ADDRESS)).withInterval(Duration.ofMillis(20)));
  }

  @Test
  void theLastStateStaysWhileNoMemberAnswers() {
    Serf member = cluster.start("a", config -> config.bind(ADDRESS));
    try (var spectator = spectator()) {
      member.close();
      await().until(() -> spectator.outage().isPresent());
      assertThat(spectator.outage().get().getMessage())
          .startsWith("no member has answered since 20")
          .contains("connection refused")
          .hasLineCount(1);
      assertThat(spectator.members()).extracting(SerfMember::name).containsExactly("a");

      cluster.start("a", config -> config.bind(ADDRESS));
      await().until(() -> spectator.outage().isEmpty());
    }
  }

  @Test
  void aClusterThatStartsLaterIsFollowedOnceASeedAnswers() {
    var config = SpectatorConfig.of(List.of(ADDRESS)).withInterval(Duration.ofMillis(20));
    try (var spectator = Spectator.startInBackground(config)) {
      await().until(() -> spectator.outage().isPresent());
      assertThat(spectator.outage().get().getMessage())
          .startsWith("no member has answered yet: ")
          .contains("connection refused");
      assertThat(spectator.members()).isEmpty();

      cluster.start("a", settings -> settings.bind(ADDRESS));
      await().until(() -> spectator.outage().isEmpty());
      assertThat(spectator.members()).extracting(SerfMember::name).containsExactly("a");
    }
  }

  /** Awaitility fails the test if any thread dies of an exception in the meantime. */
  @Test
  void aSpectatorThatIsClosedDuringItsFirstAttemptReportsNoError() {
    var config = SpectatorConfig.of(List.of(ADDRESS));
    await()
        .during(Duration.ofSeconds(1))
        .until(
            () -> {
              Spectator.startInBackground(config).close();
              return true;
            });
  }

  @Test
  void aClusterIsFollowedOfWhichOnlyTheSeedCanBeReached() {
    Serf member =
        cluster.start(
            "a", config -> config.bind(ADDRESS).advertise("127.84.30.99:" + LoopbackMembers.PORT));
    var events = new CopyOnWriteArrayList<String>();
    try (var spectator = spectator()) {
      spectator
          .events()
          .subscribe(event -> events.add(event instanceof ClusterEvent.User u ? u.name() : ""));
      for (String name : List.of("first", "second")) {
        member.userEvent(name, new byte[0], false);
        await().until(() -> events.contains(name));
      }
      assertThat(spectator.outage()).isEmpty();
    }
  }

  @ParameterizedTest
  @CsvSource({
    "SSH-2.0-OpenSSH, no valid answer (is this the gossip port?)",
    // A push/pull whose header announces five members, but that ends after the header.
    "'\u0006\u0083\u00a5Nodes\u0005', the answer is truncated",
  })
  void anAnswerThatIsNoStateIsOneLine(String answer, String reason) throws IOException {
    var seeds = List.of(cluster.fakePeer("127.84.30.2", _ -> answer.getBytes(ISO_8859_1)));

    assertThatThrownBy(() -> Spectator.of(seeds))
        .isInstanceOf(SerfException.class)
        .hasMessageContaining(reason)
        .message()
        .hasLineCount(1);
  }
}
