package io.kserf.serf.instance;

import io.kserf.serf.gossip.LamportClock;
import io.kserf.serf.wire.ConflictResponse;
import io.kserf.serf.wire.JoinIntent;
import io.kserf.serf.wire.KeyRequest;
import io.kserf.serf.wire.KeyResponse;
import io.kserf.serf.wire.LeaveIntent;
import io.kserf.serf.wire.PushPullState;
import io.kserf.serf.wire.QueryMessage;
import io.kserf.serf.wire.QueryResponse;
import io.kserf.serf.wire.RelayMessage;
import io.kserf.serf.wire.SerfMessage;
import io.kserf.serf.wire.UserEventMessage;
import io.kserf.swim.Address;
import io.kserf.swim.Log;
import io.kserf.swim.MalformedMessageException;
import io.kserf.swim.runtime.Delegate;
import io.kserf.swim.runtime.TransmitRound;
import io.kserf.swim.table.Member;
import io.kserf.swim.wire.PortState;
import java.util.List;

/**
 * Receives members, messages and push/pull state from the SWIM layer, and passes each to the
 * responsible part of the engine.
 */
final class SerfDelegate implements Delegate {
  private final SerfInstance serf;

  /**
   * @param serf may still be under construction, because the SWIM layer makes no calls before it
   *     starts
   */
  SerfDelegate(SerfInstance serf) {
    this.serf = serf;
  }

  @Override
  public byte[] meta(int limit) {
    return serf.tags.meta();
  }

  /**
   * A new message is rebroadcast byte for byte, which preserves fields that this version does not
   * know.
   */
  @Override
  public void onUserMessage(byte[] message) {
    if (message.length == 0) {
      return;
    }
    serf.context.sample("serf.msgs.received", message.length);
    try {
      dispatch(SerfMessage.decode(message), message);
    } catch (MalformedMessageException e) {
      String what = SerfMessage.nameOf(message);
      if (what.isEmpty()) {
        serf.context.malformed(Log.Level.WARN, SerfMessage.unknownType(message));
      } else {
        serf.context.malformed(e.causing("Error decoding " + what));
      }
    }
  }

  @Override
  public List<byte[]> broadcasts(TransmitRound round, int overhead, int limit) {
    return serf.broadcastQueues.take(round, overhead, limit);
  }

  @Override
  public boolean hasBroadcasts() {
    return serf.broadcastQueues.hasBroadcasts();
  }

  @Override
  public byte[] localState(boolean join) {
    return serf.pushPullMerger.localState().encode();
  }

  @Override
  public void mergeRemoteState(byte[] state, boolean join) {
    serf.pushPullMerger.merge(state, join);
  }

  @Override
  public byte[] ackPayload() {
    return serf.coordinates.ackPayload();
  }

  @Override
  public void onRoundTrip(Member target, long rttNanos, byte[] payload) {
    serf.coordinates.onRoundTrip(target.name(), rttNanos, payload);
  }

  @Override
  public void onJoin(Member member) {
    serf.memberEventHandler.onJoin(member);
  }

  @Override
  public void onLeave(Member member, PortState port) {
    serf.memberEventHandler.onLeave(member, port);
  }

  @Override
  public void onUpdate(Member member) {
    serf.memberEventHandler.onUpdate(member);
  }

  @Override
  public void onReachability(Member member, boolean isUnreachable) {
    serf.memberEventHandler.onReachability(member, isUnreachable);
  }

  @Override
  public void onIncarnation(long incarnation) {
    serf.recorder.onIncarnation(incarnation);
  }

  @Override
  public void onConflict(Member known, Address claimant) {
    serf.nameConflict.onConflict(known, claimant);
  }

  private void dispatch(SerfMessage decoded, byte[] message) {
    switch (decoded) {
      case LeaveIntent leave -> {
        LamportClock.requirePlausible(leave.lamportTime(), serf.context);
        boolean isNew = serf.intents.onLeave(leave);
        logReceived("messageLeaveType", leave.node(), isNew);
        if (isNew) {
          serf.broadcastQueues.addIntent(message);
        }
      }
      case JoinIntent join -> {
        LamportClock.requirePlausible(join.lamportTime(), serf.context);
        boolean isNew = serf.intents.onJoin(join);
        logReceived("messageJoinType", join.node(), isNew);
        if (isNew) {
          serf.broadcastQueues.addIntent(message);
        }
      }
      case UserEventMessage event -> {
        LamportClock.requirePlausible(event.lamportTime(), serf.context);
        boolean isNew = serf.userEvents.receive(event);
        logReceived("messageUserEventType", event.name(), isNew);
        if (isNew) {
          serf.broadcastQueues.addEvent(message);
        }
      }
      case QueryMessage query -> {
        LamportClock.requirePlausible(query.lamportTime(), serf.context);
        boolean isNew = serf.queries.receive(query);
        logReceived("messageQueryType", query.name(), isNew);
        if (isNew) {
          serf.broadcastQueues.addQuery(message);
        }
      }
      case QueryResponse response -> {
        serf.context.debug(() -> "serf: messageQueryResponseType: " + response.from());
        serf.queries.collectors().onResponse(response);
      }
      case RelayMessage relay -> serf.queryResponder.forward(relay);
      case PushPullState _, ConflictResponse _, KeyRequest _, KeyResponse _ ->
          throw SerfMessage.unknownType(message);
    }
  }

  /** Each message arrives many times, so copies are logged only at TRACE. */
  private void logReceived(String type, String name, boolean isNew) {
    serf.context.log(
        isNew ? Log.Level.DEBUG : Log.Level.TRACE, () -> "serf: " + type + ": " + name);
  }
}
