package io.kserf.discovery.testing;

import io.kserf.node.SerfConfig;
import java.time.Duration;

/**
 * How soon failures are detected: as usual if the system property {@code discovery.usual} is true,
 * else fast, for tests.
 */
public final class RunTiming {
  private static final boolean USUAL = Boolean.getBoolean("discovery.usual");

  private RunTiming() {}

  /** The config of each member. */
  public static SerfConfig member() {
    return USUAL ? SerfConfig.lan() : SerfConfig.fast();
  }

  /** The time limit of calls. Tests have a long one, so that they do not fail on a busy machine. */
  public static Duration callTimeout() {
    return USUAL ? Duration.ofSeconds(1) : Duration.ofSeconds(30);
  }

  /** How often a client that is no member asks for changes. */
  public static Duration interval() {
    return USUAL ? Duration.ofSeconds(10) : Duration.ofMillis(500);
  }
}
