package io.kserf.swim.membership;

import io.kserf.swim.runtime.SwimContext;
import io.kserf.swim.table.MemberTable;
import java.util.function.Consumer;

/**
 * Starts an extra push/pull when many members join at once, for example when a cluster starts.
 * Gossip reaches almost all members, so each member misses a few out of many joins. It would
 * otherwise learn of them only at the next regular push/pull, which can be minutes away in a large
 * cluster. The extra push/pull is repeated for as long as it finds new members. Serf has no such
 * rule.
 */
public final class JoinBurstSync {
  private static final int MIN_BURST_JOINS = 8;

  /** In a large cluster, a burst requires at least one join per this many members. */
  private static final int MEMBERS_PER_JOIN = 10;

  /** After this long without a join, the burst is over. */
  private static final long MAX_JOIN_GAP_NANOS = 5_000_000_000L;

  /** The delay that gossip needs to spread the joins. */
  private static final long MIN_DELAY_NANOS = 1_000_000_000L;

  private final SwimContext context;
  private final MemberTable table;
  private Consumer<Runnable> sync = done -> {};
  private int recentJoins;
  private long lastJoinNanos;
  private boolean isEnabled;
  private boolean isScheduled;

  public JoinBurstSync(SwimContext context) {
    this.context = context;
    this.table = context.table();
  }

  /**
   * @param newSync runs a push/pull with a random member, and calls its argument on success
   */
  void start(Consumer<Runnable> newSync) {
    sync = newSync;
    isEnabled = context.config().pacing().eagerFanout() > 0;
  }

  /** Called when a member joins or becomes alive again. */
  void onMemberJoined() {
    long now = context.timers().nowNanos();
    recentJoins = now - lastJoinNanos > MAX_JOIN_GAP_NANOS ? 1 : recentJoins + 1;
    lastJoinNanos = now;
    if (isEnabled && recentJoins >= Math.max(MIN_BURST_JOINS, table.size() / MEMBERS_PER_JOIN)) {
      schedule(MIN_DELAY_NANOS);
    }
  }

  private void schedule(long minDelayNanos) {
    if (!isScheduled) {
      isScheduled = true;
      long wait = minDelayNanos + context.random().nextLong(2 * minDelayNanos);
      context.timers().after(wait, this::startSync);
    }
  }

  /** Resets the count, so that only members found from now on trigger another push/pull. */
  private void startSync() {
    isScheduled = false;
    recentJoins = 0;
    sync.accept(this::onSynced);
  }

  /** If the push/pull found new members, another push/pull follows after half the delay. */
  private void onSynced() {
    if (recentJoins > 0) {
      schedule(MIN_DELAY_NANOS / 2);
    }
  }
}
