package io.kserf.swim.runtime;

import io.kserf.swim.Address;
import io.kserf.swim.table.Member;
import io.kserf.swim.table.MemberState;
import io.kserf.swim.wire.PortState;
import java.util.List;

/**
 * The layer above SWIM, which is Serf or an application's own protocol. All calls come from the
 * instance's thread and must not block.
 */
public interface Delegate {
  /** Returns the metadata to gossip about this member, which is at most {@code limit} bytes. */
  byte[] meta(int limit);

  /** Called when a user message arrives in a packet or stream. The delegate may keep the array. */
  void onUserMessage(byte[] message);

  /**
   * Returns user messages to piggyback. Each message costs its length plus {@code overhead} bytes,
   * and the total must not exceed {@code limit}. Each returned message counts as sent. See {@code
   * BroadcastQueue.take}.
   */
  List<byte[]> broadcasts(TransmitRound round, int overhead, int limit);

  /**
   * Returns whether {@link #broadcasts} may return any messages. If not, gossip pauses until the
   * delegate calls {@code Swim.scheduleEagerGossip}.
   */
  default boolean hasBroadcasts() {
    return true;
  }

  /** Returns the state to send in a push/pull. */
  byte[] localState(boolean join);

  void mergeRemoteState(byte[] state, boolean join);

  /** Returns the payload for the ack to a direct UDP ping, or an empty array for none. */
  byte[] ackPayload();

  /** Called when {@code target} has answered a direct UDP ping after {@code rttNanos}. */
  void onRoundTrip(Member target, long rttNanos, byte[] payload);

  /**
   * Called when a member is seen for the first time, or returns after it failed or left. It is also
   * called for this member at startup.
   */
  void onJoin(Member member);

  /**
   * Called when a member becomes {@link MemberState#DEAD} or {@link MemberState#LEFT}.
   *
   * @param port the state of the member's port, if other members have tried to connect to it
   */
  void onLeave(Member member, PortState port);

  /**
   * Called when a suspect becomes unreachable or answers again. It is not called when an
   * unreachable member fails or leaves.
   */
  default void onReachability(Member member, boolean isUnreachable) {}

  /** Called when a member's metadata changes. */
  void onUpdate(Member member);

  /**
   * Called before this member announces a new incarnation. A delegate that stores it can pass it to
   * {@code Swim.start(long)} after a restart.
   */
  default void onIncarnation(long incarnation) {}

  /** Called when a different address claims the name of {@code known}. */
  void onConflict(Member known, Address claimant);
}
