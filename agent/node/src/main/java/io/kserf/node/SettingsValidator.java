package io.kserf.node;

import io.kserf.serf.SerfException;
import io.kserf.serf.runtime.SerfEngineConfig;
import java.nio.charset.StandardCharsets;
import java.time.Duration;

/** Checks the ranges of settings. The engine checks the upper size limit of user events. */
final class SettingsValidator {
  private static final int MIN_PROTOCOL = 2;
  static final int MAX_PROTOCOL = 5;
  private static final int MAX_LABEL_BYTES = 255;

  private SettingsValidator() {}

  /** Checks ranges and combinations, in Serf's order and with Serf's messages where they exist. */
  static void validate(SerfConfig config) {
    int protocol = config.protocol;
    if (protocol < MIN_PROTOCOL || protocol > MAX_PROTOCOL) {
      throw new SerfException(
          "Protocol version '%d' too %s. Must be in range: [%d, %d]"
              .formatted(
                  protocol, protocol < MIN_PROTOCOL ? "low" : "high", MIN_PROTOCOL, MAX_PROTOCOL));
    }
    requireInRange(config.settings);
    if (!config.seeds.isEmpty() && !config.settings.rejoinForever()) {
      throw new SerfException("seeds require rejoinForever (turn it on, or call join instead)");
    }
    if (config.keyringFile != null && !config.keys.isEmpty()) {
      throw new SerfException("Encryption key not allowed while using a keyring");
    }
    if (config.label.getBytes(StandardCharsets.UTF_8).length > MAX_LABEL_BYTES) {
      throw new SerfException(
          "label '%s' is longer than %d bytes".formatted(config.label, MAX_LABEL_BYTES));
    }
  }

  /** Throws a {@link SerfException} that names the first setting that is out of range. */
  private static void requireInRange(SerfEngineConfig settings) {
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
