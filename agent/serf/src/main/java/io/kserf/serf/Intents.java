package io.kserf.serf;

import io.kserf.serf.wire.JoinIntent;
import io.kserf.serf.wire.LeaveIntent;
import io.kserf.swim.membership.JoinTarget;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Join and leave intents. A leave intent distinguishes a leave from a failure.
 *
 * <p>The intent with the highest Lamport time counts, in whatever order they arrive. Of two with
 * the same time, the first to arrive counts. {@link RecentIntents} has the same rule for members
 * that are not known yet, and {@link MemberEventHandler#onJoin} applies the result. In a push/pull,
 * {@link PushPullMerger} gives leaves a time that is higher by one, so that they win against joins.
 */
final class Intents {
  private static final Duration PRUNE_CHECK_INTERVAL = Duration.ofSeconds(1);

  private final SerfContext context;
  private final SerfEngineConfig settings;
  private final String self;
  private final LamportClock clock;
  private final MemberLifecycle lifecycle;
  private final SerfMemberTable table;
  private final RecentIntents recentIntents;
  private final ReapedMembers reapedMembers;
  private final MemberEventHandler memberEventHandler;
  private final Predicate<String> isAliveInSwim;

  /** Members to prune as soon as they have left or failed. */
  private final Set<String> pruning = new HashSet<>();

  private final BroadcastQueues broadcastQueues;

  /**
   * @param isAliveInSwim whether memberlist still considers a member with this name alive or
   *     suspect
   */
  Intents(
      SerfContext context,
      SerfEngineConfig settings,
      String self,
      LamportClock clock,
      MemberLifecycle lifecycle,
      SerfMemberTable table,
      RecentIntents recentIntents,
      ReapedMembers reapedMembers,
      MemberEventHandler memberEventHandler,
      BroadcastQueues broadcastQueues,
      Predicate<String> isAliveInSwim) {
    this.context = context;
    this.settings = settings;
    this.self = self;
    this.clock = clock;
    this.lifecycle = lifecycle;
    this.table = table;
    this.recentIntents = recentIntents;
    this.reapedMembers = reapedMembers;
    this.memberEventHandler = memberEventHandler;
    this.broadcastQueues = broadcastQueues;
    this.isAliveInSwim = isAliveInSwim;
  }

  /** Handles a leave intent. Returns whether it is new and should be gossiped on. */
  boolean onLeave(LeaveIntent intent) {
    clock.witness(intent.lamportTime());
    MemberRecord record = table.find(intent.node());
    if (record == null) {
      reapedMembers.onLeaveIntent(intent.node(), intent.lamportTime());
      return keep(intent.node(), RecentIntents.Kind.LEAVE, intent.lamportTime());
    }
    if (intent.lamportTime() <= record.statusTime()) {
      return false;
    }
    if (intent.node().equals(self) && lifecycle.isAlive()) {
      context.debug(() -> "serf: Refuting an older leave intent");
      context.runLater(this::announceJoin);
      return false;
    }
    MemberRecord updated = record.withStatusTime(intent.lamportTime());
    switch (record.status()) {
      case ALIVE -> table.update(updated.with(MemberStatus.LEAVING));
      case FAILED -> memberEventHandler.onForcedLeave(updated);
      case NONE, LEAVING, LEFT -> table.update(updated);
    }
    if (intent.prune()) {
      prune(intent.node());
    }
    return true;
  }

  /** Handles a join intent. Returns whether it is new and should be gossiped on. */
  boolean onJoin(JoinIntent intent) {
    clock.witness(intent.lamportTime());
    MemberRecord record = table.find(intent.node());
    if (record == null) {
      return keep(intent.node(), RecentIntents.Kind.JOIN, intent.lamportTime());
    }
    if (intent.lamportTime() <= record.statusTime()) {
      return false;
    }
    MemberRecord updated = record.withStatusTime(intent.lamportTime());
    table.update(
        record.status() == MemberStatus.LEAVING ? updated.with(MemberStatus.ALIVE) : updated);
    return true;
  }

  /**
   * Broadcasts that this member has joined, with a later Lamport time than all intents it has
   * received.
   */
  void announceJoin() {
    if (!lifecycle.isAlive()) {
      return;
    }
    var intent = new JoinIntent(clock.time(), self);
    onJoin(intent);
    broadcastQueues.addIntent(intent.encode());
  }

  /**
   * Tells all members that this one leaves, or that a failed one will not come back.
   *
   * @param finished called when the intent has spread, or at once if there is no other member
   */
  void broadcastLeave(String node, boolean prune, Runnable finished, Runnable timedOut) {
    LeaveIntent intent = declareLeave(node, prune);
    if (table.hasAliveOtherThan(self)) {
      var broadcast = new WaitWithTimeout(context, settings.broadcastTimeout(), finished, timedOut);
      broadcastQueues.addIntent(intent, broadcast::complete);
    } else {
      finished.run();
    }
  }

  /** Creates a leave intent for {@code node} and applies it here. */
  LeaveIntent declareLeave(String node, boolean prune) {
    var intent = new LeaveIntent(clock.time(), node, prune);
    onLeave(intent);
    return intent;
  }

  /**
   * Prunes a member. If it is still leaving, its leave gets time to spread first. If the member
   * refutes the leave meanwhile, it stays; Serf prunes it.
   */
  private void prune(String node) {
    if (!isLeaving(node)) {
      pruneUnlessAlive(node);
    } else if (pruning.add(node)) {
      Duration delay = settings.broadcastTimeout().plus(settings.leavePropagateDelay());
      context.after(delay, () -> pruneWhenGone(node));
    }
  }

  private boolean isLeaving(String node) {
    MemberRecord record = table.find(node);
    return record != null && record.status() == MemberStatus.LEAVING;
  }

  /** A forged intent can claim that a member leaves. While the member still answers, it is kept. */
  private void pruneWhenGone(String node) {
    if (isLeaving(node) && isAliveInSwim.test(node)) {
      context.after(PRUNE_CHECK_INTERVAL, () -> pruneWhenGone(node));
    } else {
      pruning.remove(node);
      pruneUnlessAlive(node);
    }
  }

  private void pruneUnlessAlive(String node) {
    MemberRecord record = table.find(node);
    if (record != null && record.status() != MemberStatus.ALIVE) {
      memberEventHandler.prune(record);
      reapedMembers.addLeft(new JoinTarget(node, record.identity().address()));
    }
  }

  private boolean keep(String node, RecentIntents.Kind kind, long lamportTime) {
    return recentIntents.keep(
        node, new RecentIntents.Intent(kind, lamportTime, context.nowNanos()));
  }
}
