package io.kserf.cli.ui;

import io.kserf.rpc.protocol.RpcComparison;
import java.time.Duration;
import java.util.function.Supplier;

/**
 * How the members see the cluster, for all open pages. However often they ask, the members are
 * asked at most once a minute. Thread-safe.
 */
final class SharedComparison {
  private static final Duration MAX_AGE = Duration.ofMinutes(1);

  private final Supplier<RpcComparison> source;
  private String text = ""; // guarded by this
  private long timeNanos; // guarded by this

  SharedComparison(Supplier<RpcComparison> source) {
    this.source = source;
  }

  /** Blocks while the members are asked. Fails as the source does. */
  synchronized String text() {
    if (text.isEmpty() || System.nanoTime() - timeNanos > MAX_AGE.toNanos()) {
      text = source.get().text() + "\n";
      timeNanos = System.nanoTime();
    }
    return text;
  }
}
