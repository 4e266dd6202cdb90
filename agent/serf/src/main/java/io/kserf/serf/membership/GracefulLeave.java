package io.kserf.serf.membership;

import io.kserf.serf.SerfState;
import io.kserf.serf.runtime.SerfContext;
import io.kserf.serf.snapshot.SnapshotRecorder;
import io.kserf.swim.SwimException;
import io.kserf.swim.instance.Swim;
import io.kserf.swim.runtime.CompletionHandler;
import io.kserf.swim.runtime.PendingOperations;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Leaves the cluster gracefully. The member first broadcasts a leave intent, so that the others do
 * not report a failure. It then leaves the SWIM layer, and waits until both messages have spread.
 */
public final class GracefulLeave {
  private final SerfContext context;
  private final Swim swim;
  private final Intents intents;
  private final SnapshotRecorder recorder;
  private final PendingOperations operations;

  public GracefulLeave(
      SerfContext context,
      Swim swim,
      Intents intents,
      SnapshotRecorder recorder,
      PendingOperations operations) {
    this.context = context;
    this.swim = swim;
    this.intents = intents;
    this.recorder = recorder;
    this.operations = operations;
  }

  public void leave(CompletionHandler<Void> done) {
    switch (context.state()) {
      case LEFT -> CompletionHandler.succeed(done);
      case LEAVING -> done.failed(new SwimException("Leave already in progress"));
      case SHUTDOWN -> done.failed(new SwimException("Leave called after Shutdown"));
      case ALIVE -> broadcastLeave(operations.register(done));
    }
  }

  private void broadcastLeave(CompletionHandler<Void> done) {
    context.advance(SerfState.LEAVING);
    recorder.onLeave();
    intents.broadcastLeave(
        context.self(),
        false,
        operations.register(
            continueWith(
                () -> leaveMembership(done), _ -> "timeout while waiting for graceful leave")));
  }

  private void leaveMembership(CompletionHandler<Void> done) {
    swim.leave(
        context.settings().broadcastTimeout(),
        continueWith(() -> waitForPropagation(done), SwimException::getMessage));
  }

  /** A step that fails only logs a warning. The leave continues unless the member has stopped. */
  private CompletionHandler<Void> continueWith(
      Runnable next, Function<SwimException, @Nullable String> warning) {
    return CompletionHandler.of(
        _ -> next.run(),
        cause -> {
          if (context.state() == SerfState.LEAVING) {
            context.warn(() -> "serf: " + warning.apply(cause));
            next.run();
          }
        });
  }

  private void waitForPropagation(CompletionHandler<Void> done) {
    context.after(
        context.settings().leavePropagateDelay(),
        () -> {
          context.advance(SerfState.LEFT);
          CompletionHandler.succeed(done);
        });
  }
}
