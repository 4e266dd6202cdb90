package io.kserf.daemon.handler;

import io.kserf.daemon.flags.GoDuration;
import java.time.Duration;

/** The result of a handler's run. */
sealed interface HandlerOutcome {

  /**
   * The handler succeeded.
   *
   * @param answer the response to a query; none is sent if it is empty
   */
  record Done(byte[] answer) implements HandlerOutcome {}

  /**
   * The handler failed.
   *
   * @param httpStatus of the last response; 0 if there was none
   */
  record Failed(String why, int httpStatus) implements HandlerOutcome {
    Failed(String why) {
      this(why, 0);
    }
  }

  /** The handler was still running when its timeout was over. */
  record TimedOut(Duration timeout) implements HandlerOutcome {}

  /** What went wrong; empty if the handler succeeded. */
  default String error() {
    return switch (this) {
      case Done _ -> "";
      case Failed failed -> failed.why();
      case TimedOut(var timeout) ->
          "not finished within its timeout of " + GoDuration.format(timeout);
    };
  }
}
