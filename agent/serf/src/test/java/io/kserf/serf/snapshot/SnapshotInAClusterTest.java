package io.kserf.serf.snapshot;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import io.kserf.serf.MemoryStore;
import io.kserf.serf.QueryParams;
import io.kserf.serf.Replies;
import io.kserf.serf.SerfOutcome;
import io.kserf.serf.SerfTestCluster;
import io.kserf.serf.SerfTestCluster.Node;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests complete instances that are killed and restart from their snapshots. */
class SnapshotInAClusterTest {
  private final SerfTestCluster cluster = new SerfTestCluster();
  private final MemoryStore store = new MemoryStore();
  private final Node seed = cluster.start("seed");
  private Node member = start(store.reopen(false));

  private Node start(Snapshot snapshot) {
    return cluster.start("member", settings -> settings.snapshot(snapshot));
  }

  private Node startAgain(boolean rejoinAfterLeave) {
    Snapshot snapshot = store.reopen(rejoinAfterLeave);
    return cluster.startAt(member.address, "member", settings -> settings.snapshot(snapshot));
  }

  private void join() {
    member.join(seed);
    cluster.advance(Duration.ofSeconds(2));
  }

  private void crash() {
    member.crash();
    cluster.advance(Duration.ofSeconds(20));
  }

  private static List<String> rejoins(Node node) {
    return node.seen.log.stream().filter(line -> line.matches(".*serf: .*[Rr]e-?join.*")).toList();
  }

  @Test
  void aMemberRecordsItselfAndTheMembersOfItsCluster() {
    join();

    assertThat(store.lines())
        .startsWith(
            "# kserf incarnation: 65", "alive: member 10.0.0.2:7946", "alive: seed 10.0.0.1:7946")
        .contains("clock: 1");
  }

  @Test
  void aMemberThatWasKilledFindsItsClusterAgain() {
    join();
    crash();
    assertThat(seed.view()).contains(entry("member", "failed"));

    member = startAgain(false);
    cluster.advance(Duration.ofSeconds(5));

    assertThat(member.view()).containsOnly(entry("member", "alive"), entry("seed", "alive"));
    assertThat(seed.view()).contains(entry("member", "alive"));
    assertThat(member.seen.log)
        .containsSubsequence(
            "[INFO] serf: Attempting re-join to previously known node: seed: 10.0.0.1:7946",
            "[INFO] serf: Re-joined to previously known node: seed: 10.0.0.1:7946");
  }

  @Test
  void aMemberThatComesBackSendsNoJoinIntent() {
    join();
    crash();
    seed.seen.log.clear();

    member = startAgain(false);
    cluster.advance(Duration.ofSeconds(5));

    assertThat(seed.view()).contains(entry("member", "alive"));
    assertThat(seed.seen.log).noneMatch(line -> line.contains("messageJoinType"));
  }

  @Test
  void aMemberThatLeftStaysAlone() {
    join();
    member.serf.leave(new SerfOutcome<>());
    cluster.advance(Duration.ofSeconds(5));
    crash();
    assertThat(store.lines()).contains("leave");

    member = startAgain(false);
    cluster.advance(Duration.ofMinutes(2));

    assertThat(member.view()).containsOnly(entry("member", "alive"));
    assertThat(rejoins(member)).isEmpty();
  }

  @Test
  void aMemberThatLeftFindsItsClusterAgainIfItIsConfiguredToRejoin() {
    crash();
    member = startAgain(true);
    join();
    member.serf.leave(new SerfOutcome<>());
    cluster.advance(Duration.ofSeconds(5));
    crash();

    member = startAgain(true);
    cluster.advance(Duration.ofSeconds(10));

    assertThat(member.view()).contains(entry("seed", "alive"));
    assertThat(seed.view()).contains(entry("member", "alive"));
  }

  @Test
  void oneRecordedMemberThatAnswersIsEnough() {
    join();
    Node other = cluster.start("other");
    other.join(seed);
    cluster.advance(Duration.ofSeconds(2));
    crash();
    other.crash();

    for (int i = 0; i < 10; i++) {
      member = startAgain(false);
      cluster.advance(Duration.ofSeconds(3));
      assertThat(rejoins(member)).anyMatch(line -> line.matches(".* Re-joined .*seed.*"));
      crash();
      // The snapshot must not record that this member is down.
      store.append("alive: other 10.0.0.3:7946\n".getBytes(UTF_8));
    }
  }

  @Test
  void recordedMembersAreTriedInRandomOrder() {
    for (int i = 10; i < 30; i++) {
      store.append("alive: m%d 10.0.1.%d:7946\n".formatted(i, i).getBytes(UTF_8));
    }
    crash();

    member = startAgain(false);
    cluster.advance(Duration.ofSeconds(1));

    List<String> attempts =
        rejoins(member).stream().filter(line -> line.contains("Attempting")).toList();
    assertThat(attempts).hasSize(20).doesNotHaveDuplicates().isNotEqualTo(sorted(attempts));
  }

  private static List<String> sorted(List<String> lines) {
    return lines.stream().sorted().toList();
  }

  @Test
  void aMemberDoesNotRejoinItself() {
    crash();

    member = startAgain(false);
    cluster.advance(Duration.ofMinutes(2));

    assertThat(store.lines()).contains("alive: member 10.0.0.2:7946");
    assertThat(rejoins(member)).isEmpty();
  }

  @Test
  void aMemberThatWasRenamedDoesNotRejoinItselfUnderItsOldName() {
    join();
    crash();

    Snapshot snapshot = store.reopen(false);
    member = cluster.startAt(member.address, "renamed", settings -> settings.snapshot(snapshot));
    cluster.advance(Duration.ofSeconds(5));

    assertThat(rejoins(member)).noneMatch(line -> line.contains(member.address.toString()));
    assertThat(member.view()).contains(entry("seed", "alive"));
  }

  @Test
  void recordedMembersThatDoNotAnswerAreTriedAgain() {
    join();
    crash();
    seed.cutOff();

    Snapshot snapshot = store.reopen(false);
    var memory = Duration.ofHours(1);
    member =
        cluster.startAt(
            member.address, "member", s -> s.snapshot(snapshot).reconnectTimeout(memory));
    cluster.advance(memory.multipliedBy(2));
    assertThat(rejoins(member))
        .filteredOn(line -> line.startsWith("[WARN]"))
        .containsExactly("[WARN] serf: Failed to re-join any previously known node");
    assertThat(member.serf.isRejoining()).isTrue();

    seed.reconnect();
    cluster.advance(Duration.ofMinutes(1));
    assertThat(member.view()).contains(entry("seed", "alive"));
    assertThat(member.serf.isRejoining()).isFalse();
  }

  @Test
  void withoutRejoiningForeverRecordedMembersAreTriedOnce() {
    join();
    crash();
    seed.cutOff();
    Snapshot snapshot = store.reopen(false);
    member =
        cluster.startAt(member.address, "member", s -> s.snapshot(snapshot).withoutRejoinForever());
    cluster.advance(Duration.ofMinutes(1));
    assertThat(rejoins(member)).last().asString().contains("Failed to re-join");
    member.seen.log.clear();

    cluster.advance(Duration.ofHours(1));

    assertThat(rejoins(member)).isEmpty();
    assertThat(member.serf.isRejoining()).isFalse();
  }

  @Test
  void aMemberThatLeavesDoesNotRejoin() {
    join();
    crash();
    seed.cutOff();
    member = startAgain(false);
    cluster.advance(Duration.ofSeconds(10));
    member.serf.leave(new SerfOutcome<>());
    member.seen.log.clear();

    cluster.advance(Duration.ofSeconds(60));

    assertThat(rejoins(member)).isEmpty();
  }

  @Test
  void recordedMembersThatTheClusterHasForgottenAreTriedToo() {
    join();
    Node apart = cluster.start("apart");
    store.append("alive: apart 10.0.0.3:7946\n".getBytes(UTF_8));
    crash();

    member = startAgain(false);
    cluster.advance(Duration.ofMinutes(10));

    assertThat(seed.view()).contains(entry("apart", "alive"));
    assertThat(apart.view()).contains(entry("seed", "alive"));
  }

  @Test
  void recordedMembersThatHaveLeftMeanwhileAreNotTried() {
    join();
    Node gone = cluster.start("gone");
    gone.join(seed);
    cluster.advance(Duration.ofSeconds(2));
    crash();
    gone.serf.leave(new SerfOutcome<>());
    cluster.advance(Duration.ofSeconds(10));
    gone.crash();
    Node alone = cluster.startAt(gone.address, "gone", settings -> settings);

    member = startAgain(false);
    cluster.advance(Duration.ofHours(1));

    assertThat(member.view()).contains(entry("seed", "alive")).doesNotContainKey("gone");
    assertThat(alone.view()).containsOnlyKeys("gone");
  }

  @Test
  void theClocksContinueAfterARestart() {
    join();
    member.serf.userEvent("deploy", new byte[0], false);
    member.serf.query("load", new byte[0], QueryParams.DEFAULT, new Replies());
    cluster.advance(Duration.ofSeconds(10));
    Map<String, String> before = member.serf.stats();
    crash();
    seed.cutOff();

    member = startAgain(false);

    assertThat(member.serf.stats())
        .containsEntry("member_time", before.get("member_time"))
        .containsEntry("event_time", before.get("event_time"))
        .containsEntry("query_time", before.get("query_time"));
  }

  @Test
  void whatWasDeliveredBeforeIsNotDeliveredAgain() {
    join();
    seed.serf.userEvent("before", new byte[0], false);
    cluster.advance(Duration.ofSeconds(3));
    assertThat(member.seen.userEvents()).containsExactly("before@1=");
    crash();

    member = startAgain(false);
    cluster.advance(Duration.ofSeconds(5));
    seed.serf.userEvent("after", new byte[0], false);
    cluster.advance(Duration.ofSeconds(3));

    assertThat(member.seen.userEvents()).containsExactly("after@2=");
  }

  @Test
  void aQueryThatWasDeliveredBeforeIsNotDeliveredAgain() {
    join();
    seed.serf.query("load", new byte[0], QueryParams.DEFAULT, new Replies());
    cluster.advance(Duration.ofMillis(300));
    assertThat(member.seen.queries()).hasSize(1);

    // The seed still gossips the query, and a restarted member has lost its ring of old queries.
    member.crash();
    member = startAgain(false);
    cluster.advance(Duration.ofSeconds(10));

    assertThat(member.view()).contains(entry("seed", "alive"));
    assertThat(member.seen.queries()).isEmpty();
  }

  @Test
  void anEventForSomeMembersIsRecordedByTheClockOfQueriesAndNotDeliveredAgain() {
    join();
    seed.serf.userEvent("deploy", new byte[0], QueryParams.DEFAULT, new Replies());
    cluster.advance(Duration.ofMillis(300));
    assertThat(member.seen.userEvents()).containsExactly("deploy@1=");

    member.crash();
    member = startAgain(false);
    cluster.advance(Duration.ofSeconds(10));

    assertThat(member.seen.userEvents()).isEmpty();
    assertThat(store.lines())
        .contains("query-clock: 1")
        .noneMatch(line -> line.startsWith("event-clock: 1"));
  }

  @Test
  void internalQueriesAreRecordedAndQueriesForOthersAreNot() {
    join();
    seed.serf.query("_serf_ping", new byte[0], QueryParams.DEFAULT, new Replies());
    cluster.advance(Duration.ofSeconds(1));
    assertThat(store.lines()).contains("query-clock: 1");

    var forSeed = new QueryParams(List.of("seed"), Map.of(), false, 0, Duration.ofSeconds(1));
    seed.serf.query("load", new byte[0], forSeed, new Replies());
    cluster.advance(Duration.ofSeconds(1));

    assertThat(member.serf.stats()).containsEntry("query_time", "3");
    assertThat(store.lines()).doesNotContain("query-clock: 2");
  }

  /**
   * Returns the refutations in the log. A restarted member needs none if it starts with a higher
   * incarnation than its previous run used.
   */
  private static List<String> refutations(Node node) {
    return node.seen.log.stream().filter(line -> line.contains("memberlist: Refuting")).toList();
  }

  @Test
  void aRestartedMemberIsAliveAtOnceAlthoughOthersSawItFail() {
    join();
    crash();
    assertThat(seed.view()).contains(entry("member", "failed"));

    member = startAgain(false);
    cluster.advance(Duration.ofMillis(10));

    assertThat(seed.view()).contains(entry("member", "alive"));
    assertThat(refutations(member)).isEmpty();
  }

  @Test
  void aRestartedMemberIsAliveAtOnceAlthoughOthersSawItLeave() {
    crash();
    member = startAgain(true);
    join();
    member.serf.leave(new SerfOutcome<>());
    cluster.advance(Duration.ofSeconds(5));
    crash();
    assertThat(seed.view()).contains(entry("member", "left"));

    member = startAgain(true);
    cluster.advance(Duration.ofMillis(10));

    assertThat(seed.view()).contains(entry("member", "alive"));
    assertThat(refutations(member)).isEmpty();
  }

  @Test
  void aMemberThatRestartsWhileOthersSuspectItNeverFails() {
    join();
    member.crash();
    cluster.advance(Duration.ofSeconds(3));
    seed.seen.events.clear();

    member = startAgain(false);
    cluster.advance(Duration.ofSeconds(30));

    assertThat(seed.seen.events).isEmpty();
    assertThat(refutations(member)).isEmpty();
  }

  @Test
  void aRestartedMemberAlsoExceedsIncarnationsThatItAnnouncedLater() {
    join();
    for (int i = 0; i < 200; i++) {
      member.serf.setTags(Map.of("turn", "" + i), new SerfOutcome<>());
    }
    cluster.advance(Duration.ofSeconds(5));
    crash();

    member = startAgain(false);
    cluster.advance(Duration.ofMillis(10));

    assertThat(seed.view()).contains(entry("member", "alive"));
    assertThat(refutations(member)).isEmpty();
  }

  @Test
  void aRestartedMemberWithoutASnapshotRefutes() {
    Node forgetful = cluster.start("forgetful");
    forgetful.join(seed);
    cluster.advance(Duration.ofSeconds(2));
    forgetful.crash();
    cluster.advance(Duration.ofSeconds(20));

    forgetful = cluster.startAt(forgetful.address, "forgetful", settings -> settings);
    forgetful.join(seed);
    cluster.advance(Duration.ofSeconds(2));

    assertThat(seed.view()).contains(entry("forgetful", "alive"));
    assertThat(refutations(forgetful)).isNotEmpty();
  }

  @Test
  void aShutdownSyncsTheSnapshot() {
    join();

    member.serf.shutdown();
    member.serf.shutdown();

    assertThat(store.syncs).isEqualTo(1);
  }
}
