package io.kserf.discovery.testing;

import io.kserf.node.SerfConfig;
import java.time.Duration;

/**
 * The timing of failure detection: fast for tests, or the default if the system property {@code
 * discovery.usual} is true.
 */
public final class RunTiming {
  private static final boolean USUAL = Boolean.getBoolean("discovery.usual");

  private RunTiming() {}

  /** The config of each member. */
  public static SerfConfig member() {
    if (USUAL) {
      return SerfConfig.lan();
    }
    // A starved server must not fail. A killed server still fails soon, because its port is closed.
    return SerfConfig.fast()
        .failureTimeout(Duration.ofSeconds(15))
        .broadcastTimeout(Duration.ofMinutes(1));
  }

  /** The timeout for calls. It is long in tests, so that they do not fail on a busy machine. */
  public static Duration callTimeout() {
    return USUAL ? Duration.ofSeconds(1) : Duration.ofSeconds(30);
  }

  /** How often a client that is not a member polls for changes. */
  public static Duration interval() {
    return USUAL ? Duration.ofSeconds(10) : Duration.ofMillis(500);
  }
}
