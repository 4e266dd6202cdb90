package io.kserf.serf;

/**
 * The life cycle of the local member. It only moves forward. Serf uses the same names in lower
 * case.
 */
public enum SerfState {
  /** The member is in its cluster, or is alone until it joins one. */
  ALIVE,
  /** The member is announcing that it leaves. */
  LEAVING,
  /** The member has left. It still answers, but cannot join again. */
  LEFT,
  /** The member has stopped. */
  SHUTDOWN
}
