package io.kserf.swim;

import java.util.function.Supplier;

/**
 * Receives the log messages of an instance. As in Serf, each message starts with its component,
 * such as {@code memberlist: …} or {@code serf: …}.
 */
public interface Log {
  /** Serf's log levels, in ascending order of severity. */
  enum Level {
    TRACE,
    DEBUG,
    INFO,
    WARN,
    ERR
  }

  /** Logs a message, which is created only if the level is enabled. It must not contain secrets. */
  void log(Level level, Supplier<String> message);

  /** Returns a log that discards all messages. */
  static Log silent() {
    return (level, message) -> {};
  }
}
