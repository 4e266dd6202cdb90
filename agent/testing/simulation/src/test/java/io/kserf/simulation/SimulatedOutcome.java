package io.kserf.simulation;

import io.kserf.swim.SwimException;
import io.kserf.swim.runtime.CompletionHandler;

/** Holds the result of an operation once it has completed. */
public final class SimulatedOutcome<T> implements CompletionHandler<T> {
  private boolean over;
  private SwimException failure;
  private T result;

  @Override
  public void succeeded(T value) {
    requireFirst();
    result = value;
  }

  @Override
  public void failed(SwimException cause) {
    requireFirst();
    failure = cause;
  }

  private void requireFirst() {
    if (over) {
      throw new AssertionError("an operation ended twice");
    }
    over = true;
  }

  public boolean isOver() {
    return over;
  }

  public boolean succeeded() {
    return over && failure == null;
  }

  SwimException failure() {
    return failure;
  }

  T result() {
    return result;
  }
}
