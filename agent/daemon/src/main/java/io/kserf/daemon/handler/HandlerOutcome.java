package io.kserf.daemon.handler;

import io.kserf.daemon.flags.GoDuration;
import java.time.Duration;

/** The result of one run of a handler. */
sealed interface HandlerOutcome {
  /**
   * The handler succeeded.
   *
   * @param answer the response to a query; an empty response is not sent
   */
  record Done(byte[] answer) implements HandlerOutcome {}

  /** The handler failed or timed out. */
  sealed interface Failure extends HandlerOutcome {
    String reason();

    /** The counter for this kind of failure. */
    default String metric() {
      return this instanceof TimedOut ? "agent.handler.timeout" : "agent.handler.failed";
    }

    /** The status of the last HTTP response, or 0 if there was none. */
    default int httpStatus() {
      return 0;
    }
  }

  record Failed(String reason, int httpStatus) implements Failure {
    Failed(String reason) {
      this(reason, 0);
    }
  }

  record TimedOut(Duration timeout) implements Failure {
    @Override
    public String reason() {
      return "timed out after " + GoDuration.format(timeout);
    }
  }
}
