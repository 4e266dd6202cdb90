package io.kserf.serf;

import io.kserf.swim.Address;
import io.kserf.swim.Log;
import io.kserf.swim.MalformedMessageException;
import io.kserf.swim.Telemetry;
import io.kserf.swim.runtime.RateLimitedLog;
import io.kserf.swim.runtime.Timers;
import java.util.function.Supplier;

/**
 * Logs what is wrong with messages, and counts those that are malformed or not answered. Each kind
 * is logged at most once a second, as any host on the network can cause it.
 */
final class SerfInputErrors {
  static final String MALFORMED = "serf.msgs.malformed";
  static final String INTERNAL_ERROR = "serf.internal-error";

  static final String UNANSWERED = "serf.query_unanswered";

  private final Telemetry telemetry;
  private final RateLimitedLog rejected;
  private final RateLimitedLog unanswered;

  SerfInputErrors(Log log, Telemetry telemetry, Timers timers) {
    this.telemetry = telemetry;
    this.rejected = new RateLimitedLog(log, Log.Level.WARN, timers);
    this.unanswered = new RateLimitedLog(log, Log.Level.WARN, timers);
  }

  /** A message from the network is malformed. */
  void malformed(MalformedMessageException cause) {
    malformed(Log.Level.ERR, cause);
  }

  /** As {@link #malformed(MalformedMessageException)}, where Serf logs at another level. */
  void malformed(Log.Level level, MalformedMessageException cause) {
    telemetry.count(MALFORMED, 1);
    rejected.log(level, () -> "serf: " + cause.logText());
  }

  /** Well-formed input that this member does not act on. Only logged. */
  void rejected(Supplier<String> line) {
    rejected.log(line);
  }

  /** A response was dropped, because its address is no member's and has reached its limit. */
  void unanswered(Address to) {
    telemetry.count(UNANSWERED, 1);
    unanswered.log(
        () ->
            "serf: Too many queries in the name of %s, which is no member: left an answer out"
                    .formatted(to)
                + " (are packets forged? an encryption key keeps them out)");
  }
}
