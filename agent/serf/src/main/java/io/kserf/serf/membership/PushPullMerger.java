package io.kserf.serf.membership;

import io.kserf.serf.MemberStatus;
import io.kserf.serf.event.UserEvents;
import io.kserf.serf.gossip.LamportClock;
import io.kserf.serf.gossip.LamportWindow;
import io.kserf.serf.runtime.SerfContext;
import io.kserf.serf.wire.JoinIntent;
import io.kserf.serf.wire.LeaveIntent;
import io.kserf.serf.wire.PastEvents;
import io.kserf.serf.wire.PushPullState;
import io.kserf.swim.MalformedMessageException;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Writes and merges Serf's part of a push/pull: the clocks, the intents and the recent user events.
 */
public final class PushPullMerger {
  private final SerfContext context;
  private final SerfMemberTable table;
  private final LamportClock memberClock;
  private final LamportClock queryClock;
  private final Intents intents;
  private final UserEvents userEvents;
  private int joinsThatIgnoreOld;
  private int joinsThatReplay;

  public PushPullMerger(
      SerfContext context,
      SerfMemberTable table,
      LamportClock memberClock,
      LamportClock queryClock,
      Intents intents,
      UserEvents userEvents) {
    this.context = context;
    this.table = table;
    this.memberClock = memberClock;
    this.queryClock = queryClock;
    this.intents = intents;
    this.userEvents = userEvents;
  }

  public PushPullState localState() {
    Map<String, Long> statusTimes = LinkedHashMap.newLinkedHashMap(table.size());
    table.all().forEach(record -> statusTimes.put(record.name(), record.statusTime()));
    return new PushPullState(
        memberClock.time(),
        userEvents.clock().time(),
        queryClock.time(),
        statusTimes,
        table.withStatus(MemberStatus.LEFT).stream().map(MemberRecord::name).toList(),
        LamportWindow.MAX_TIMES,
        userEvents.ring().past());
  }

  /**
   * Marks the start of a join. During a join, each push/pull sets the oldest event that will be
   * delivered: with {@code ignoreOld} the next event of the remote cluster, and otherwise the
   * oldest event that the remote cluster may still remember. Call {@link #endJoin} when the last
   * address has responded or failed, even if the join was reported as complete earlier.
   */
  public void beginJoin(boolean ignoreOld) {
    joinsThatIgnoreOld += ignoreOld ? 1 : 0;
    joinsThatReplay += ignoreOld ? 0 : 1;
  }

  public void endJoin(boolean ignoreOld) {
    joinsThatIgnoreOld -= ignoreOld ? 1 : 0;
    joinsThatReplay -= ignoreOld ? 0 : 1;
  }

  public void merge(byte[] state, boolean join) {
    if (state.length == 0) {
      return;
    }
    try {
      merge(PushPullState.decodeRemote(state), join);
    } catch (MalformedMessageException e) {
      context.malformed(e);
    }
  }

  void merge(PushPullState remote, boolean join) {
    for (LamportClock clock : List.of(memberClock, userEvents.clock(), queryClock)) {
      clock.dropImplausible(context);
    }
    witness(memberClock, remote.lamportTime());
    witness(userEvents.clock(), remote.eventTime());
    witness(queryClock, remote.queryTime());
    mergeIntents(remote);
    if (join && isPlausible(remote.eventTime())) {
      if (joinsThatIgnoreOld > 0) {
        userEvents.ignoreBefore(remote.eventTime());
      } else if (joinsThatReplay > 0) {
        userEvents.ignoreBefore(remote.eventTime() - LamportWindow.MAX_TIMES);
      }
    }
    for (PastEvents past : remote.events()) {
      if (isPlausible(past.lamportTime())) {
        userEvents.replay(past);
      }
    }
  }

  /**
   * Logs a time that is too high. Only the affected part of the state is ignored, because the peer
   * may have received the time in a forged message.
   */
  private boolean isPlausible(long lamportTime) {
    boolean isPlausible = LamportClock.isPlausible(lamportTime, context);
    if (!isPlausible) {
      context.reject(
          () ->
              "serf: Ignored a part of a push/pull: "
                  + LamportClock.implausible(lamportTime).getMessage());
    }
    return isPlausible;
  }

  /** A remote clock holds the next time to use, so the last used time is one less. */
  private void witness(LamportClock clock, long nextTime) {
    if (nextTime > 0 && isPlausible(nextTime - 1)) {
      clock.witness(nextTime - 1);
    }
  }

  /** The merged intents are not rebroadcast. Other members get them from their own push/pulls. */
  private void mergeIntents(PushPullState remote) {
    var left = new HashSet<>(remote.leftMembers());
    for (String name : remote.leftMembers()) {
      long statusTime = remote.statusTimes().getOrDefault(name, 0L);
      // Adding one, as Serf does, makes the leave newer than the join that set the status time.
      intents.onLeave(new LeaveIntent(isPlausible(statusTime) ? statusTime + 1 : 1, name, false));
    }
    remote
        .statusTimes()
        .forEach(
            (name, statusTime) -> {
              if (!left.contains(name) && isPlausible(statusTime)) {
                intents.onJoin(new JoinIntent(statusTime, name));
              }
            });
  }
}
