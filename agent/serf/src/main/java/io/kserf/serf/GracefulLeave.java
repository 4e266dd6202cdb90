package io.kserf.serf;

import io.kserf.serf.SerfInstance.State;
import io.kserf.swim.SwimException;
import io.kserf.swim.instance.Swim;
import io.kserf.swim.runtime.CompletionHandler;
import io.kserf.swim.runtime.PendingOperations;

/**
 * Leaves the cluster gracefully, in three steps: broadcasts a leave intent, so that the other
 * members do not report a failure; leaves membership; and waits until both have spread.
 */
final class GracefulLeave {
  private final SerfContext context;
  private final SerfEngineConfig settings;
  private final String self;
  private final Swim swim;
  private final MemberLifecycle lifecycle;
  private final Intents intents;
  private final SnapshotListener snapshotListener;
  private final PendingOperations operations;

  GracefulLeave(
      SerfContext context,
      SerfEngineConfig settings,
      String self,
      Swim swim,
      MemberLifecycle lifecycle,
      Intents intents,
      SnapshotListener snapshotListener,
      PendingOperations operations) {
    this.context = context;
    this.settings = settings;
    this.self = self;
    this.swim = swim;
    this.lifecycle = lifecycle;
    this.intents = intents;
    this.snapshotListener = snapshotListener;
    this.operations = operations;
  }

  void leave(CompletionHandler<Void> done) {
    switch (lifecycle.state()) {
      case LEFT -> CompletionHandler.succeed(done);
      case LEAVING -> done.failed(new SwimException("Leave already in progress"));
      case SHUTDOWN -> done.failed(new SwimException("Leave called after Shutdown"));
      case ALIVE -> broadcastLeave(operations.register(done));
    }
  }

  private void broadcastLeave(CompletionHandler<Void> done) {
    lifecycle.advance(State.LEAVING);
    snapshotListener.onLeave();
    intents.broadcastLeave(
        self,
        false,
        () -> leaveMembership(done),
        () -> {
          context.warn(() -> "serf: timeout while waiting for graceful leave");
          leaveMembership(done);
        });
  }

  private void leaveMembership(CompletionHandler<Void> done) {
    swim.leave(
        settings.broadcastTimeout(),
        new CompletionHandler<>() {
          @Override
          public void succeeded(Void nothing) {
            waitForPropagation(done);
          }

          @Override
          public void failed(SwimException cause) {
            if (lifecycle.state() == State.LEAVING) {
              context.warn(() -> "serf: " + cause.getMessage());
              waitForPropagation(done);
            }
          }
        });
  }

  private void waitForPropagation(CompletionHandler<Void> done) {
    context.after(
        settings.leavePropagateDelay(),
        () -> {
          lifecycle.advance(State.LEFT);
          CompletionHandler.succeed(done);
        });
  }
}
