package io.kserf.serf.membership;

import io.kserf.serf.MemberStatus;
import io.kserf.serf.gossip.BroadcastQueues;
import io.kserf.serf.gossip.LamportClock;
import io.kserf.serf.runtime.SerfContext;
import io.kserf.serf.wire.JoinIntent;
import io.kserf.serf.wire.LeaveIntent;
import io.kserf.swim.SwimException;
import io.kserf.swim.runtime.CompletionHandler;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Applies join and leave intents. A leave intent distinguishes a graceful leave from a failure.
 *
 * <p>The intent with the highest Lamport time wins, regardless of the order of arrival. If the
 * times are equal, the first to arrive wins. {@link RecentIntents} applies the same rule to members
 * that are not known yet, and {@link MemberEventHandler#onJoin} uses the result. In a push/pull,
 * {@link PushPullMerger} adds one to the time of each leave, so that it wins against the join.
 */
public final class Intents {
  private static final Duration PRUNE_CHECK_INTERVAL = Duration.ofSeconds(1);

  private final SerfContext context;
  private final LamportClock clock;
  private final SerfMemberTable table;
  private final RecentIntents recentIntents;
  private final ReapedMembers reapedMembers;
  private final MemberEventHandler memberEventHandler;
  private final Predicate<String> isAliveInSwim;

  /** Members to prune as soon as they have left or failed. */
  private final Set<String> pruning = new HashSet<>();

  private final BroadcastQueues broadcastQueues;

  /**
   * @param isAliveInSwim whether the SWIM layer still considers the named member alive or suspect
   */
  public Intents(
      SerfContext context,
      LamportClock clock,
      SerfMemberTable table,
      RecentIntents recentIntents,
      ReapedMembers reapedMembers,
      MemberEventHandler memberEventHandler,
      BroadcastQueues broadcastQueues,
      Predicate<String> isAliveInSwim) {
    this.context = context;
    this.clock = clock;
    this.table = table;
    this.recentIntents = recentIntents;
    this.reapedMembers = reapedMembers;
    this.memberEventHandler = memberEventHandler;
    this.broadcastQueues = broadcastQueues;
    this.isAliveInSwim = isAliveInSwim;
  }

  /** Applies a leave intent. Returns whether it is new and should be rebroadcast. */
  public boolean onLeave(LeaveIntent intent) {
    clock.witness(intent.lamportTime());
    MemberRecord record = table.find(intent.node());
    if (record == null) {
      reapedMembers.onLeaveIntent(intent.node(), intent.lamportTime());
      return keep(intent.node(), RecentIntents.Kind.LEAVE, intent.lamportTime());
    }
    if (intent.lamportTime() <= record.statusTime()) {
      return false;
    }
    if (intent.node().equals(context.self()) && context.isAlive()) {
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

  /** Applies a join intent. Returns whether it is new and should be rebroadcast. */
  public boolean onJoin(JoinIntent intent) {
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
   * Broadcasts a join intent for this member, with a later Lamport time than any intent received so
   * far.
   */
  public void announceJoin() {
    if (!context.isAlive()) {
      return;
    }
    var intent = new JoinIntent(clock.time(), context.self());
    onJoin(intent);
    broadcastQueues.addIntent(intent.encode());
  }

  /**
   * Announces that this member leaves, or that a failed member will not return.
   *
   * @param done succeeds when the intent has spread, or immediately if there is no other member,
   *     and fails after the broadcast timeout. It must ignore a second call
   */
  public void broadcastLeave(String node, boolean prune, CompletionHandler<Void> done) {
    LeaveIntent intent = declareLeave(node, prune);
    if (!table.hasAliveOtherThan(context.self())) {
      CompletionHandler.succeed(done);
      return;
    }
    context.after(
        context.settings().broadcastTimeout(),
        () -> done.failed(new SwimException("timed out broadcasting node removal")));
    broadcastQueues.addIntent(intent, () -> CompletionHandler.succeed(done));
  }

  /** Creates a leave intent for {@code node} and applies it locally. */
  LeaveIntent declareLeave(String node, boolean prune) {
    var intent = new LeaveIntent(clock.time(), node, prune);
    onLeave(intent);
    return intent;
  }

  /**
   * Prunes a member. If the member is still leaving, its leave first gets time to spread. Unlike in
   * Serf, a member that refutes the leave in the meantime is kept.
   */
  private void prune(String node) {
    if (!table.has(node, MemberStatus.LEAVING)) {
      pruneUnlessAlive(node);
    } else if (pruning.add(node)) {
      Duration delay =
          context.settings().broadcastTimeout().plus(context.settings().leavePropagateDelay());
      context.after(delay, () -> pruneWhenGone(node));
    }
  }

  /** A leave intent may be forged, so the member is kept for as long as it responds. */
  private void pruneWhenGone(String node) {
    if (table.has(node, MemberStatus.LEAVING) && isAliveInSwim.test(node)) {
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
      reapedMembers.addLeft(record.joinTarget());
    }
  }

  private boolean keep(String node, RecentIntents.Kind kind, long lamportTime) {
    return recentIntents.keep(
        node, new RecentIntents.Intent(kind, lamportTime, context.nowNanos()));
  }
}
