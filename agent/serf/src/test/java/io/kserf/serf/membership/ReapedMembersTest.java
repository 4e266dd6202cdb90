package io.kserf.serf.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.swim.Address;
import io.kserf.swim.membership.JoinTarget;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Tests which reaped members are searched for. */
class ReapedMembersTest {
  private static final long WEEK = Duration.ofDays(7).toNanos();

  private final ReapedMembers reapedMembers = new ReapedMembers();

  private static JoinTarget member(int number) {
    return new JoinTarget(
        "m" + number, Address.ipv4(10, 0, number >> 8 & 0xff, number & 0xff, 7946));
  }

  @Test
  void aMemberThatWasReapedAsFailedIsLookedFor() {
    reapedMembers.addFailed(member(1), 5, 0);

    assertThat(reapedMembers.recentlyFailed(WEEK)).containsExactly(member(1));
    assertThat(reapedMembers.hasLeft(member(1).address())).isFalse();
  }

  @Test
  void aFailedMemberIsForgottenAfterAWeek() {
    reapedMembers.addFailed(member(1), 5, 0);

    assertThat(reapedMembers.recentlyFailed(WEEK + 1)).isEmpty();
    assertThat(reapedMembers.hasFailedMembers()).isFalse();
  }

  @Test
  void theNewestAreKept() {
    for (int i = 0; i < 300; i++) {
      reapedMembers.addFailed(member(i), 5, i);
    }

    assertThat(reapedMembers.recentlyFailed(300))
        .hasSize(ReapedMembers.MAX_FAILED)
        .startsWith(member(44))
        .endsWith(member(299));
  }

  @Test
  void aMemberThatLeftIsNotReconnected() {
    reapedMembers.addFailed(member(1), 5, 0);
    reapedMembers.addLeft(member(1));

    assertThat(reapedMembers.recentlyFailed(0)).isEmpty();
    assertThat(reapedMembers.hasLeft(member(1).address())).isTrue();
  }

  @Test
  void anIpv4MappedAddressIsTheSameAddress() {
    byte[] mapped = {0, 0, 0, 0, 0, 0, 0, 0, 0, 0, -1, -1, 10, 0, 0, 1};
    reapedMembers.addLeft(new JoinTarget("m1", Address.of(mapped, 7946)));

    assertThat(reapedMembers.hasLeft(member(1).address())).isTrue();
  }

  @Test
  void aFailedMemberHasLeftAfterANewerLeaveIntentOnly() {
    reapedMembers.addFailed(member(1), 5, 0);

    reapedMembers.onLeaveIntent("m1", 5);
    assertThat(reapedMembers.recentlyFailed(0)).containsExactly(member(1));

    reapedMembers.onLeaveIntent("m1", 6);
    assertThat(reapedMembers.recentlyFailed(0)).isEmpty();
    assertThat(reapedMembers.hasLeft(member(1).address())).isTrue();
  }

  @Test
  void anAddressWhereAMemberLivesOrHasFailedSinceHasNotLeft() {
    reapedMembers.addLeft(member(1));
    reapedMembers.addLeft(member(2));

    reapedMembers.onAlive(member(1).address());
    reapedMembers.addFailed(member(2), 5, 0);

    assertThat(reapedMembers.hasLeft(member(1).address())).isFalse();
    assertThat(reapedMembers.hasLeft(member(2).address())).isFalse();
  }

  @Test
  void theNumberOfMembersThatLeftIsBounded() {
    for (int i = 0; i <= ReapedMembers.MAX_LEFT; i++) {
      reapedMembers.addLeft(member(i));
    }

    assertThat(reapedMembers.hasLeft(member(0).address())).isFalse();
    assertThat(reapedMembers.hasLeft(member(1).address())).isTrue();
  }
}
