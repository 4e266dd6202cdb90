package io.kserf.serf.membership;

import io.kserf.serf.MemberStatus;
import io.kserf.serf.runtime.SerfContext;
import java.time.Duration;
import java.util.List;

/** Removes members that failed or left long ago, and intents whose member never appeared. */
public final class Reaper {
  // Serf uses the same values, and its agent has no settings for them either.
  private static final Duration REAP_INTERVAL = Duration.ofSeconds(15);
  private static final Duration RECENT_INTENT_TIMEOUT = Duration.ofMinutes(5);

  private final SerfContext context;
  private final SerfMemberTable table;
  private final RecentIntents recentIntents;
  private final ReapedMembers reapedMembers;
  private final MemberEventHandler memberEventHandler;

  public Reaper(
      SerfContext context,
      SerfMemberTable table,
      RecentIntents recentIntents,
      ReapedMembers reapedMembers,
      MemberEventHandler memberEventHandler) {
    this.context = context;
    this.table = table;
    this.recentIntents = recentIntents;
    this.reapedMembers = reapedMembers;
    this.memberEventHandler = memberEventHandler;
  }

  public void start() {
    context.every(REAP_INTERVAL, this::reap);
  }

  private void reap() {
    long now = context.nowNanos();
    for (MemberRecord record :
        expired(MemberStatus.FAILED, context.settings().reconnectTimeout())) {
      memberEventHandler.forget(record);
      reapedMembers.addFailed(record.joinTarget(), record.statusTime(), now);
    }
    for (MemberRecord record : expired(MemberStatus.LEFT, context.settings().tombstoneTimeout())) {
      memberEventHandler.forget(record);
      reapedMembers.addLeft(record.joinTarget());
    }
    recentIntents.dropOlderThan(now - RECENT_INTENT_TIMEOUT.toNanos());
  }

  private List<MemberRecord> expired(MemberStatus status, Duration timeout) {
    long now = context.nowNanos();
    return table.withStatus(status).stream()
        .filter(record -> now - record.goneAtNanos() > timeout.toNanos())
        .toList();
  }
}
