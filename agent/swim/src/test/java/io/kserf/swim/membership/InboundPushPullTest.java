package io.kserf.swim.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.swim.Instance;
import io.kserf.swim.Pacing;
import io.kserf.swim.wire.Message.PushPull;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests whether an inbound push/pull replaces this member's own push/pull, which is due every
 * minute in a cluster of 40 and every 30 s in a small cluster.
 */
class InboundPushPullTest {
  private static Instance with(Pacing pacing, int others) {
    var self =
        Instance.started(
            settings -> {
              settings.quiet();
              settings.pacing = pacing;
            });
    for (int i = 0; i < others; i++) {
      self.addMembers(2 + i);
    }
    // Many joins at once are followed by a push/pull.
    self.time.advance(Duration.ofSeconds(5));
    self.exchanges.clear();
    return self;
  }

  private static void receivePushPulls(Instance self, int everySeconds, boolean join) {
    for (int i = 0; i < 9; i++) {
      self.receiveStream(new PushPull(join, List.of(), new byte[0]));
      self.time.advance(Duration.ofSeconds(everySeconds));
    }
  }

  @Test
  void aMemberThatAnswersEnoughPushPullsStartsNone() {
    var self = with(Pacing.EAGER, 40);
    receivePushPulls(self, 40, false);
    assertThat(self.exchanges).isEmpty();
  }

  @Test
  void eachMemberExchangesStateAtLeastOnceAnInterval() {
    var self = with(Pacing.EAGER, 40);
    receivePushPulls(self, 40, false);
    self.time.advance(Duration.ofMillis(20_001));
    assertThat(self.exchanges).hasSize(1);
  }

  @Test
  void thePushPullOfAJoinDoesNotCount() {
    var self = with(Pacing.EAGER, 40);
    receivePushPulls(self, 40, true);
    assertThat(self.exchanges).hasSizeBetween(5, 6);
  }

  @Test
  void withSerfsPacingEachMemberStartsItsOwn() {
    var self = with(Pacing.SERF, 40);
    receivePushPulls(self, 40, false);
    assertThat(self.exchanges).hasSizeBetween(5, 6);
  }

  @Test
  void inASmallClusterEachMemberStartsItsOwn() {
    var self = with(Pacing.EAGER, 1);
    receivePushPulls(self, 20, false);
    assertThat(self.exchanges).hasSizeBetween(5, 6);
  }
}
