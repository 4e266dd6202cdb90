package io.kserf.serf.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.serf.ClusterEvent;
import io.kserf.serf.ClusterEvent.Members.Kind;
import io.kserf.serf.FailureCause;
import io.kserf.serf.Layer;
import io.kserf.serf.MemberStatus;
import io.kserf.serf.MemoryStore;
import io.kserf.serf.Observations;
import io.kserf.serf.SerfMember;
import io.kserf.serf.gossip.LamportClock;
import io.kserf.serf.membership.MemberRecord;
import io.kserf.serf.membership.SerfMemberTable;
import io.kserf.serf.runtime.SerfContext;
import io.kserf.serf.runtime.SerfEngineConfig;
import io.kserf.swim.ManualTime;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import org.junit.jupiter.api.Test;

class SnapshotRecorderTest {
  private static final Duration REPAIR = SnapshotRecorder.REPAIR_INTERVAL;
  private static final long BOUND = SnapshotRecorder.MIN_COMPACTION_BYTES;

  private ManualTime timers = new ManualTime();
  private final Observations seen = new Observations();
  private final LamportClock clock = new LamportClock();
  private final MemoryStore store = new MemoryStore();
  private SerfMemberTable table = new SerfMemberTable(SerfMemberTable.MAX_MEMBERS, () -> {});
  private SnapshotRecorder recorder;

  SnapshotRecorderTest() {
    start(new Snapshot(store, RecoveredState.nothing(), false));
  }

  /** Starts a new process, without the timers of the previous one. */
  private void start(Snapshot snapshot) {
    timers = new ManualTime();
    table = new SerfMemberTable(SerfMemberTable.MAX_MEMBERS, () -> {});
    var context =
        new SerfContext(
            SerfEngineConfig.library(Map.of()),
            "self",
            timers,
            seen,
            seen,
            new SplittableRandom(1));
    recorder = new SnapshotRecorder(context, snapshot, clock);
    recorder.start();
  }

  private void publish(Kind kind, String... names) {
    List<SerfMember> members = List.of(names).stream().map(this::known).toList();
    recorder.onEvent(new ClusterEvent.Members(kind, members));
  }

  private SerfMember known(String name) {
    if (table.find(name) == null) {
      table.add(
          new MemberRecord(
              Layer.identity(name, new byte[0]),
              MemberStatus.ALIVE,
              0,
              0,
              FailureCause.UNKNOWN,
              false));
    }
    return table.find(name).member();
  }

  private void userEvent(long lamportTime) {
    recorder.onEvent(new ClusterEvent.User(lamportTime, "deploy", new byte[0], false));
  }

  @Test
  void aMemberThatJoinsIsRecordedWithItsAddress() {
    publish(Kind.JOIN, "a", "b c");

    assertThat(store.text()).isEqualTo("alive: a 10.0.0.1:7946\nalive: b c 10.0.0.1:7946\n");
  }

  @Test
  void aMemberThatFailsOrLeavesIsRecordedAsNotAlive() {
    publish(Kind.FAILED, "a");
    publish(Kind.LEAVE, "a");

    assertThat(store.lines()).containsExactly("not-alive: a", "not-alive: a");
  }

  @Test
  void updatesAndReapsAreNotRecorded() {
    publish(Kind.UPDATE, "a");
    publish(Kind.REAP, "a");

    assertThat(store.lines()).isEmpty();
  }

  @Test
  void aMemberThatIsPrunedWhileItLeavesIsRecordedAsNotAlive() {
    publish(Kind.JOIN, "a");
    MemberRecord leaving =
        new MemberRecord(
            table.find("a").identity(), MemberStatus.LEAVING, 0, 0, FailureCause.UNKNOWN, false);
    table.remove("a");
    recorder.onEvent(new ClusterEvent.Members(Kind.REAP, List.of(leaving.member())));

    assertThat(store.lines()).containsExactly("alive: a 10.0.0.1:7946", "not-alive: a");
  }

  @Test
  void memberEventsRecordTheLastTimeOfTheClock() {
    clock.witness(4);
    publish(Kind.JOIN, "a");
    publish(Kind.FAILED, "a");
    clock.witness(5);
    publish(Kind.UPDATE, "a");

    assertThat(store.lines())
        .containsExactly("alive: a 10.0.0.1:7946", "clock: 4", "not-alive: a", "clock: 5");
  }

  @Test
  void theClockIsRecordedEveryHalfASecondIfItMoved() {
    clock.witness(7);
    timers.advance(Duration.ofMillis(499));
    assertThat(store.lines()).isEmpty();

    timers.advance(Duration.ofMillis(1));
    assertThat(store.lines()).containsExactly("clock: 7");

    timers.advance(Duration.ofSeconds(10));
    assertThat(store.lines()).containsExactly("clock: 7");
  }

  @Test
  void userEventsAreRecordedByTheirTimeIfItIsNew() {
    userEvent(3);
    userEvent(3);
    userEvent(2);
    userEvent(5);

    assertThat(store.lines()).containsExactly("event-clock: 3", "event-clock: 5");
  }

  @Test
  void queriesAreRecordedByTheirTimeIfItIsNew() {
    recorder.onQuery(3);
    recorder.onQuery(3);
    recorder.onQuery(1);
    recorder.onQuery(4);

    assertThat(store.lines()).containsExactly("query-clock: 3", "query-clock: 4");
  }

  @Test
  void timesThatWereRecordedBeforeARestartAreNotNew() {
    clock.witness(7);
    start(new Snapshot(store, new RecoveredState(new LinkedHashMap<>(), 7, 3, 4, 0, 100), false));

    publish(Kind.UPDATE, "a");
    userEvent(3);
    recorder.onQuery(4);

    assertThat(store.lines()).isEmpty();
  }

  @Test
  void afterALeaveNothingButTheClockIsRecorded() {
    publish(Kind.JOIN, "a");

    recorder.onLeave();
    publish(Kind.LEAVE, "a");
    userEvent(9);
    recorder.onQuery(9);
    clock.witness(8);
    timers.advance(Duration.ofMillis(500));

    assertThat(store.lines()).containsExactly("alive: a 10.0.0.1:7946", "leave", "clock: 8");
  }

  @Test
  void aLeaveIsOnTheDiskBeforeItIsAnnounced() {
    recorder.onLeave();

    assertThat(store.syncs).isEqualTo(1);
  }

  @Test
  void aStopRecordsTheClockAndSyncsTheSnapshot() {
    clock.witness(3);

    recorder.stop();

    assertThat(store.lines()).containsExactly("clock: 3");
    assertThat(store.syncs).isEqualTo(1);
  }

  @Test
  void aNameThatWouldForgeRecordsIsNotRecorded() {
    publish(Kind.JOIN, "x 10.9.9.9:1\nleave\nalive: forged", "b");
    publish(Kind.FAILED, "x 10.9.9.9:1\nleave\nalive: forged");

    assertThat(store.lines()).containsExactly("alive: b 10.0.0.1:7946");
  }

  @Test
  void theIncarnationIsRecordedAheadInSteps() {
    for (int incarnation = 1; incarnation <= 70; incarnation++) {
      recorder.onIncarnation(incarnation);
    }

    assertThat(store.lines())
        .containsExactly(
            "# kserf incarnation: 65", "# kserf incarnation: 98", "# kserf incarnation: 131");
  }

  @Test
  void anIncarnationThatJumpsIsRecordedAtOnceAndNeverAboveTheLastOne() {
    recorder.onIncarnation(0xffff_fff0L);
    recorder.onIncarnation(0xffff_ffffL);

    assertThat(store.lines()).containsExactly("# kserf incarnation: 4294967295");
  }

  @Test
  void aSnapshotThatHasGrownTooLongIsCompacted() {
    clock.witness(6);
    userEvent(4);
    recorder.onQuery(5);
    publish(Kind.JOIN, "a");
    long turns = 1 + BOUND / "alive: b 10.0.0.1:7946\nnot-alive: b\n".length();
    for (long i = 0; i < turns && store.compactions == 0; i++) {
      publish(Kind.JOIN, "b");
      publish(Kind.LEAVE, "b");
    }

    assertThat(store.compactions).isEqualTo(1);
    assertThat(store.lines())
        .containsSubsequence(
            "alive: a 10.0.0.1:7946", "clock: 6", "event-clock: 4", "query-clock: 5")
        .hasSizeLessThan(7);
    assertThat(store.recover(false).alive()).containsKey("a");
  }

  @Test
  void whatTheLastRunWroteCountsForTheBound() {
    start(new Snapshot(store, new RecoveredState(new LinkedHashMap<>(), 0, 0, 0, 0, BOUND), false));

    publish(Kind.JOIN, "a");

    assertThat(store.compactions).isEqualTo(1);
    assertThat(store.text())
        .isEqualTo("alive: a 10.0.0.1:7946\nclock: 0\nevent-clock: 0\nquery-clock: 0\n");
  }

  @Test
  void manyMembersMayTakeMoreRoomWithoutACompaction() {
    for (int i = 0; i < 10_000; i++) {
      publish(Kind.JOIN, "member-" + i);
    }

    assertThat(store.text().length()).isGreaterThan((int) BOUND);
    assertThat(store.compactions).isZero();
  }

  @Test
  void longNamesDoNotCauseACompactionWithEveryLine() {
    String suffix = "x".repeat(400);
    for (int i = 0; i < 2_000; i++) {
      publish(Kind.JOIN, i + suffix);
    }

    assertThat(store.compactions).isBetween(1, 4);
    assertThat(store.recover(false).alive()).hasSize(2_000);
  }

  @Test
  void membersThatWereRecoveredSurviveACompactionUntilTheyAreGone() {
    store.append("alive: old 10.0.0.9:7946\nalive: gone 10.0.0.8:7946\n".getBytes());
    start(store.reopen(false));
    publish(Kind.FAILED, "gone");
    store.full(true);
    publish(Kind.JOIN, "new");
    store.full(false);
    timers.advance(REPAIR);

    assertThat(store.recover(false).alive()).containsOnlyKeys("old", "new");
  }

  @Test
  void aFailedAppendCausesACompactionAtOnce() {
    store.full(true);
    publish(Kind.JOIN, "a");
    assertThat(store.compactions).isEqualTo(1);
    store.full(false);

    timers.advance(REPAIR);

    assertThat(store.compactions).isEqualTo(2);
    assertThat(store.lines()).contains("alive: a 10.0.0.1:7946");
  }

  @Test
  void aFullDiskIsTriedEveryThirtySecondsAndNotMoreOften() {
    store.full(true);
    for (int second = 0; second < 95; second++) {
      publish(Kind.JOIN, "a");
      timers.advance(Duration.ofSeconds(1));
    }

    assertThat(store.compactions).isEqualTo(4);
  }

  @Test
  void aCompactionAfterALeaveContainsTheLeave() {
    publish(Kind.JOIN, "a");
    store.full(true);
    recorder.onLeave();
    store.full(false);
    timers.advance(REPAIR);

    assertThat(store.lines()).contains("leave");
    assertThat(store.recover(false).alive()).isEmpty();
  }

  @Test
  void aLeaveResetsTheEventClocksEvenAfterACompaction() {
    userEvent(4);
    recorder.onQuery(5);
    store.full(true);
    recorder.onLeave();
    clock.witness(6);
    store.full(false);
    timers.advance(REPAIR);

    RecoveredState recovered = store.recover(false);
    assertThat(recovered.eventClock()).isZero();
    assertThat(recovered.queryClock()).isZero();
    assertThat(recovered.clock()).isEqualTo(6);
    assertThat(store.recover(true).eventClock()).isEqualTo(4);
  }

  @Test
  void withRejoinACompactionAfterALeaveKeepsTheMembers() {
    start(new Snapshot(store, RecoveredState.nothing(), true));
    publish(Kind.JOIN, "a");
    store.full(true);
    recorder.onLeave();
    store.full(false);
    timers.advance(REPAIR);

    assertThat(store.recover(true).alive()).containsOnlyKeys("a");
    assertThat(store.recover(false).alive()).isEmpty();
  }

  /** Each number represents an event or a fault, such as a full disk. */
  @Property
  void whatIsRecoveredDoesNotDependOnCompactions(
      @ForAll List<@IntRange(min = 0, max = 100) Integer> happenings) {
    var test = new SnapshotRecorderTest();
    happenings.forEach(test::happen);
    test.store.full(false);
    test.timers.advance(REPAIR);

    RecoveredState kept = test.store.recover(false);
    RecoveredState all = test.store.recoverEverything(false);
    assertThat(kept.alive()).isEqualTo(all.alive());
    assertThat(kept.clock()).isEqualTo(all.clock());
    assertThat(kept.eventClock()).isEqualTo(all.eventClock());
    assertThat(kept.queryClock()).isEqualTo(all.queryClock());
    assertThat(kept.incarnation()).isEqualTo(all.incarnation());
  }

  private void happen(int what) {
    if (what == 100) {
      recorder.onLeave();
      clock.witness(clock.time()); // The leave intent advances the clock.
      return;
    }
    String name = "m" + what % 7;
    switch (what % 7) {
      case 0, 1 -> publish(Kind.JOIN, name);
      case 2 -> publish(what % 2 == 0 ? Kind.LEAVE : Kind.FAILED, name);
      case 3 -> userEvent(what);
      case 4 -> recorder.onQuery(what);
      case 5 -> recorder.onIncarnation(what);
      default -> {
        clock.witness(what);
        store.full(what % 4 == 1);
        timers.advance(Duration.ofSeconds(what));
      }
    }
  }
}
