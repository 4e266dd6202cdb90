package io.kserf.swim.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.swim.Instance;
import io.kserf.swim.runtime.InputErrors;
import io.kserf.swim.table.Member;
import io.kserf.swim.table.MemberState;
import io.kserf.swim.wire.Message;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import java.util.TreeSet;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

/**
 * Gossip delivers claims in any order and more than once. Members that have received the same
 * claims until nothing changes any more must have the same view.
 */
class MergeOrderTest {
  /** A claim about one of three members. */
  record Claim(int member, long incarnation, MemberState state) {
    Message message() {
      return switch (state) {
        case ALIVE -> Instance.alive(member, incarnation);
        case SUSPECT -> Instance.suspect(member, incarnation, "m99");
        case DEAD -> Instance.dead(member, incarnation);
        case LEFT -> Instance.left(member, incarnation);
      };
    }
  }

  @Provide
  Arbitrary<List<Claim>> claims() {
    return Combinators.combine(
            Arbitraries.integers().between(2, 4),
            Arbitraries.longs().between(1, 4),
            Arbitraries.of(MemberState.class))
        .as(Claim::new)
        .list()
        .ofMinSize(1)
        .ofMaxSize(12);
  }

  @Property(tries = 300)
  void mergingInAnyOrderGivesTheSameView(@ForAll("claims") List<Claim> claims, @ForAll long seed) {
    List<Claim> known = withAnnouncements(claims);
    var shuffled = new ArrayList<>(known);
    Collections.shuffle(shuffled, new Random(seed));

    assertThat(viewAfter(shuffled)).isEqualTo(viewAfter(known));
  }

  /** Within one incarnation, the worst state wins in any order, even without repetition. */
  @Property(tries = 100)
  void claimsAtOneIncarnationNeedNoRepetition(@ForAll long seed) {
    var claims = new ArrayList<Claim>();
    for (MemberState state : List.of(MemberState.ALIVE, MemberState.SUSPECT, MemberState.DEAD)) {
      claims.add(new Claim(2, 1, state));
    }
    Collections.shuffle(claims, new Random(seed));
    var self = Instance.started();
    self.addMembers(2);
    claims.forEach(claim -> self.receive(claim.message()));

    assertThat(self.stateOf("m2")).isEqualTo("dead@1");
  }

  /**
   * Adds the member's own announcement for each incarnation, because other claims can only refer to
   * an announced incarnation.
   */
  private static List<Claim> withAnnouncements(List<Claim> claims) {
    var all = new ArrayList<Claim>();
    for (Claim claim : claims) {
      all.add(new Claim(claim.member, claim.incarnation, MemberState.ALIVE));
    }
    all.addAll(claims);
    return all;
  }

  private static String viewAfter(List<Claim> claims) {
    var self = Instance.started();
    var views = new TreeSet<String>();
    String view;
    do {
      view = view(self);
      assertThat(views.add(view)).as("no view occurs a second time").isTrue();
      claims.forEach(claim -> self.receive(claim.message()));
    } while (!view(self).equals(view));
    assertThat(self.telemetry.count(InputErrors.INTERNAL_ERROR)).isZero();
    return view;
  }

  /**
   * If a failure and a leave have the same incarnation, the first wins, so both are shown as gone.
   */
  private static String view(Instance self) {
    var view = new TreeMap<String, String>();
    for (Member member : self.swim.members()) {
      String state = member.state().isGone() ? "gone" : member.state().name();
      view.put(member.name(), state + "@" + member.incarnation());
    }
    return view.toString();
  }
}
