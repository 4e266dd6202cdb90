package io.kserf.serf.gossip;

import java.util.Collection;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * The messages of the last 512 Lamport times that had any, so that none is processed twice. The
 * oldest time is forgotten to make room. From then on, all messages of that time or before count as
 * old.
 *
 * <p>Serf instead drops messages that are 512 behind the clock. That is the same if each time has a
 * message. But after a forged message, the clocks of members are far apart for a while, and
 * messages of a member whose clock is behind would be dropped.
 *
 * @param <T> the messages of one time
 */
public final class LamportWindow<T> {
  public static final int MAX_TIMES = 512;

  private final NavigableMap<Long, T> byTime = new TreeMap<>();
  private long newestForgotten = -1;

  /** Whether this time is forgotten: its messages may have arrived before. */
  public boolean isForgotten(long lamportTime) {
    return lamportTime <= newestForgotten;
  }

  /**
   * The messages of a time that is not forgotten.
   *
   * @param empty creates the value of a time that has no messages yet
   */
  public T at(long lamportTime, Supplier<T> empty) {
    return byTime.computeIfAbsent(lamportTime, time -> empty.get());
  }

  /** Whether a time has to be forgotten. */
  public boolean isOverfull() {
    return byTime.size() > MAX_TIMES;
  }

  /** Forgets the oldest time and returns its messages. The window must not be empty. */
  public T forgetOldest() {
    var oldest = byTime.pollFirstEntry();
    newestForgotten = oldest.getKey();
    return oldest.getValue();
  }

  /** The messages of all times, the oldest first. */
  public Collection<T> all() {
    return byTime.values();
  }
}
