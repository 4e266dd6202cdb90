package io.kserf.swim;

import io.kserf.swim.runtime.CompletionHandler;
import java.util.ArrayList;
import java.util.List;

/** The outcome of an operation: {@code ok}, {@code ok 3} or the reason of its failure. */
public final class Outcome<T> implements CompletionHandler<T> {
  private final List<String> outcomes = new ArrayList<>();

  @Override
  public void succeeded(T result) {
    outcomes.add(result == null ? "ok" : "ok " + result);
  }

  @Override
  public void failed(SwimException cause) {
    outcomes.add(cause.getMessage());
  }

  /** All outcomes; a correct operation has at most one. */
  public List<String> all() {
    return List.copyOf(outcomes);
  }
}
