package io.kserf.operator.healing;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A value whose computation sends requests that may hang in an admission webhook. The value is
 * computed on its own thread, and the previous result is used meanwhile. Thread-safe.
 */
public final class BackgroundValue<T> {
  private static final Logger LOG = LoggerFactory.getLogger(BackgroundValue.class);
  private static final Duration RETRY_INTERVAL = Duration.ofSeconds(1);

  private final InstantSource clock;
  private final Runnable changed;

  // All guarded by this.
  private Object input = "";
  private Optional<T> value = Optional.empty();
  private Instant expiresAt = Instant.MIN;
  private boolean isRunning;

  /**
   * @param changed is called, on any thread, when the value has changed
   */
  public BackgroundValue(InstantSource clock, Runnable changed) {
    this.clock = clock;
    this.changed = changed;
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
      expiresAt = Instant.MIN;
    }
    if (!isRunning && !clock.instant().isBefore(expiresAt)) {
      isRunning = true;
      Thread.ofVirtual().name("healing-check").start(() -> compute(newInput, task, lifetime));
    }
    return value;
  }

  private void compute(Object startedWith, Supplier<T> task, Function<T, Duration> lifetime) {
    Optional<T> result = Optional.empty();
    try {
      result = Optional.of(task.get());
    } catch (RuntimeException e) {
      LOG.debug("a check of a SerfHealingPolicy is repeated later", e);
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
      changed.run();
    }
  }
}
