package io.kserf.node;

import io.kserf.swim.Log;
import java.lang.System.Logger;
import java.util.function.Supplier;

/**
 * Forwards the engine's log to a {@link System.Logger}, which an application can redirect to its
 * own logging framework.
 */
public record PlatformLog(Logger logger) implements Log {

  public static PlatformLog kserf() {
    return new PlatformLog(System.getLogger("io.kserf"));
  }

  @Override
  public void log(Level level, Supplier<String> message) {
    logger.log(levelOf(level), message);
  }

  private static Logger.Level levelOf(Level level) {
    return switch (level) {
      case TRACE -> Logger.Level.TRACE;
      case DEBUG -> Logger.Level.DEBUG;
      case INFO -> Logger.Level.INFO;
      case WARN -> Logger.Level.WARNING;
      case ERR -> Logger.Level.ERROR;
    };
  }
}
