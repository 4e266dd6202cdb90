package io.kserf.swim.table;

import io.kserf.swim.Address;

/**
 * An immutable snapshot of what this instance knows about a member.
 *
 * @param identity the data that the member announces about itself
 * @param incarnation 0 to {@link #MAX_INCARNATION}
 * @param state the member's state
 * @param stateSinceNanos when the member entered this state, according to {@code Timers.nowNanos()}
 */
public record Member(Identity identity, long incarnation, MemberState state, long stateSinceNanos) {
  /** The highest incarnation that fits into the 32-bit field of a message. */
  public static final long MAX_INCARNATION = 0xffff_ffffL;

  public String name() {
    return identity.name();
  }

  /** Returns the advertised address, in the form in which it was received. */
  public Address address() {
    return identity.address();
  }

  /** Returns the opaque metadata. The array is shared, so callers must not modify it. */
  public byte[] meta() {
    return identity.meta();
  }

  /**
   * Returns the six protocol versions: {@code min, max, current} for memberlist, then for its
   * delegate. The array is shared, so callers must not modify it.
   */
  public byte[] versions() {
    return identity.versions();
  }

  /** Returns the highest memberlist protocol that the member supports, or 0 if it is unknown. */
  public int maxProtocol() {
    return versions().length > 1 ? versions()[1] & 0xff : 0;
  }

  public Member withState(MemberState newState, long newIncarnation, long sinceNanos) {
    return new Member(identity, newIncarnation, newState, sinceNanos);
  }
}
