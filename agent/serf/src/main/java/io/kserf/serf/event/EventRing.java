package io.kserf.serf.event;

import io.kserf.serf.gossip.LamportWindow;
import io.kserf.serf.wire.PastEvents;
import io.kserf.serf.wire.PastEvents.PastEvent;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;
import org.jspecify.annotations.Nullable;

/**
 * The user events of the most recent Lamport times. The ring detects duplicates and supplies the
 * events that a push/pull replays.
 */
public final class EventRing {
  /**
   * The maximum number of events with one Lamport time. Even a large cluster stays far below it.
   */
  static final int MAX_EVENTS_PER_TIME = 16_384;

  /**
   * The maximum total size, which allows 512 events of the largest size. Every push/pull carries
   * all events and is limited to 20 MiB.
   */
  static final int MAX_BYTES = 5 << 20;

  private final LamportWindow<Slot> window = new LamportWindow<>();
  private int bytes;

  /** Returns whether this time has left the ring, so that duplicates can no longer be detected. */
  public boolean isForgotten(long lamportTime) {
    return window.isForgotten(lamportTime);
  }

  /** Returns false if the event is a duplicate, or if too many events have the same time. */
  public boolean remember(long lamportTime, String name, byte @Nullable [] payload) {
    var event = new PastEvent(name, payload);
    if (!window.at(lamportTime, () -> new Slot(lamportTime)).add(event)) {
      return false;
    }
    bytes += event.size();
    while (window.isOverfull() || bytes > MAX_BYTES) {
      bytes -= window.forgetOldest().bytes;
    }
    return true;
  }

  /** Returns the events grouped by time, oldest first. */
  public List<PastEvents> past() {
    return window.all().stream().map(Slot::toPastEvents).toList();
  }

  /** The events with one Lamport time. There is almost always only one. */
  private static final class Slot {
    private final long lamportTime;
    private final SequencedSet<PastEvent> events = LinkedHashSet.newLinkedHashSet(1);
    private int bytes;

    Slot(long lamportTime) {
      this.lamportTime = lamportTime;
    }

    boolean add(PastEvent event) {
      boolean isFull = events.size() >= MAX_EVENTS_PER_TIME || bytes > MAX_BYTES / 2;
      if (isFull || !events.add(event)) {
        return false;
      }
      bytes += event.size();
      return true;
    }

    PastEvents toPastEvents() {
      return new PastEvents(lamportTime, List.copyOf(events));
    }
  }
}
