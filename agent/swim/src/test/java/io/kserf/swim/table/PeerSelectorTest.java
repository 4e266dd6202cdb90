package io.kserf.swim.table;

import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.swim.Instance;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

public class PeerSelectorTest {
  private final MemberTable table = new MemberTable(MemberTable.MAX_MEMBERS, false);
  private final PeerSelector peers = new PeerSelector(table, new Random(1));

  public static Member member(int number) {
    return new Member(
        new Identity(
            "m" + number, Instance.address(number % 256), Instance.META, Instance.VERSIONS),
        1,
        MemberState.ALIVE,
        0);
  }

  private void add(int members) {
    for (int i = 0; i < members; i++) {
      table.insert(member(i), new Random(i));
    }
  }

  private Predicate<Member> isNamed(String name) {
    return member -> member.name().equals(name);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3, 9, 10, 500})
  void randomSelectionTakesNoMemberTwiceAndNoneThatIsNotEligible(int members) {
    add(members);
    for (int i = 0; i < 50; i++) {
      assertThat(peers.random(3, isNamed("m0").negate()))
          .hasSizeLessThanOrEqualTo(3)
          .doesNotHaveDuplicates()
          .noneMatch(member -> member.name().equals("m0"));
    }
  }

  @Test
  void randomSelectionSearchesAllOfASmallCluster() {
    add(9);

    assertThat(peers.random(3, isNamed("m7"))).singleElement().returns("m7", Member::name);
  }

  @Test
  void randomSelectionTakesEachMemberAtSomeTime() {
    add(100);
    var seen = new HashSet<String>();
    for (int i = 0; i < 500; i++) {
      peers.random(3, member -> true).forEach(member -> seen.add(member.name()));
    }

    assertThat(seen).hasSize(100);
  }

  @Test
  void anEmptyTableHasNoPeers() {
    assertThat(peers.random(3, member -> true)).isEmpty();
    assertThat(peers.inTurn(3, member -> true)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(ints = {3, 9, 60, 102, 999})
  void inTurnNoMemberIsSelectedASecondTimeBeforeAllWereOnce(int members) {
    add(members);
    for (int round = 0; round < 20; round++) {
      assertThat(inTurn(members / 3)).doesNotHaveDuplicates().hasSize(members);
    }
  }

  @Test
  void eachRoundHasAnotherOrder() {
    add(60);

    assertThat(inTurn(20)).isNotEqualTo(inTurn(20));
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 4, 5, 7, 100})
  void membersThatAreSelectedTogetherAreDistinct(int members) {
    add(members);
    for (int i = 0; i < 200; i++) {
      assertThat(peers.inTurn(3, member -> true))
          .hasSize(Math.min(3, members))
          .doesNotHaveDuplicates();
    }
  }

  @Test
  void inTurnTheOnlyEligibleMemberIsAlwaysFound() {
    add(50);
    for (int i = 0; i < 100; i++) {
      assertThat(peers.inTurn(3, isNamed("m7"))).extracting(Member::name).containsExactly("m7");
    }
  }

  @Test
  void roundsGoOnWhileTheTableGrows() {
    add(1);
    for (int size = 2; size < 100; size++) {
      table.insert(member(size), new Random(size));
      assertThat(peers.inTurn(3, member -> true)).hasSize(Math.min(3, size));
    }
  }

  private List<String> inTurn(int times) {
    var names = new ArrayList<String>();
    for (int i = 0; i < times; i++) {
      peers.inTurn(3, member -> true).forEach(member -> names.add(member.name()));
    }
    return names;
  }

  private void add(String name, MemberState state) {
    var identity = new Identity(name, Instance.address(1), new byte[0], Instance.VERSIONS);
    table.insert(new Member(identity, 1, state, 0), new Random(2));
  }

  private Set<String> responsive() {
    var names = new HashSet<String>();
    for (int i = 0; i < 1_000; i++) {
      Member peer = peers.randomResponsive();
      names.add(peer == null ? "any" : peer.name());
    }
    return names;
  }

  @Test
  void amongThousandsOfOthersMembersThatHaveRespondedAreSelected() {
    for (int i = 0; i < 2_000; i++) {
      add("invented-" + i, MemberState.ALIVE);
    }
    add("a", MemberState.ALIVE);
    add("b", MemberState.ALIVE);
    add("crashed", MemberState.DEAD);
    peers.onResponse("a");
    peers.onResponse("b");
    peers.onResponse("b");
    peers.onResponse("crashed");

    assertThat(responsive()).containsExactlyInAnyOrder("a", "b", "any");
  }

  @Test
  void whereMostMembersRespondAnyPeerWillDo() {
    add("a", MemberState.ALIVE);
    add("b", MemberState.ALIVE);
    add("c", MemberState.ALIVE);
    peers.onResponse("a");
    peers.onResponse("b");

    assertThat(responsive()).containsExactly("any");
  }

  @Test
  void inALargeClusterTheLastMembersThatRespondedAreKept() {
    for (int i = 0; i < 200; i++) {
      add("m" + i, MemberState.ALIVE);
      peers.onResponse("m" + i);
    }

    assertThat(responsive()).hasSize(64).contains("m136", "m199").doesNotContain("m135", "any");
  }
}
