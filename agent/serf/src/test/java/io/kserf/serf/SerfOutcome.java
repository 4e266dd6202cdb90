package io.kserf.serf;

import io.kserf.swim.SwimException;
import io.kserf.swim.runtime.CompletionHandler;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Records the outcome of an operation: {@code done} or {@code failed: …}, or nothing yet. */
public final class SerfOutcome<T> implements CompletionHandler<T> {
  private final List<String> reported = new ArrayList<>();
  private @Nullable T result;

  @Override
  public void succeeded(T value) {
    result = value;
    reported.add("done");
  }

  @Override
  public void failed(SwimException cause) {
    reported.add("failed: " + cause.getMessage());
  }

  /** Returns all reported outcomes. A completed operation has exactly one. */
  public List<String> reported() {
    return reported;
  }

  public T result() {
    if (result == null) {
      throw new AssertionError("no result: " + reported);
    }
    return result;
  }
}
