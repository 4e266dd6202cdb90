package io.kserf.operator.kubernetes;

import io.kserf.operator.kubernetes.apiserver.ApiServerErrors;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A value whose computation sends requests that may hang in an admission webhook. The value is
 * computed on its own thread, and the previous result is used meanwhile. Thread-safe.
 */
public final class BackgroundValue<T> {

  private static final Duration RETRY_INTERVAL = Duration.ofSeconds(1);

  private final InstantSource clock;
  private final Listener listener;

  // All guarded by this.
  private Object input = "";
  private Optional<T> value = Optional.empty();
  private @Nullable Instant expiresAt;

  private boolean isRunning;

  /** Is called on any thread. */
  public interface Listener {
    void onChange();

    /** The computation has failed, and is repeated later. */
    void onFailure(String reason);
  }

  public BackgroundValue(InstantSource clock, Listener listener) {
    this.clock = clock;
    this.listener = listener;
  }

  /**
   * Returns the last value for this input, and starts to compute the value again if it has expired.
   *
   * @param lifetime how long a result is used
   * @return empty until there is a result for this input
   */
  public synchronized Optional<T> get(
      Object newInput, Supplier<T> task, Function<T, Duration> lifetime) {
    if (!newInput.equals(input)) {
      input = newInput;
      value = Optional.empty();
      expiresAt = null;
    }
    if (!isRunning && (expiresAt == null || !clock.instant().isBefore(expiresAt))) {
      isRunning = true;
      Thread.ofVirtual().name("healing-check").start(() -> compute(newInput, task, lifetime));
    }
    return value;
  }

  private void compute(Object startedWith, Supplier<T> task, Function<T, Duration> lifetime) {
    Optional<T> result = Optional.empty();
    try {
      result = Optional.of(task.get());
    } catch (CancellationException e) {
      // The value is not needed at present.
    } catch (RuntimeException e) {
      listener.onFailure(ApiServerErrors.of(e));
    }
    boolean isChanged;
    synchronized (this) {
      isRunning = false;
      isChanged = !startedWith.equals(input) || (result.isPresent() && !result.equals(value));
      if (startedWith.equals(input)) {
        expiresAt = clock.instant().plus(result.map(lifetime).orElse(RETRY_INTERVAL));
        value = result.or(() -> value);
      }
    }
    if (isChanged) {
      listener.onChange();
    }
  }
}
