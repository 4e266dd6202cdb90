package io.kserf.swim.runtime;

import io.kserf.swim.SwimException;
import java.util.function.Consumer;

/**
 * Receives the outcome of an asynchronous operation. Exactly one of the two methods is called,
 * once, on the instance's thread.
 *
 * @param <T> the type of the result
 */
public interface CompletionHandler<T> {
  void succeeded(T result);

  void failed(SwimException cause);

  /** Creates a handler from two callbacks. */
  static <T> CompletionHandler<T> of(Consumer<T> onSuccess, Consumer<SwimException> onFailure) {
    return new CompletionHandler<>() {
      @Override
      public void succeeded(T result) {
        onSuccess.accept(result);
      }

      @Override
      public void failed(SwimException cause) {
        onFailure.accept(cause);
      }
    };
  }

  /** Reports the success of an operation that has no result. */
  @SuppressWarnings("NullAway") // Null is the only value of Void.
  static void succeed(CompletionHandler<Void> handler) {
    handler.succeeded(null);
  }
}
