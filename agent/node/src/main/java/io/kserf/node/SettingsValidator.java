package io.kserf.node;

import io.kserf.serf.SerfException;
import io.kserf.serf.runtime.SerfEngineConfig;
import java.time.Duration;

/** Checks the ranges of settings. The engine checks the upper size limit of user events. */
final class SettingsValidator {
  private SettingsValidator() {}

  /** Throws a {@link SerfException} that names the first setting that is out of range. */
  static void requireInRange(SerfEngineConfig settings) {
    requirePositive("user event size limit", settings.userEventSizeLimit());
    requirePositive("query size limit", settings.querySizeLimit());
    requirePositive("query response size limit", settings.queryResponseSizeLimit());
    requirePositive("broadcast timeout", settings.broadcastTimeout());
    requirePositive("reconnect interval", settings.reconnectInterval());
    requirePositive("reconnect timeout", settings.reconnectTimeout());
    requirePositive("tombstone timeout", settings.tombstoneTimeout());
    if (settings.leavePropagateDelay().isNegative()) {
      throw new SerfException(
          "leave propagate delay %s is negative".formatted(settings.leavePropagateDelay()));
    }
  }

  private static void requirePositive(String key, int value) {
    if (value <= 0) {
      throw new SerfException("%s %d must be 1 or more".formatted(key, value));
    }
  }

  static void requirePositive(String key, Duration value) {
    if (!value.isPositive()) {
      throw new SerfException("%s %s must be longer than zero".formatted(key, value));
    }
  }
}
