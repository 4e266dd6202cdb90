package io.kserf.serf.event;

import io.kserf.serf.ClusterEvent;
import io.kserf.serf.SerfException;
import io.kserf.serf.gossip.BroadcastQueues;
import io.kserf.serf.gossip.LamportClock;
import io.kserf.serf.runtime.SerfContext;
import io.kserf.serf.wire.PastEvents;
import io.kserf.serf.wire.UserEventMessage;
import io.kserf.swim.msgpack.GoString;
import java.util.Objects;

/**
 * Sends and receives user events. Each event is delivered once, however often it arrives, and in no
 * particular order. Events with the same Lamport time, name and payload are duplicates. An event
 * that is older than the {@link EventRing} is dropped, because it may already have been delivered.
 */
public final class UserEvents {
  /** Serf's upper bound for the configurable size limit. */
  private static final int HARD_SIZE_LIMIT = 9216;

  private final SerfContext context;
  private final int sizeLimit;
  private final BroadcastQueues broadcastQueues;
  private final EventPipeline events;
  private final LamportClock clock = new LamportClock();
  private final EventRing ring = new EventRing();
  private long minTime;

  public UserEvents(SerfContext context, BroadcastQueues broadcastQueues, EventPipeline events) {
    if (context.settings().userEventSizeLimit() > HARD_SIZE_LIMIT) {
      throw new SerfException(
          "user event size limit exceeds limit of " + HARD_SIZE_LIMIT + " bytes");
    }
    this.context = context;
    this.sizeLimit = context.settings().userEventSizeLimit();
    this.broadcastQueues = broadcastQueues;
    this.events = events;
  }

  public LamportClock clock() {
    return clock;
  }

  public EventRing ring() {
    return ring;
  }

  /** Drops events older than {@code lamportTime} from now on. */
  public void ignoreBefore(long lamportTime) {
    minTime = Math.max(minTime, lamportTime);
  }

  /**
   * Sends an event and returns its Lamport time.
   *
   * @throws SerfException if the event is too large
   */
  public long send(String name, byte[] payload, boolean coalesce) {
    requireWithinLimit(name, payload);
    // Serf checks its hard limit here, too. The configured limit never exceeds it.
    byte[] payloadCopy = payload.length == 0 ? null : payload.clone();
    var event = new UserEventMessage(clock.time(), name, payloadCopy, coalesce);
    byte[] message = event.encode();
    if (message.length > sizeLimit) {
      throw new SerfException(
          "encoded user event exceeds configured limit of " + sizeLimit + " bytes after encoding");
    }
    broadcastQueues.requireFitsPacket("encoded user event", message);
    receive(event);
    broadcastQueues.addEvent(message);
    return event.lamportTime();
  }

  /**
   * @throws SerfException if the name and payload together exceed the size limit
   */
  public void requireWithinLimit(String name, byte[] payload) {
    int size = GoString.encode(name).length + payload.length;
    if (size > sizeLimit) {
      throw new SerfException(
          "user event exceeds configured limit of " + sizeLimit + " bytes before encoding");
    }
  }

  /** Delivers an event if it is new. Returns whether it should be rebroadcast. */
  public boolean receive(UserEventMessage event) {
    clock.witness(event.lamportTime());
    if (event.lamportTime() < minTime) {
      return false;
    }
    if (ring.isForgotten(event.lamportTime())) {
      context.reject(
          () ->
              "serf: received old event %s from time %d (current: %d)"
                  .formatted(event.name(), event.lamportTime(), clock.time()));
      return false;
    }
    byte[] payload = Objects.requireNonNullElse(event.payload(), new byte[0]);
    if (event.name().length() + payload.length > HARD_SIZE_LIMIT) {
      context.reject(() -> "serf: Dropped a user event that exceeds the hard size limit");
      return false;
    }
    if (!ring.remember(event.lamportTime(), event.name(), event.payload())) {
      return false;
    }
    context.countNamed("serf.events", event.name());
    events.publish(
        new ClusterEvent.User(
            event.lamportTime(), event.name(), payload.clone(), event.coalesce()));
    return true;
  }

  /** Delivers the new events of a push/pull without rebroadcasting them. */
  public void replay(PastEvents past) {
    for (PastEvents.PastEvent event : past.events()) {
      receive(new UserEventMessage(past.lamportTime(), event.name(), event.payload(), false));
    }
  }
}
