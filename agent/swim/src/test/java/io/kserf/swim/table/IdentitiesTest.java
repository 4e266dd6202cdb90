package io.kserf.swim.table;

import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.swim.Instance;
import io.kserf.swim.wire.Message;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Two instances that share identities. */
class IdentitiesTest {
  private final Map<Identity, Identity> known = new HashMap<>();
  private final List<String> interned = new ArrayList<>();
  private final Instance one = instance();
  private final Instance other = instance();

  private Instance instance() {
    return Instance.started(settings -> settings.identities = this::shared);
  }

  private Identity shared(Identity identity) {
    interned.add(identity.name());
    return known.computeIfAbsent(identity, first -> first);
  }

  private static Identity identityIn(Instance instance) {
    return instance.swim.member("m2").identity();
  }

  @Test
  void instancesWithEqualIdentitiesOfAMemberShareOne() {
    one.addMembers(2);
    other.addMembers(2);

    assertThat(identityIn(one)).isSameAs(identityIn(other));
  }

  @Test
  void newMetaIsANewIdentityAtEachMemberThatHasReceivedIt() {
    one.addMembers(2);
    other.addMembers(2);
    Message update = Instance.alive("m2", Instance.address(2), 2, new byte[] {9});

    one.receive(update);
    assertThat(identityIn(one)).isNotEqualTo(identityIn(other));

    other.receive(update);
    assertThat(identityIn(one)).isSameAs(identityIn(other));
  }

  @Test
  void anUnchangedIdentityIsNotInternedAgain() {
    one.addMembers(2);
    interned.clear();
    Identity before = identityIn(one);

    one.receive(Instance.alive(2, 2));
    one.receive(new Message.Suspect(2, "m2", "m3"));
    one.receive(new Message.Dead(2, "m2", "m3"));
    one.receive(Instance.alive(2, 3));

    assertThat(interned).isEmpty();
    assertThat(identityIn(one)).isSameAs(before);
    assertThat(one.stateOf("m2")).isEqualTo("alive@3");
  }
}
