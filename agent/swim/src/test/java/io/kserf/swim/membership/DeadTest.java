package io.kserf.swim.membership;

import static io.kserf.swim.Instance.alive;
import static io.kserf.swim.Instance.dead;
import static io.kserf.swim.Instance.left;
import static io.kserf.swim.Instance.suspect;
import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.swim.Instance;
import io.kserf.swim.Pacing;
import io.kserf.swim.runtime.InputErrors;
import io.kserf.swim.wire.Message;
import io.kserf.swim.wire.PortState;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class DeadTest {
  private final Instance self = Instance.started();

  @AfterEach
  void noInternalErrors() {
    assertThat(self.telemetry.count(InputErrors.INTERNAL_ERROR)).isZero();
  }

  @Test
  void aDeathAtTheSameIncarnationOverridesAlive() {
    self.receive(alive(2, 3));
    self.receive(dead(2, 3));

    assertThat(self.stateOf("m2")).isEqualTo("dead@3");
    assertThat(self.delegate.events).endsWith("failed m2");
    assertThat(self.gossiped()).contains(dead(2, 3));
    assertThat(self.swim.livingCount()).isEqualTo(1);
  }

  @Test
  void aDeathAtTheSameIncarnationOverridesASuspicion() {
    self.receive(alive(2, 3));
    self.receive(suspect(2, 3, "m9"));
    self.receive(dead(2, 3));

    assertThat(self.stateOf("m2")).isEqualTo("dead@3");
  }

  /**
   * HashiCorp's members do not report the port state, and are often the first to declare a member
   * dead.
   */
  @Test
  void whatThePortDidIsKnownFromTheSuspicion() {
    var member = Instance.started(settings -> settings.pacing = Pacing.EAGER);
    member.receive(alive(2, 3));
    member.receive(new Message.Suspect(3, "m2", "m9", PortState.OPEN));
    member.receive(dead(2, 3));

    assertThat(member.delegate.ports).containsExactly(PortState.OPEN);
  }

  @Test
  void anOldDeathIsIgnored() {
    self.receive(alive(2, 3));
    self.receive(dead(2, 2));

    assertThat(self.stateOf("m2")).isEqualTo("alive@3");
  }

  @Test
  void theDeathOfAnUnknownMemberIsIgnored() {
    self.receive(dead(2, 1));

    assertThat(self.stateOf("m2")).isEqualTo("unknown");
  }

  @Test
  void aDeathThatTheMemberItselfAnnouncesIsALeave() {
    self.receive(alive(2, 3));
    self.receive(left(2, 3));

    assertThat(self.stateOf("m2")).isEqualTo("left@3");
    assertThat(self.delegate.events).endsWith("left m2");
  }

  @Test
  void aMemberThatLeftCannotFail() {
    self.receive(alive(2, 3));
    self.receive(left(2, 3));
    self.receive(dead(2, 9));

    assertThat(self.stateOf("m2")).isEqualTo("left@3");
    assertThat(self.delegate.events).doesNotContain("failed m2");
    assertThat(self.gossiped())
        .filteredOn(Message.Dead.class::isInstance)
        .containsExactly(left(2, 3));
  }
}
