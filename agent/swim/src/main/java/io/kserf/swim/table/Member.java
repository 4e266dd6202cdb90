package io.kserf.swim.table;

import io.kserf.swim.Address;

/**
 * This instance's record of a member at one moment.
 *
 * @param identity what the member announces about itself
 * @param incarnation 0 to {@link #MAX_INCARNATION}
 * @param state its state in this record
 * @param stateSinceNanos when {@code state} was entered, by {@code Timers.nowNanos()}
 */
public record Member(Identity identity, long incarnation, MemberState state, long stateSinceNanos) {
  /** The highest incarnation: messages have 32 bits for it. */
  public static final long MAX_INCARNATION = 0xffff_ffffL;

  /** Unique in the cluster. */
  public String name() {
    return identity.name();
  }

  /** As advertised, in the form received. */
  public Address address() {
    return identity.address();
  }

  /** Opaque to membership, at most {@link Identity#MAX_META_BYTES}; shared, not to be changed. */
  public byte[] meta() {
    return identity.meta();
  }

  /**
   * The six protocol numbers as received, {@code min, max, current} of memberlist and of its
   * delegate; shorter only if the peer sent fewer. Shared, not to be changed.
   */
  public byte[] versions() {
    return identity.versions();
  }

  /** The highest memberlist protocol that the member supports; 0 if unknown. */
  public int maxProtocol() {
    return versions().length > 1 ? versions()[1] & 0xff : 0;
  }

  /** The same member in another state. */
  public Member withState(MemberState newState, long newIncarnation, long sinceNanos) {
    return new Member(identity, newIncarnation, newState, sinceNanos);
  }
}
