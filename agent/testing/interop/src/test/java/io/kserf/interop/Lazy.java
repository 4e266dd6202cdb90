package io.kserf.interop;

import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A value that is looked up once, when it is first needed. */
final class Lazy<T> {
  private final Supplier<T> source;
  private @Nullable T value;

  Lazy(Supplier<T> source) {
    this.source = source;
  }

  synchronized T get() {
    if (value == null) {
      value = source.get();
    }
    return value;
  }
}
