package io.kserf.serf.gossip;

import java.util.Collection;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Remembers the messages of the last 512 Lamport times that had any, so that no message is
 * processed twice. When the oldest time is evicted, all messages up to that time count as old.
 *
 * <p>Serf instead drops messages that are more than 512 behind the clock, which is equivalent if
 * every time has a message. However, a forged message leaves the members' clocks far apart for a
 * while, and Serf's rule would then drop the messages of members that are behind.
 *
 * @param <T> the messages with one Lamport time
 */
public final class LamportWindow<T> {
  public static final int MAX_TIMES = 512;

  private final NavigableMap<Long, T> byTime = new TreeMap<>();
  private long newestForgotten = -1;

  /** Returns whether this time has been evicted, so that duplicates can no longer be detected. */
  public boolean isForgotten(long lamportTime) {
    return lamportTime <= newestForgotten;
  }

  /**
   * Returns the messages with this time, which must not be forgotten.
   *
   * @param empty creates the value for a time that has no messages yet
   */
  public T at(long lamportTime, Supplier<T> empty) {
    return byTime.computeIfAbsent(lamportTime, time -> empty.get());
  }

  /** Returns whether the caller must evict the oldest time. */
  public boolean isOverfull() {
    return byTime.size() > MAX_TIMES;
  }

  /** Evicts the oldest time and returns its messages. The window must not be empty. */
  public T forgetOldest() {
    var oldest = byTime.pollFirstEntry();
    newestForgotten = oldest.getKey();
    return oldest.getValue();
  }

  /** Returns the messages of all times, oldest first. */
  public Collection<T> all() {
    return byTime.values();
  }
}
