package io.kserf.serf.event;

import io.kserf.serf.gossip.LamportWindow;
import io.kserf.serf.wire.PastEvents;
import io.kserf.serf.wire.PastEvents.PastEvent;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;
import org.jspecify.annotations.Nullable;

/**
 * The user events of the last Lamport times. They are not delivered again, and push/pull replays
 * them.
 */
public final class EventRing {
  /** The most events of one Lamport time. A large cluster never sends that many at once. */
  static final int MAX_EVENTS_PER_TIME = 16_384;

  /**
   * The most bytes of all events: enough for 512 of the largest size. Each push/pull contains them,
   * and may have 20 MiB.
   */
  static final int MAX_BYTES = 5 << 20;

  private final LamportWindow<Slot> window = new LamportWindow<>();
  private int bytes;

  /** Whether the events of this time are forgotten, so that any may have been delivered already. */
  public boolean isForgotten(long lamportTime) {
    return window.isForgotten(lamportTime);
  }

  /** Returns false if the event is known already, or if there are too many events of its time. */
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

  /** The events by their times, the oldest first. */
  public List<PastEvents> past() {
    return window.all().stream().map(Slot::toPastEvents).toList();
  }

  /** The events of one time, nearly always a single one. */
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
