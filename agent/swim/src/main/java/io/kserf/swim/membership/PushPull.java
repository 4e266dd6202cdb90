package io.kserf.swim.membership;

import io.kserf.swim.Address;
import io.kserf.swim.Log;
import io.kserf.swim.MalformedMessageException;
import io.kserf.swim.SwimException;
import io.kserf.swim.TransportFailure;
import io.kserf.swim.runtime.CompletionHandler;
import io.kserf.swim.runtime.StreamTransport;
import io.kserf.swim.runtime.SwimContext;
import io.kserf.swim.runtime.TransportFailures;
import io.kserf.swim.table.Member;
import io.kserf.swim.table.MemberState;
import io.kserf.swim.table.MemberTable;
import io.kserf.swim.wire.Message;
import io.kserf.swim.wire.Message.NodeState;
import java.util.List;
import java.util.Locale;

/**
 * Exchanges the full state with another member over TCP, during a join and periodically with a
 * random member. This repairs updates that gossip has lost.
 */
public final class PushPull {
  /** The configured interval applies up to this cluster size. */
  private static final int SCALING_THRESHOLD = 32;

  private final SwimContext context;
  private final MemberTable table;
  private final StreamTransport streamTransport;
  private final MembershipState membership;
  private final JoinBurstSync joinBurstSync;

  private final TransportFailures transportFailures;

  /** The earliest time of the next periodic push/pull. An inbound push/pull postpones it. */
  private long earliestNextNanos;

  public PushPull(
      SwimContext context,
      StreamTransport streamTransport,
      MembershipState membership,
      JoinBurstSync joinBurstSync,
      TransportFailures transportFailures) {
    this.context = context;
    this.table = context.table();
    this.streamTransport = streamTransport;
    this.membership = membership;
    this.joinBurstSync = joinBurstSync;

    this.transportFailures = transportFailures;
  }

  public void start() {
    long interval = context.timing().pushPullInterval().toNanos();
    if (interval > 0) {
      earliestNextNanos = context.timers().nowNanos();
      context.timers().after(context.random().nextLong(interval), this::scheduleNext);
      joinBurstSync.start(this::sync);
    }
  }

  private void scheduleNext() {
    context.timers().after(intervalNanos(), this::tick);
  }

  private long intervalNanos() {
    return intervalNanos(context.timing().pushPullInterval().toNanos(), table.size());
  }

  /**
   * Returns the time between push/pulls. As in memberlist, it grows by one base interval for each
   * doubling beyond 32 members, so that large clusters are not overloaded.
   */
  static long intervalNanos(long baseNanos, int members) {
    int doublings = 0;
    while ((long) SCALING_THRESHOLD << doublings < members) {
      doublings++;
    }
    return baseNanos * (doublings + 1);
  }

  private void tick() {
    long wait = earliestNextNanos - context.timers().nowNanos();
    if (wait > 0) {
      context.timers().after(wait, this::tick);
      return;
    }
    scheduleNext();
    sync(() -> {});
  }

  /**
   * Merges the state of a peer that started a push/pull. Both sides then have the same state, so
   * this member postpones its own next push/pull. Joins do not count, because a joining member has
   * little state. Small clusters postpone nothing, because their push/pulls are cheap and repair
   * lost gossip sooner.
   */
  public void mergeRequest(Message.PushPull remote) {
    merge(remote);
    if (context.config().pacing().countInboundPushPulls()
        && !remote.join()
        && table.size() > SCALING_THRESHOLD) {
      earliestNextNanos = context.timers().nowNanos() + intervalNanos();
    }
  }

  private void sync(Runnable done) {
    Member responsive = context.peers().randomResponsive();
    List<Member> selected =
        responsive != null && context.random().nextBoolean()
            ? List.of(responsive)
            : context.peers().random(1, this::isPeer);
    for (Member peer : selected) {
      context.log(
          Log.Level.DEBUG, () -> "memberlist: Initiating push/pull sync with: " + peer.identity());
      exchange(
          peer.address(),
          false,
          CompletionHandler.of(_ -> done.run(), cause -> onSyncFailed(peer, cause)));
    }
  }

  private void onSyncFailed(Member peer, SwimException cause) {
    transportFailures.add(peer.name(), TransportFailure.Transport.TCP);
    context.log(
        Log.Level.ERR,
        () ->
            "memberlist: Push/Pull with %s failed: %s".formatted(peer.name(), cause.getMessage()));
  }

  private boolean isPeer(Member member) {
    return member.state() == MemberState.ALIVE && !context.isSelf(member.name());
  }

  /** Joins the cluster of the member at this address. */
  void join(Address seed, CompletionHandler<Void> done) {
    exchange(seed, true, done);
  }

  /** Sends this member's state to {@code to}, and merges the reply. */
  private void exchange(Address to, boolean join, CompletionHandler<Void> done) {
    context.telemetry().count("memberlist.tcp.connect", 1);
    Message request = localState(join);
    long startedNanos = context.timers().nowNanos();
    CompletionHandler<Message> handler =
        CompletionHandler.of(
            reply -> {
              context.sampleSince("memberlist.pushPullNode", startedNanos);
              mergeReply(reply, done);
            },
            cause -> {
              context.sampleSince("memberlist.pushPullNode", startedNanos);
              done.failed(cause);
            });
    streamTransport.exchange(to, request, context.timing().tcpTimeout(), handler);
  }

  /** Merges a reply. Always completes {@code done}, even after an internal error. */
  private void mergeReply(Message reply, CompletionHandler<Void> done) {
    if (!(reply instanceof Message.PushPull remote)) {
      done.failed(new SwimException("the reply is not a push/pull"));
      return;
    }
    try {
      merge(remote);
    } catch (SwimException incompatible) {
      done.failed(incompatible);
      return;
    } catch (RuntimeException defect) {
      done.failed(new SwimException("internal error while merging: " + defect, defect));
      throw defect;
    }
    CompletionHandler.succeed(done);
  }

  /** Returns the state of all known members, including this member. */
  public Message.PushPull localState(boolean join) {
    for (MemberState state : MemberState.values()) {
      context
          .telemetry()
          .gauge(
              "memberlist.node.instances." + state.name().toLowerCase(Locale.ROOT),
              table.count(state));
    }
    return new Message.PushPull(join, table.nodeStates(), context.delegate().localState(join));
  }

  /**
   * Merges a peer's state and skips malformed entries.
   *
   * @throws SwimException if two members have incompatible protocol versions, in which case nothing
   *     is merged
   */
  void merge(Message.PushPull remote) {
    Compatibility.verify(remote.nodes(), table.members());
    mergeAll(remote.nodes());
    if (remote.userState().length > 0) {
      skipIfMalformed(
          "user state of a push/pull",
          () -> context.delegate().mergeRemoteState(remote.userState(), remote.join()));
    }
  }

  /**
   * A member that joins a large cluster does not gossip the state that it receives. In a small
   * cluster it does, because members that join at the same time could miss each other if only the
   * seed gossiped.
   */
  private void mergeAll(List<NodeState> nodes) {
    if (table.size() == 1 && nodes.size() > SCALING_THRESHOLD) {
      membership.withoutGossip(() -> nodes.forEach(this::merge));
    } else {
      nodes.forEach(this::merge);
    }
  }

  private void merge(NodeState entry) {
    skipIfMalformed("member of a push/pull", () -> apply(entry));
  }

  /**
   * Handles an entry like a gossip message. A dead member only becomes suspect, with this member as
   * the accuser, so that it can still refute. A leave applies at once, because only the member
   * itself announces it.
   */
  private void apply(NodeState entry) {
    switch (MemberState.ofWire(entry.state())) {
      case ALIVE ->
          membership.onAlive(
              new Message.Alive(
                  entry.incarnation(),
                  entry.name(),
                  entry.addr(),
                  entry.port(),
                  entry.meta(),
                  entry.vsn()));
      case SUSPECT, DEAD ->
          membership.onSuspect(
              new Message.Suspect(entry.incarnation(), entry.name(), context.config().name()));
      case LEFT ->
          membership.onRememberedLeave(
              new Message.Dead(entry.incarnation(), entry.name(), entry.name()));
    }
  }

  private void skipIfMalformed(String what, Runnable merging) {
    try {
      merging.run();
    } catch (MalformedMessageException e) {
      context.errors().malformed(e.causing("Dropped the " + what), "");
    }
  }
}
