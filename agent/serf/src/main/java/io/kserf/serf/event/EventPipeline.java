package io.kserf.serf.event;

import io.kserf.serf.ClusterEvent;
import io.kserf.serf.runtime.SerfContext;
import io.kserf.serf.runtime.SerfListener;
import io.kserf.serf.snapshot.SnapshotRecorder;

/**
 * Passes each event to the snapshot, to the listener for raw events, and through the coalescers to
 * the application.
 */
public final class EventPipeline {
  private final SerfContext context;
  private final SnapshotRecorder recorder;
  private final SerfListener listener;
  private final Coalescer<ClusterEvent.Members> memberCoalescer;
  private final Coalescer<ClusterEvent.User> userCoalescer;

  public EventPipeline(SerfContext context, SnapshotRecorder recorder, SerfListener listener) {
    this.context = context;
    this.recorder = recorder;
    this.listener = listener;
    memberCoalescer = new Coalescer.OfMembers(context, this::deliver);
    userCoalescer = new Coalescer.OfUserEvents(context, this::deliver);
  }

  public void publish(ClusterEvent event) {
    recorder.onEvent(event);
    publishRecorded(event);
  }

  /**
   * Publishes an event that arrived as a query, without recording it. Its time comes from the query
   * clock, even for a user event, and the snapshot already has that time.
   */
  public void publishRecorded(ClusterEvent event) {
    ClusterEvent raw = withOwnPayload(event);
    context.guard("an event", () -> listener.onRawEvent(raw));
    boolean coalesce = context.settings().coalesce();
    switch (event) {
      case ClusterEvent.Members members when coalesce && !members.kind().isReachability() ->
          memberCoalescer.add(members);
      case ClusterEvent.User user when coalesce && user.coalesce() -> userCoalescer.add(user);
      default -> deliver(event);
    }
  }

  /** Delivers the events that the coalescers still hold. */
  public void flush() {
    userCoalescer.flush();
    memberCoalescer.flush();
  }

  private void deliver(ClusterEvent event) {
    context.guard("an event", () -> listener.onEvent(event));
  }

  /** Returns a copy with its own payload, so that one receiver cannot affect another. */
  private static ClusterEvent withOwnPayload(ClusterEvent event) {
    return switch (event) {
      case ClusterEvent.Members members -> members;
      case ClusterEvent.User(var time, var name, var payload, var coalesce) ->
          new ClusterEvent.User(time, name, payload.clone(), coalesce);
      case ClusterEvent.Query(var time, var name, var payload, var deadline, var responder) ->
          new ClusterEvent.Query(time, name, payload.clone(), deadline, responder);
    };
  }
}
