package io.kserf.swim.membership;

import io.kserf.swim.runtime.SwimContext;
import io.kserf.swim.table.MemberTable;
import java.util.function.Consumer;

/**
 * Starts an extra push/pull when many members join at once, as when a cluster starts. Gossip
 * reaches almost all members, so among very many joins each member misses some. It would receive
 * them only with the next push/pull, which in a large cluster is minutes away. The extra push/pull
 * is repeated as long as it finds new members. Serf has no such rule.
 */
public final class JoinBurstSync {
  private static final int MIN_BURST_JOINS = 8;

  /** In a large cluster, a burst has at least one join for this many members. */
  private static final int MEMBERS_PER_JOIN = 10;

  /** After this long without a join, the burst is over. */
  private static final long MAX_JOIN_GAP_NANOS = 5_000_000_000L;

  /** Gossip has spread the joins by then. */
  private static final long MIN_DELAY_NANOS = 1_000_000_000L;

  private final SwimContext context;
  private final MemberTable table;
  private Consumer<Runnable> sync = done -> {};
  private int recentJoins;
  private long lastJoinNanos;
  private boolean isEnabled;
  private boolean isScheduled;

  public JoinBurstSync(SwimContext context, MemberTable table) {
    this.context = context;
    this.table = table;
  }

  /**
   * @param newSync does a push/pull with a random member, and calls back when it has succeeded
   */
  void start(Consumer<Runnable> newSync) {
    sync = newSync;
    isEnabled = context.config().pacing().eagerFanout() > 0;
  }

  /** A member has joined, or is alive again. */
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

  /** Members that this push/pull finds count for the next one. */
  private void startSync() {
    isScheduled = false;
    recentJoins = 0;
    sync.accept(this::onSynced);
  }

  /** This push/pull has found new members, so another one follows, after half the delay. */
  private void onSynced() {
    if (recentJoins > 0) {
      schedule(MIN_DELAY_NANOS / 2);
    }
  }
}
