package io.kserf.serf;

import org.jspecify.annotations.Nullable;

/**
 * Passes events to the snapshot, to listeners that need them at once, and through the coalescers to
 * the application.
 */
final class EventPipeline {
  private final SerfContext context;
  private final SnapshotListener snapshotListener;
  private final SerfListener listener;
  private final @Nullable MemberCoalescer memberCoalescer;
  private final @Nullable UserCoalescer userCoalescer;

  EventPipeline(
      SerfContext context,
      SerfEngineConfig settings,
      SnapshotListener snapshotListener,
      SerfListener listener) {
    this.context = context;
    this.snapshotListener = snapshotListener;
    this.listener = listener;
    boolean coalesce = settings.coalesce();
    this.memberCoalescer = coalesce ? new MemberCoalescer(context, this::deliver) : null;
    this.userCoalescer = coalesce ? new UserCoalescer(context, this::deliver) : null;
  }

  void publish(ClusterEvent event) {
    snapshotListener.onEvent(event);
    publishRecorded(event);
  }

  /**
   * Publishes an event that arrived as a query. The snapshot has recorded its time already. That
   * time is of the clock of queries, even for a user event.
   */
  void publishRecorded(ClusterEvent event) {
    ClusterEvent raw = withOwnPayload(event);
    context.errorBoundary().run("an event", () -> listener.onRawEvent(raw));
    switch (event) {
      case ClusterEvent.Members members
          when memberCoalescer != null && !members.kind().isReachability() ->
          memberCoalescer.add(members);
      case ClusterEvent.User user when user.coalesce() && userCoalescer != null ->
          userCoalescer.add(user);
      default -> deliver(event);
    }
  }

  /** Delivers the events that the coalescers still hold. */
  void flush() {
    if (userCoalescer != null) {
      userCoalescer.close();
    }
    if (memberCoalescer != null) {
      memberCoalescer.close();
    }
  }

  private void deliver(ClusterEvent event) {
    context.errorBoundary().run("an event", () -> listener.onEvent(event));
  }

  /** A copy that shares no array with {@code event}, so that receivers may modify it. */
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
