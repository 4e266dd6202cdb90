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
 * Queued broadcasts. The message that was sent least often goes first; among equals an urgent one,
 * then the longest that fits, then the newest. A message is sent at most once in each {@link
 * TransmitRound}. It is finished when it was sent as often as the size of the cluster requires.
 *
 * <p>Not thread-safe. Named messages replace each other; {@link #prune} bounds the others.
 *
 * @param <T> an encoded message
 */
public final class BroadcastQueue<T> {
  private final IntSupplier retransmits;
  private final ToIntFunction<T> lengthOf;

  /** Sorted: the last one is sent next. */
  private final NavigableSet<Broadcast<T>> waiting = new TreeSet<>();

  /** Messages that the current round has sent. They may be sent again in the next one. */
  private final List<Broadcast<T>> sentInRound = new ArrayList<>();

  private Map<String, Broadcast<T>> named = new HashMap<>();
  private long lastId;
  private long currentRound;

  /**
   * @param retransmits how often a message is sent, read at each take; see {@link
   *     SwimConfig#retransmits}
   * @param lengthOf how many bytes a message takes
   */
  public BroadcastQueue(IntSupplier retransmits, ToIntFunction<T> lengthOf) {
    this.retransmits = retransmits;
    this.lengthOf = lengthOf;
  }

  /** Queues a message that no other replaces. */
  public void add(T message) {
    add(message, () -> {});
  }

  /**
   * Queues a message that no other replaces.
   *
   * @param finished called once, when the message was sent often enough or was pruned; from within
   *     {@link #take} or {@link #prune}
   */
  public void add(T message, Runnable finished) {
    waiting.add(broadcast("", message, false, finished));
  }

  /**
   * Queues a message in place of the one with the same name, if there is one: that one is finished.
   *
   * @param name not empty
   * @param urgent whether it goes before other messages that were sent as often
   */
  void add(String name, T message, boolean urgent, Runnable finished) {
    if (name.isEmpty()) {
      throw new IllegalArgumentException("the name of a broadcast is empty");
    }
    var broadcast = broadcast(name, message, urgent, finished);
    Broadcast<T> replaced = named.put(name, broadcast);
    if (replaced != null) {
      remove(replaced);
    }
    waiting.add(broadcast);
    if (replaced != null) {
      replaced.finished.run();
    }
  }

  private Broadcast<T> broadcast(String name, T message, boolean urgent, Runnable finished) {
    return new Broadcast<>(name, message, urgent, lengthOf.applyAsInt(message), ++lastId, finished);
  }

  /**
   * Takes messages that this round has not taken yet, up to {@code limit} bytes. Each needs {@code
   * overhead} bytes beyond its length. Taken messages count as sent. Callers must not change them.
   */
  public List<T> take(TransmitRound round, int overhead, int limit) {
    return take(round, overhead, limit, message -> false);
  }

  /**
   * Takes messages as {@link #take(TransmitRound, int, int)} does.
   *
   * @param isKnown messages that the receiver already has: sending them to it does not count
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
    // Callbacks come last, when the queue is consistent: they may add the next message.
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

  private void remove(Broadcast<T> replaced) {
    if (!waiting.remove(replaced)) {
      sentInRound.remove(replaced);
    }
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

  /** How many messages wait. */
  public int size() {
    return waiting.size() + sentInRound.size();
  }

  private void forgetName(Broadcast<T> gone) {
    if (named.remove(gone.name, gone) && named.isEmpty()) {
      // A map never shrinks, and a join fills it with a broadcast for each member.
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

    /** Part of the sort order: change it only while the broadcast is not in {@code waiting}. */
    int transmits;

    Broadcast(String name, T message, boolean urgent, int length, long id, Runnable finished) {
      this.name = name;
      this.message = message;
      this.urgent = urgent;
      this.length = length;
      this.id = id;
      this.finished = finished;
    }

    /** A search key, sorted right after the messages of this length that were sent as often. */
    Broadcast<T> searchKey(int maxLength) {
      var key = new Broadcast<>("", message, urgent, maxLength, Long.MAX_VALUE, finished);
      key.transmits = transmits;
      return key;
    }

    /** The message to send first is the greatest. */
    // No chain of comparators: it would take a tenth of gossip's CPU time in a busy cluster.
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
