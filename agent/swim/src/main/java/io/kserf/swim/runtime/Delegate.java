package io.kserf.swim.runtime;

import io.kserf.swim.Address;
import io.kserf.swim.table.Member;
import io.kserf.swim.table.MemberState;
import io.kserf.swim.wire.PortState;
import java.util.List;

/**
 * The layer above membership: Serf, or an application's own. All calls come from the instance's
 * thread and must not block.
 */
public interface Delegate {
  /** The meta to gossip with this member's own entry, at most {@code limit} bytes. */
  byte[] meta(int limit);

  /** A user message arrived, by packet or stream. The array is not used elsewhere. */
  void onUserMessage(byte[] message);

  /**
   * User messages to piggyback: each costs {@code overhead} bytes beyond its length, and all must
   * fit into {@code limit} bytes. Each returned message counts as sent. See {@code
   * BroadcastQueue.take}.
   */
  List<byte[]> broadcasts(TransmitRound round, int overhead, int limit);

  /**
   * Whether {@link #broadcasts} may return something. After false, gossip pauses until the delegate
   * calls {@code Swim.scheduleEagerGossip}.
   */
  default boolean hasBroadcasts() {
    return true;
  }

  /** State to exchange by push/pull. */
  byte[] localState(boolean join);

  void mergeRemoteState(byte[] state, boolean join);

  /** Extra payload of an ack to a direct datagram ping; empty for none. */
  byte[] ackPayload();

  /** A direct datagram ping of this member was answered after {@code rttNanos}. */
  void onRoundTrip(Member target, long rttNanos, byte[] payload);

  /**
   * A member became alive: seen for the first time, or back from dead or left. Also called for this
   * member itself at start.
   */
  void onJoin(Member member);

  /**
   * A member is gone: {@link MemberState#DEAD} or {@link MemberState#LEFT}.
   *
   * @param port what its port did meanwhile, if other members have tried it
   */
  void onLeave(Member member, PortState port);

  /**
   * A suspect became unreachable, or has answered again. Not called when an unreachable member
   * fails or leaves.
   */
  default void onReachability(Member member, boolean isUnreachable) {}

  /** A member's meta changed. */
  void onUpdate(Member member);

  /**
   * This member is about to announce a new incarnation. A delegate that records it can pass it to
   * {@code Swim.start(long)} after a restart.
   */
  default void onIncarnation(long incarnation) {}

  /** Another address claims {@code known}'s name. */
  void onConflict(Member known, Address claimant);
}
