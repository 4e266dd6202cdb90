package io.kserf.e2e;

import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.ToDoubleFunction;
import org.awaitility.Awaitility;

/** Collects durations in a table that is printed after the last test. */
final class Times {
  /** With kubelets that update Secrets slowly, a key rotation takes five minutes. */
  private static final Duration DEADLINE = Duration.ofMinutes(8);

  private final List<String> rows = new ArrayList<>();

  /** Runs some work, and adds its duration to the table. */
  void measure(String what, Runnable work) {
    var began = System.nanoTime();
    work.run();
    add(what, "", since(began));
  }

  /** Adds another result to the table. */
  void note(String what, String result) {
    print("%-79s %s".formatted(what, result));
  }

  /** Waits until a condition holds, and adds the time to the table. */
  void until(String what, BooleanSupplier condition) {
    after(what).expect("", condition).await();
  }

  /**
   * Starts measuring.
   *
   * @param what the event that has just happened
   */
  Race after(String what) {
    return new Race(what);
  }

  /** Several conditions that are expected to become true, in any order. */
  final class Race {
    private final String after;
    private final long began = System.nanoTime();
    private final Map<String, BooleanSupplier> expected = new LinkedHashMap<>();
    private final Map<String, Double> seconds = new LinkedHashMap<>();

    private Race(String after) {
      this.after = after;
    }

    Race expect(String what, BooleanSupplier condition) {
      expected.put(what, condition);
      return this;
    }

    /** Returns when all conditions hold. */
    void await() {
      try {
        Awaitility.await(after)
            .atMost(DEADLINE)
            .pollInterval(Duration.ofMillis(100))
            // Retry if the API server is overloaded.
            .ignoreExceptionsInstanceOf(KubernetesClientException.class)
            .until(this::isOver);
      } finally {
        expected.keySet().forEach(what -> add(after, what, seconds.getOrDefault(what, Double.NaN)));
      }
    }

    /** How long one of the conditions took, after {@link #await}. */
    double seconds(String what) {
      return Objects.requireNonNull(seconds.get(what), what);
    }

    private boolean isOver() {
      expected.forEach(
          (what, condition) -> {
            if (!seconds.containsKey(what) && condition.getAsBoolean()) {
              seconds.put(what, since(began));
            }
          });
      return seconds.size() == expected.size();
    }
  }

  private static double since(long nanos) {
    return (System.nanoTime() - nanos) / 1e9;
  }

  private void add(String after, String what, double seconds) {
    print("%-46s %-32s %6.1f s".formatted(after, what, seconds));
  }

  private void print(String row) {
    rows.add(row);
    System.out.println("    " + row);
  }

  void print() {
    System.out.println();
    rows.forEach(System.out::println);
  }

  /** Returns the median of a value over the runs, or NaN if there are none. */
  static <T> double median(List<T> runs, ToDoubleFunction<T> value) {
    var sorted = runs.stream().mapToDouble(value).sorted().toArray();
    return sorted.length == 0
        ? Double.NaN
        : (sorted[(sorted.length - 1) / 2] + sorted[sorted.length / 2]) / 2;
  }
}
