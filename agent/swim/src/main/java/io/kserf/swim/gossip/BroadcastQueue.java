package io.kserf.swim.gossip;

import io.kserf.swim.SwimConfig;
import io.kserf.swim.runtime.TransmitRound;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.function.IntSupplier;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;

/**
 * A queue of broadcasts. The message with the fewest transmissions is sent first. Ties are broken
 * by urgency, then by the longest message that fits, then by the newest message. A message is sent
 * at most once per {@link TransmitRound}, and is finished when it has been sent as often as the
 * cluster size requires.
 *
 * <p>Messages with the same name replace each other, and {@link #prune} limits all other messages.
 * This class is not thread-safe.
 *
 * @param <T> an encoded message
 */
public final class BroadcastQueue<T> {
  private final IntSupplier retransmits;
  private final ToIntFunction<T> lengthOf;

  /** The last element is sent next. */
  private final NavigableSet<Broadcast<T>> waiting = new TreeSet<>();

  /**
   * Messages that were sent in the current round. They become available again in the next round.
   */
  private final List<Broadcast<T>> sentInRound = new ArrayList<>();

  private Map<String, Broadcast<T>> named = new HashMap<>();
  private long lastId;
  private long currentRound;

  /**
   * @param retransmits how many times a message is sent. It is read on each call of {@link #take};
   *     see {@link SwimConfig#retransmits}
   * @param lengthOf returns the length of a message in bytes
   */
  public BroadcastQueue(IntSupplier retransmits, ToIntFunction<T> lengthOf) {
    this.retransmits = retransmits;
    this.lengthOf = lengthOf;
  }

  /**
   * Queues a message that cannot be replaced.
   *
   * @param finished called once, from {@link #take} or {@link #prune}, when the message has been
   *     sent often enough or is pruned
   */
  public void add(T message, Runnable finished) {
    waiting.add(broadcast("", message, false, finished));
  }

  /**
   * Queues a message. A queued message with the same name is replaced and counts as finished.
   *
   * @param name a non-empty name
   * @param urgent whether the message goes before other messages with the same transmission count
   */
  void add(String name, T message, boolean urgent, Runnable finished) {
    if (name.isEmpty()) {
      throw new IllegalArgumentException("the name of a broadcast is empty");
    }
    var broadcast = broadcast(name, message, urgent, finished);
    Broadcast<T> replaced = named.put(name, broadcast);
    waiting.add(broadcast);
    if (replaced != null) {
      if (!waiting.remove(replaced)) {
        sentInRound.remove(replaced);
      }
      replaced.finished.run();
    }
  }

  private Broadcast<T> broadcast(String name, T message, boolean urgent, Runnable finished) {
    return new Broadcast<>(name, message, urgent, lengthOf.applyAsInt(message), ++lastId, finished);
  }

  /**
   * Takes up to {@code limit} bytes of messages that this round has not sent yet. Each message
   * costs its length plus {@code overhead} bytes. The messages count as sent, and callers must not
   * modify them.
   */
  public List<T> take(TransmitRound round, int overhead, int limit) {
    return take(round, overhead, limit, message -> false);
  }

  /**
   * Takes messages as {@link #take(TransmitRound, int, int)} does.
   *
   * @param isKnown selects messages that the receiver already has, which do not count as sent
   */
  List<T> take(TransmitRound round, int overhead, int limit, Predicate<T> isKnown) {
    if (round.number() != currentRound) {
      currentRound = round.number();
      endRound();
    }
    if (waiting.isEmpty()) {
      return List.of();
    }
    int retransmitLimit = retransmits.getAsInt();
    int maxTransmits =
        round.isEager() ? Math.min(round.maxTransmits(), retransmitLimit - 1) : Integer.MAX_VALUE;
    List<Broadcast<T>> taken = pick(overhead, limit, maxTransmits);
    var messages = new ArrayList<T>(taken.size());
    var finished = new ArrayList<Broadcast<T>>();
    for (Broadcast<T> broadcast : taken) {
      messages.add(broadcast.message);
      boolean countsAsSent = !isKnown.test(broadcast.message);
      if (countsAsSent) {
        broadcast.transmits++;
      }
      if (!countsAsSent || broadcast.transmits < retransmitLimit) {
        sentInRound.add(broadcast);
      } else {
        forgetName(broadcast);
        finished.add(broadcast);
      }
    }
    // Callbacks may add messages, so they run last, when the queue is consistent again.
    finished.forEach(broadcast -> broadcast.finished.run());
    return messages;
  }

  private List<Broadcast<T>> pick(int overhead, int limit, int maxTransmits) {
    var taken = new ArrayList<Broadcast<T>>();
    int room = limit - overhead;
    Broadcast<T> next = waiting.last();
    while (room > 0 && next != null && next.transmits < maxTransmits) {
      if (next.length > room) {
        next = waiting.lower(next.searchKey(room));
        continue;
      }
      waiting.remove(next);
      taken.add(next);
      room -= overhead + next.length;
      next = waiting.lower(next);
    }
    return taken;
  }

  private void endRound() {
    waiting.addAll(sentInRound);
    sentInRound.clear();
  }

  /** Drops the messages that were sent most often, until at most {@code keep} are left. */
  public void prune(int keep) {
    if (size() <= keep) {
      return;
    }
    endRound();
    while (waiting.size() > Math.max(0, keep)) {
      Broadcast<T> dropped = waiting.removeFirst();
      forgetName(dropped);
      dropped.finished.run();
    }
  }

  /** Returns the number of queued messages. */
  public int size() {
    return waiting.size() + sentInRound.size();
  }

  private void forgetName(Broadcast<T> gone) {
    if (named.remove(gone.name, gone) && named.isEmpty()) {
      // A HashMap never shrinks, and a join fills this map with one broadcast per member.
      named = new HashMap<>();
    }
  }

  private static final class Broadcast<T> implements Comparable<Broadcast<T>> {
    final String name;
    final T message;
    final boolean urgent;
    final int length;
    final long id;
    final Runnable finished;

    /**
     * This field is part of the sort order. Change it only while the broadcast is not in {@code
     * waiting}.
     */
    int transmits;

    Broadcast(String name, T message, boolean urgent, int length, long id, Runnable finished) {
      this.name = name;
      this.message = message;
      this.urgent = urgent;
      this.length = length;
      this.id = id;
      this.finished = finished;
    }

    /**
     * Returns a key that sorts directly after all messages with this length and transmission count.
     */
    Broadcast<T> searchKey(int maxLength) {
      var key = new Broadcast<>("", message, urgent, maxLength, Long.MAX_VALUE, finished);
      key.transmits = transmits;
      return key;
    }

    /** The greatest broadcast is sent first. */
    // A comparator chain would take a tenth of the CPU time for gossip in a busy cluster.
    @Override
    public int compareTo(Broadcast<T> other) {
      if (transmits != other.transmits) {
        return Integer.compare(other.transmits, transmits);
      }
      if (urgent != other.urgent) {
        return urgent ? 1 : -1;
      }
      return length != other.length
          ? Integer.compare(length, other.length)
          : Long.compare(id, other.id);
    }
  }
}
