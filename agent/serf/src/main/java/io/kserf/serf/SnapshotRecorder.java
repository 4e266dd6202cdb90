package io.kserf.serf;

import io.kserf.serf.snapshot.RecoveredState;
import io.kserf.serf.snapshot.Snapshot;
import io.kserf.serf.snapshot.SnapshotRecord;
import io.kserf.serf.snapshot.SnapshotStore;
import io.kserf.swim.Address;
import io.kserf.swim.table.Member;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Appends changes to the snapshot, and compacts it when it has grown too long or when an append has
 * failed.
 */
final class SnapshotRecorder implements SnapshotListener {
  static final Duration CLOCK_INTERVAL = Duration.ofMillis(500);

  /** How often to retry a compaction after a write has failed. */
  static final Duration REPAIR_INTERVAL = Duration.ofSeconds(30);

  /** Smaller snapshots are not compacted. */
  static final int MIN_COMPACTION_BYTES = 128 * 1024;

  /**
   * How far the recorded incarnation is ahead of the announced one. Records reach the disk later
   * than announcements reach the network, so the record must cover those made meanwhile.
   */
  static final int INCARNATION_STEP = 64;

  private static final int BYTES_PER_MEMBER = 128;

  private final SerfContext context;
  private final SnapshotStore store;
  private final boolean rejoinAfterLeave;
  private final LamportClock memberClock;

  /** The members that the snapshot lists as alive, including those from the last run. */
  private final Map<String, Address> alive;

  private long clock;
  private long eventClock;
  private long queryClock;
  private long incarnationLimit;
  private boolean leaving;
  private long size;
  private long compactedSize;
  private long repairAtNanos = Long.MIN_VALUE;

  SnapshotRecorder(SerfContext context, Snapshot snapshot, LamportClock memberClock) {
    RecoveredState recoveredState = snapshot.recoveredState();
    this.context = context;
    this.store = snapshot.store();
    this.rejoinAfterLeave = snapshot.rejoinAfterLeave();
    this.memberClock = memberClock;
    this.alive = new LinkedHashMap<>(recoveredState.alive());
    this.clock = recoveredState.clock();
    this.eventClock = recoveredState.eventClock();
    this.queryClock = recoveredState.queryClock();
    this.incarnationLimit = recoveredState.incarnation();
    this.size = recoveredState.size();
  }

  @Override
  public void start() {
    context.every(CLOCK_INTERVAL, this::onClockInterval);
  }

  private void onClockInterval() {
    recordClock();
    compactIfNeeded();
  }

  @Override
  public void onEvent(ClusterEvent event) {
    if (leaving) {
      return;
    }
    switch (event) {
      case ClusterEvent.Members members -> recordMembers(members);
      case ClusterEvent.User user -> recordUserEvent(user.lamportTime());
      case ClusterEvent.Query query -> {}
    }
  }

  private void recordMembers(ClusterEvent.Members event) {
    for (SerfMember member : event.members()) {
      if (SnapshotRecord.isRecordable(member.name())) {
        recordMember(event.kind(), member);
      }
    }
    recordClock();
  }

  private void recordMember(ClusterEvent.Members.Kind kind, SerfMember member) {
    switch (kind) {
      case JOIN -> {
        alive.put(member.name(), member.address());
        append(new SnapshotRecord.Alive(member.name(), member.address()));
      }
      case LEAVE, FAILED -> recordNotAlive(member);
      case REAP -> {
        // Pruned while it was leaving: no LEAVE event follows.
        if (member.status() == MemberStatus.LEAVING) {
          recordNotAlive(member);
        }
      }
      case UPDATE, UNREACHABLE, REACHABLE -> {}
    }
  }

  private void recordNotAlive(SerfMember member) {
    alive.remove(member.name());
    append(new SnapshotRecord.NotAlive(member.name()));
  }

  private void recordUserEvent(long lamportTime) {
    if (lamportTime > eventClock) {
      eventClock = lamportTime;
      append(new SnapshotRecord.EventClock(lamportTime));
    }
  }

  @Override
  public void onQuery(long lamportTime) {
    if (!leaving && lamportTime > queryClock) {
      queryClock = lamportTime;
      append(new SnapshotRecord.QueryClock(lamportTime));
    }
  }

  /**
   * Raises the recorded limit well before it is reached, so that the new one is on disk in time.
   */
  @Override
  public void onIncarnation(long incarnation) {
    long neededLimit = Math.min(incarnation + INCARNATION_STEP / 2, Member.MAX_INCARNATION);
    if (neededLimit > incarnationLimit) {
      incarnationLimit = Math.min(incarnation + INCARNATION_STEP, Member.MAX_INCARNATION);
      append(new SnapshotRecord.Incarnation(incarnationLimit));
    }
  }

  private void recordClock() {
    // The clock holds the next time to use.
    long lastTime = memberClock.time() - 1;
    if (lastTime > clock) {
      clock = lastTime;
      append(new SnapshotRecord.MemberClock(lastTime));
    }
  }

  /**
   * Stops recording events: what the cluster reports about this leave, and later events, must not
   * make the member rejoin.
   */
  @Override
  public void onLeave() {
    leaving = true;
    if (!rejoinAfterLeave) {
      alive.clear();
    }
    append(new SnapshotRecord.Leave());
    store.sync();
  }

  @Override
  public void stop() {
    recordClock();
    store.sync();
  }

  private void append(SnapshotRecord record) {
    byte[] line = SnapshotRecord.encode(List.of(record));
    store.append(line);
    size += line.length;
    compactIfNeeded();
  }

  private void compactIfNeeded() {
    boolean isDue =
        store.hasFailed() ? context.nowNanos() >= repairAtNanos : size > compactionThreshold();
    if (isDue) {
      compact();
    }
  }

  /**
   * Twice the expected size. Long names need more than Serf's estimate, so the size after the last
   * compaction counts as well.
   */
  private long compactionThreshold() {
    return Math.max(
        MIN_COMPACTION_BYTES, 2 * Math.max(compactedSize, BYTES_PER_MEMBER * alive.size()));
  }

  private void compact() {
    byte[] compacted = compactedSnapshot();
    compactedSize = compacted.length;
    size = compacted.length;
    repairAtNanos = context.nowNanos() + REPAIR_INTERVAL.toNanos();
    store.compact(compacted);
  }

  /** The shortest snapshot that has the same effect as all lines so far. */
  private byte[] compactedSnapshot() {
    List<SnapshotRecord> records = new ArrayList<>(alive.size() + 5);
    alive.forEach((name, address) -> records.add(new SnapshotRecord.Alive(name, address)));
    records.add(new SnapshotRecord.MemberClock(clock));
    records.add(new SnapshotRecord.EventClock(eventClock));
    records.add(new SnapshotRecord.QueryClock(queryClock));
    if (leaving) {
      // It resets the clocks before it. Afterwards only the member clock is recorded.
      records.add(new SnapshotRecord.Leave());
      records.add(new SnapshotRecord.MemberClock(clock));
    }
    if (incarnationLimit > 0) {
      records.add(new SnapshotRecord.Incarnation(incarnationLimit));
    }
    return SnapshotRecord.encode(records);
  }
}
