package io.kserf.node;

import io.kserf.node.address.ResolvedSeeds;
import io.kserf.serf.SerfException;
import io.kserf.swim.JoinFailedException;
import io.kserf.swim.SwimException;
import io.kserf.swim.runtime.CompletionHandler;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/** Contacts other members. If none can be reached, the error contains the reason for each. */
record JoinCall(NettyShell shell) {

  /** Resolves on the caller's thread, as that may take long, and joins on the loop. */
  int join(Collection<String> addresses, boolean ignoreOld) {
    // Before names are resolved: the loop must not wait for a name server either.
    shell.loop().requireOtherThread();
    var resolved = ResolvedSeeds.resolve(addresses, shell.port);
    if (resolved.targets().isEmpty() && !resolved.failures().isEmpty()) {
      var failed = new JoinFailedException(resolved.failures());
      throw new SerfException(String.valueOf(failed.getMessage()), failed);
    }
    return shell
        .loop()
        .<Integer>await(
            done ->
                shell
                    .instance()
                    .join(
                        resolved.targets(),
                        ignoreOld,
                        new WithFailures(resolved.failures(), done)));
  }

  /** Adds the addresses that could not be resolved to those that could not be reached. */
  private record WithFailures(List<String> unresolved, CompletionHandler<Integer> done)
      implements CompletionHandler<Integer> {
    @Override
    public void succeeded(Integer contacts) {
      done.succeeded(contacts);
    }

    @Override
    public void failed(SwimException cause) {
      if (cause instanceof JoinFailedException failed) {
        var reasons = new ArrayList<>(unresolved);
        reasons.addAll(failed.reasons());
        done.failed(new JoinFailedException(reasons));
      } else {
        done.failed(cause);
      }
    }
  }
}
