package io.kserf.daemon.agent;

import io.kserf.node.SerfEvents;
import io.kserf.serf.ClusterEvent;
import io.kserf.swim.Log;
import io.kserf.swim.Log.Level;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

/**
 * Delivers one member's events to all receivers, over a single subscription that lasts as long as
 * the member. Receivers must not block.
 */
public final class EventFanout {
  private final String kind;
  private final Log log;
  private final List<Consumer<ClusterEvent>> receivers = new CopyOnWriteArrayList<>();

  /**
   * @param kind the name of this event stream in the log
   */
  EventFanout(String kind, Log log) {
    this.kind = kind;
    this.log = log;
  }

  /** Removes a receiver. */
  public interface Registration {
    void cancel();
  }

  public Registration add(Consumer<ClusterEvent> receiver) {
    // The wrapper gives each registration its own identity, even if a receiver is added twice.
    Consumer<ClusterEvent> entry = receiver::accept;

    receivers.add(entry);
    return () -> receivers.remove(entry);
  }

  void subscribeTo(SerfEvents events) {
    var subscription = events.subscribe(event -> receivers.forEach(next -> next.accept(event)));
    subscription.exceptionally(
        failure -> {
          log.log(
              Level.ERR, () -> "agent: Lost %s events: %s".formatted(kind, failure.getMessage()));
          subscribeTo(events);
          return null;
        });
  }
}
