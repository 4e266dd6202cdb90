package io.kserf.serf;

import io.kserf.swim.SwimException;
import io.kserf.swim.runtime.CompletionHandler;

/**
 * Completes a join: announces this member with a Lamport time later than all that it has received
 * by then.
 */
final class JoinCompletion implements CompletionHandler<Integer> {
  private final Intents intents;
  private final CompletionHandler<Integer> done;

  JoinCompletion(Intents intents, CompletionHandler<Integer> done) {
    this.intents = intents;
    this.done = done;
  }

  @Override
  public void succeeded(Integer contacts) {
    if (contacts > 0) {
      intents.announceJoin();
    }
    done.succeeded(contacts);
  }

  @Override
  public void failed(SwimException cause) {
    done.failed(cause);
  }
}
