package io.kserf.swim.runtime;

import io.kserf.swim.SwimException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Tracks operations that callers are waiting for, so that {@link #failAll} can complete the
 * remaining operations. Use it only on the instance's thread.
 */
public final class PendingOperations {
  private final Set<Operation<?>> open = new LinkedHashSet<>();

  /** Registers an operation. Only its first outcome is passed to {@code done}. */
  public <T> CompletionHandler<T> register(CompletionHandler<T> done) {
    var operation = new Operation<>(done);
    open.add(operation);
    return operation;
  }

  /** Fails all pending operations in the order in which they were registered. */
  public void failAll(String why) {
    for (Operation<?> operation : List.copyOf(open)) {
      operation.failed(new SwimException(why));
    }
  }

  private final class Operation<T> implements CompletionHandler<T> {
    private final CompletionHandler<T> done;

    Operation(CompletionHandler<T> done) {
      this.done = done;
    }

    @Override
    public void succeeded(T result) {
      if (open.remove(this)) {
        done.succeeded(result);
      }
    }

    @Override
    public void failed(SwimException cause) {
      if (open.remove(this)) {
        done.failed(cause);
      }
    }
  }
}
