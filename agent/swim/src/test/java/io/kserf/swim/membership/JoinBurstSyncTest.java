package io.kserf.swim.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.swim.Instance;
import io.kserf.swim.Pacing;
import io.kserf.swim.runtime.InputErrors;
import io.kserf.swim.wire.Message;
import io.kserf.swim.wire.Message.NodeState;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * Tests the extra push/pull after many members join at once. Regular push/pulls are an hour apart.
 */
class JoinBurstSyncTest {
  private Instance self = with(Pacing.EAGER);

  private static Instance with(Pacing pacing) {
    return Instance.started(
            settings -> {
              settings.quiet();
              settings.pushPullInterval = Duration.ofHours(1);
              settings.pacing = pacing;
            })
        .withHealthyPeers();
  }

  @AfterEach
  void noInternalErrors() {
    assertThat(self.telemetry.count(InputErrors.INTERNAL_ERROR)).isZero();
  }

  private void addMembersUpTo(int number) {
    self.addMembers(IntStream.rangeClosed(2, number).toArray());
  }

  @Test
  void manyJoinsAtOnceAreFollowedByOneMorePushPull() {
    addMembersUpTo(20);
    self.time.advance(Duration.ofMillis(999));
    assertThat(self.exchanges).isEmpty();
    self.time.advance(Duration.ofMillis(2_001));
    assertThat(self.exchanges).hasSize(1);
    self.time.advance(Duration.ofSeconds(20));
    assertThat(self.exchanges).hasSize(1);
  }

  @Test
  void anotherPushPullFollowsIfTheLastOneBroughtNewMembers() {
    addMembersUpTo(20);
    self.time.advance(Duration.ofSeconds(3));
    answerWith(2, 21);
    self.time.advance(Duration.ofMillis(1_500));
    assertThat(self.exchanges).hasSize(2);
    answerWith(2, 21);
    self.time.advance(Duration.ofSeconds(15));
    assertThat(self.exchanges).hasSize(2);
  }

  private void answerWith(int... numbers) {
    var nodes =
        IntStream.of(numbers)
            .mapToObj(
                i ->
                    new NodeState(
                        Instance.name(i),
                        Instance.address(i).ip(),
                        7946,
                        Instance.META,
                        1,
                        0,
                        Instance.VERSIONS))
            .toList();
    self.answer(self.exchanges.getLast(), new Message.PushPull(false, nodes, new byte[0]));
  }

  @Test
  void aFewJoinsAreLeftToGossip() {
    addMembersUpTo(6);
    self.time.advance(Duration.ofSeconds(20));
    assertThat(self.exchanges).isEmpty();
  }

  @Test
  void joinsFarApartAreLeftToGossip() {
    for (int i = 2; i <= 20; i++) {
      addMembersUpTo(i);
      self.time.advance(Duration.ofSeconds(6));
    }
    assertThat(self.exchanges.size()).isZero();
  }

  @Test
  void withSerfsPacingAllJoinsAreLeftToGossip() {
    self = with(Pacing.SERF);
    addMembersUpTo(20);
    self.time.advance(Duration.ofSeconds(20));
    assertThat(self.exchanges).isEmpty();
  }
}
