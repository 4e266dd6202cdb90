package io.kserf.interop;

import static io.kserf.interop.MixedCluster.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kserf.binaries.GoProgram;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests {@code kserf members -spectate -as} on HashiCorp memberlist clusters without Serf. */
@Order(5)
@Tag("full")
class MemberlistIT {
  @RegisterExtension final MixedCluster cluster = new MixedCluster();

  private final List<BackgroundProcess> members = new ArrayList<>();

  @AfterEach
  void endMembers() {
    members.forEach(BackgroundProcess::close);
  }

  /** The address with this number. */
  private String ip(int number) {
    return cluster.nextAddress(List.of()).address().replaceFirst("1:7946$", "" + number);
  }

  private BackgroundProcess member(String name, int address, int other, String state) {
    String program = GoProgram.buildOrSkip("agent/testing/interop").toString();
    return start(name, program, "memberlist", name, ip(address), ip(other), state);
  }

  /** Starts a member that uses the same transport as Loki, Mimir and Tempo. */
  private void dskitMember(String name, int address, int other) {
    String program = GoProgram.buildOrSkip("agent/testing/interop", "dskit").toString();
    start(name, program, name, ip(address), ip(other), ip(address));
  }

  private BackgroundProcess start(String name, String... command) {
    var member = new BackgroundProcess(List.of(command), cluster.file(name));
    members.add(member);
    return member;
  }

  private CommandRun.Result spectate(int seed, String... flags) {
    var words = new ArrayList<>(List.of("members", "-spectate=" + ip(seed)));
    words.addAll(List.of(flags));
    return Binary.KSERF.run(Map.of(), words);
  }

  /** Waits until this member lists these members, given as {@code NAME STATUS}. */
  private void awaitList(int seed, String... expected) {
    await("the members that %s lists".formatted(ip(seed)))
        .atMost(SOON)
        .untilAsserted(
            () ->
                assertThat(spectate(seed, "-as=memberlist").out().lines())
                    .map(line -> line.strip().replaceFirst(" .* ", " "))
                    .containsExactly(expected));
  }

  @Test
  void membersAreListedAndCompared() {
    member("a", 1, 1, "healthy");
    awaitList(1, "a alive");
    member("b", 2, 1, "healthy");
    awaitList(2, "a alive", "b alive");

    assertThat(spectate(2, "-as=memberlist", "-compare").out())
        .isEqualTo("a, b see 2 members alive\n");
    assertThat(spectate(2).output()).contains("does not run Serf", "-as=memberlist");
  }

  @Test
  void whatWasDoneToAClusterIsNamed() {
    member("a", 1, 1, "healthy");
    awaitList(1, "a alive");
    member("b", 2, 1, "healthy");
    BackgroundProcess ghost = member("ghost", 3, 1, "healthy");
    BackgroundProcess moved = member("moved", 4, 1, "healthy");
    awaitList(1, "a alive", "b alive", "ghost alive", "moved alive");
    member("late", 5, 1, "overloaded");
    awaitList(5, "a alive", "b alive", "ghost alive", "late alive", "moved alive");
    // Healthy members of the other cluster would soon join this one.
    member("other", 6, 6, "overloaded");
    awaitList(6, "other alive");

    ghost.signal("KILL");
    moved.signal("KILL");
    moved.awaitEnd();
    // Until both know of the failure, they may ask that address for an indirect probe. The
    // successor's answer would carry the other cluster's members, and the clusters would merge.
    awaitList(1, "a alive", "b alive", "ghost failed", "late alive", "moved failed");
    awaitList(2, "a alive", "b alive", "ghost failed", "late alive", "moved failed");
    member("successor", 4, 6, "overloaded");
    awaitList(6, "other alive", "successor alive");

    CommandRun.Result comparison = spectate(1, "-as=memberlist", "-compare");
    assertThat(comparison.out().replaceFirst(", . failed", ""))
        .isEqualTo(
            """
            a, b see 3 members alive
            other, successor see only each other
            late sees ghost, moved still alive
            successor has the address of moved
            ghost does not answer: connection refused (does an agent run there?)
            """);
    assertThat(comparison.exitCode()).isEqualTo(1);
  }

  @Test
  void membersOnGrafanasTransportAreListedAndCompared() {
    dskitMember("a", 1, 1);
    awaitList(1, "a alive");
    dskitMember("b", 2, 1);
    dskitMember("c", 3, 3);
    awaitList(2, "a alive", "b alive");
    awaitList(3, "c alive");

    CommandRun.Result comparison = spectate(1, "-spectate=" + ip(3), "-as=memberlist", "-compare");
    assertThat(comparison.out()).isEqualTo("a, b see 2 members alive\nc sees only itself\n");
    assertThat(comparison.exitCode()).isEqualTo(1);
  }
}
