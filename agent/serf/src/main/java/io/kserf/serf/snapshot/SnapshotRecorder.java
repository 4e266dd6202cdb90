package io.kserf.serf.snapshot;

import io.kserf.serf.ClusterEvent;
import io.kserf.serf.MemberStatus;
import io.kserf.serf.SerfMember;
import io.kserf.serf.gossip.LamportClock;
import io.kserf.serf.runtime.SerfContext;
import io.kserf.swim.Address;
import io.kserf.swim.msgpack.GoString;
import io.kserf.swim.table.Member;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Appends changes to the snapshot, and compacts it when it has grown too long or when an append has
 * failed.
 */
public final class SnapshotRecorder {
  static final Duration CLOCK_INTERVAL = Duration.ofMillis(500);

  /** How often to retry a compaction after a write has failed. */
  static final Duration REPAIR_INTERVAL = Duration.ofSeconds(30);

  /** Smaller snapshots are not compacted. */
  static final int MIN_COMPACTION_BYTES = 128 * 1024;

  /**
   * How far the recorded incarnation is ahead of the announced incarnation. A record reaches the
   * disk later than an announcement reaches the network, so it must cover announcements made in
   * between.
   */
  static final int INCARNATION_STEP = 64;

  private static final int BYTES_PER_MEMBER = 128;

  private final SerfContext context;
  private final @Nullable SnapshotStore store;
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

  public SnapshotRecorder(SerfContext context, Snapshot snapshot, LamportClock memberClock) {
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

  public void start() {
    if (store != null) {
      context.every(
          CLOCK_INTERVAL,
          () -> {
            recordClock();
            compactIfNeeded(store);
          });
    }
  }

  /** Records an event before it is coalesced. Queries are passed to {@link #onQuery} instead. */
  public void onEvent(ClusterEvent event) {
    if (leaving || store == null) {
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
        append(SnapshotRecord.ALIVE.line(member.name() + " " + member.address()));
      }
      case LEAVE, FAILED -> recordNotAlive(member);
      case REAP -> {
        // A member that is pruned while it is leaving causes no LEAVE event.
        if (member.status() == MemberStatus.LEAVING) {
          recordNotAlive(member);
        }
      }
      case UPDATE, UNREACHABLE, REACHABLE -> {}
    }
  }

  private void recordNotAlive(SerfMember member) {
    alive.remove(member.name());
    append(SnapshotRecord.NOT_ALIVE.line(member.name()));
  }

  private void recordUserEvent(long lamportTime) {
    if (lamportTime > eventClock) {
      eventClock = lamportTime;
      append(SnapshotRecord.EVENT_CLOCK.line(lamportTime));
    }
  }

  public void onQuery(long lamportTime) {
    if (!leaving && lamportTime > queryClock) {
      queryClock = lamportTime;
      append(SnapshotRecord.QUERY_CLOCK.line(lamportTime));
    }
  }

  /**
   * Raises the recorded limit well before it is reached, so that the new limit is on disk in time.
   */
  public void onIncarnation(long incarnation) {
    long neededLimit = Math.min(incarnation + INCARNATION_STEP / 2, Member.MAX_INCARNATION);
    if (neededLimit > incarnationLimit) {
      incarnationLimit = Math.min(incarnation + INCARNATION_STEP, Member.MAX_INCARNATION);
      append(SnapshotRecord.INCARNATION.line(incarnationLimit));
    }
  }

  private void recordClock() {
    // The clock holds the next time to use.
    long lastTime = memberClock.time() - 1;
    if (lastTime > clock) {
      clock = lastTime;
      append(SnapshotRecord.CLOCK.line(lastTime));
    }
  }

  /** Stops recording events, so that later events cannot make the member rejoin after a restart. */
  public void onLeave() {
    leaving = true;
    if (!rejoinAfterLeave) {
      alive.clear();
    }
    append(SnapshotRecord.LEAVE.line(""));
    sync();
  }

  public void stop() {
    recordClock();
    sync();
  }

  private void append(String line) {
    if (store != null) {
      byte[] bytes = GoString.encode(line);
      store.append(bytes);
      size += bytes.length;
      compactIfNeeded(store);
    }
  }

  private void sync() {
    if (store != null) {
      store.sync();
    }
  }

  private void compactIfNeeded(SnapshotStore store) {
    boolean isDue =
        store.hasFailed() ? context.nowNanos() >= repairAtNanos : size > compactionThreshold();
    if (isDue) {
      byte[] compacted = compactedSnapshot();
      compactedSize = compacted.length;
      size = compacted.length;
      repairAtNanos = context.nowNanos() + REPAIR_INTERVAL.toNanos();
      store.compact(compacted);
    }
  }

  /**
   * The threshold is twice the expected size. Long names exceed Serf's estimate, so the size after
   * the last compaction is also considered.
   */
  private long compactionThreshold() {
    return Math.max(
        MIN_COMPACTION_BYTES, 2 * Math.max(compactedSize, BYTES_PER_MEMBER * alive.size()));
  }

  /** Returns the shortest snapshot that has the same effect as all lines so far. */
  private byte[] compactedSnapshot() {
    var lines = new StringBuilder();
    alive.forEach((name, address) -> lines.append(SnapshotRecord.ALIVE.line(name + " " + address)));
    lines.append(SnapshotRecord.CLOCK.line(clock));
    lines.append(SnapshotRecord.EVENT_CLOCK.line(eventClock));
    lines.append(SnapshotRecord.QUERY_CLOCK.line(queryClock));
    if (leaving) {
      // A leave resets the clocks. After it, only the member clock is recorded.
      lines.append(SnapshotRecord.LEAVE.line(""));
      lines.append(SnapshotRecord.CLOCK.line(clock));
    }
    if (incarnationLimit > 0) {
      lines.append(SnapshotRecord.INCARNATION.line(incarnationLimit));
    }
    return GoString.encode(lines.toString());
  }
}
