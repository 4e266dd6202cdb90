package io.kserf.swim.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.swim.table.Member;
import io.kserf.swim.table.MemberState;
import io.kserf.swim.table.MemberTable;
import io.kserf.swim.table.PeerSelectorTest;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DisseminationRingsTest {
  private static final int COUNT = 4;

  /** Each member's own table, by its name. */
  private final Map<String, MemberTable> tables = new HashMap<>();

  private final Map<String, DisseminationRings> rings = new HashMap<>();
  private final List<Member> members = new ArrayList<>();

  private void grow(int size, int ringCount) {
    for (int number = members.size(); number < size; number++) {
      Member newcomer = PeerSelectorTest.member(number);
      // Each member has its own order of the same members.
      var table = new MemberTable(MemberTable.MAX_MEMBERS, false);
      members.forEach(member -> table.insert(member, new Random(newcomer.name().hashCode())));
      members.add(newcomer);
      tables.put(newcomer.name(), table);
      rings.put(newcomer.name(), new DisseminationRings(table, newcomer.name(), ringCount));
      tables.forEach((name, other) -> other.insert(newcomer, new Random(name.hashCode())));
      rings.values().forEach(other -> other.onMemberJoined(newcomer.name()));
    }
  }

  private void end(Member member) {
    Member dead = member.withState(MemberState.DEAD, member.incarnation(), 1);
    tables.values().forEach(table -> table.update(dead));
  }

  /** Follows the neighbours until a member repeats. */
  private List<String> lap(String first) {
    var lap = new ArrayList<String>();
    String at = first;
    while (!lap.contains(at)) {
      lap.add(at);
      at = rings.get(at).neighbours().getFirst().name();
    }
    assertThat(at).as("a ring ends where it begins").isEqualTo(first);
    return lap;
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 3, 10, 100})
  void aRingPassesEachMemberOnce(int size) {
    grow(size, 1);

    assertThat(lap("m0")).hasSize(size);
  }

  @Test
  void aNewMemberIsOnTheRingAtOnce() {
    grow(10, 1);
    for (int size = 11; size < 30; size++) {
      assertThat(lap("m0")).hasSize(size - 1);
      grow(size, 1);
    }
  }

  @Test
  void aMemberThatIsGoneIsSkipped() {
    grow(30, 1);
    assertThat(lap("m0")).hasSize(30);
    members.subList(10, 20).forEach(this::end);

    assertThat(lap("m0")).hasSize(20).doesNotContain("m10", "m19");
  }

  @Test
  void eachRingHasAnOrderOfItsOwn() {
    grow(1_000, COUNT);

    assertThat(rings.values().stream().filter(r -> r.neighbours().size() == COUNT).count())
        .isGreaterThan(950);
  }

  @Test
  void aNeighbourOnSeveralRingsIsListedOnce() {
    grow(2, COUNT);

    assertThat(rings.get("m0").neighbours()).extracting(Member::name).containsExactly("m1");
  }

  @Test
  void aSingleMemberHasNoNeighbours() {
    grow(1, COUNT);

    assertThat(rings.get("m0").neighbours()).isEmpty();
  }
}
