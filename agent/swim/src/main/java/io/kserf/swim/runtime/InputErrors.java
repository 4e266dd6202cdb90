package io.kserf.swim.runtime;

import io.kserf.swim.Address;
import io.kserf.swim.AllowedSources;
import io.kserf.swim.DropReason;
import io.kserf.swim.Log;
import io.kserf.swim.MalformedMessageException;
import io.kserf.swim.SwimException;
import io.kserf.swim.Telemetry;
import java.util.function.Supplier;

/**
 * Logs what is wrong with packets and streams, and counts what was dropped by {@link DropReason}.
 * Each kind is logged at most once a second, as any host on the network can cause it.
 */
public final class InputErrors {
  public static final String INTERNAL_ERROR = "memberlist.internal_error";

  private final Telemetry telemetry;
  private final RateLimitedLog malformed;
  private final RateLimitedLog rejected;
  private final RateLimitedLog sendFailed;
  private final RateLimitedLog rateLimited;
  private final RateLimitedLog sourceRejected;

  public InputErrors(Log log, Telemetry telemetry, Timers timers) {
    this.telemetry = telemetry;
    this.malformed = new RateLimitedLog(log, Log.Level.ERR, timers);
    this.rejected = new RateLimitedLog(log, Log.Level.WARN, timers);
    this.sendFailed = new RateLimitedLog(log, Log.Level.DEBUG, timers);
    this.rateLimited = new RateLimitedLog(log, Log.Level.WARN, timers);
    this.sourceRejected = new RateLimitedLog(log, Log.Level.WARN, timers);
  }

  private void countDropped(DropReason reason) {
    telemetry.count("memberlist.dropped." + reason.text(), 1);
  }

  /**
   * A packet, stream or message is malformed.
   *
   * @param where the sender, and what to check
   */
  public void malformed(MalformedMessageException cause, String where) {
    countDropped(cause.reason());
    Log.Level level = cause.reason() == DropReason.CHECKSUM ? Log.Level.WARN : Log.Level.ERR;
    malformed.log(level, () -> "memberlist: " + cause.logText() + where);
  }

  /** Valid input that this member rejects. Only logged. */
  public void rejected(Supplier<String> line) {
    rejected.log(line);
  }

  /** As {@link #rejected}, at level ERR: the operator has to act. */
  public void conflicting(Supplier<String> line) {
    rejected.log(Log.Level.ERR, line);
  }

  /** A ping was meant for another member. */
  public void wrongTarget(Supplier<String> line) {
    countDropped(DropReason.MISDIRECTED);
    rejected.log(line);
  }

  /** A request was dropped, because there are too many at once. */
  public void overloaded(Supplier<String> line) {
    countDropped(DropReason.RATE_LIMITED);
    rejected.log(line);
  }

  /** A packet could not be sent. The protocol tolerates lost packets. */
  public void sendFailed(Address to, SwimException cause) {
    sendFailed.log(
        () -> "memberlist: Failed to send a packet to " + to + ": " + cause.getMessage());
  }

  /** A message was dropped because of {@link AllowedSources}. */
  public void sourceRejected(String what, String why) {
    countDropped(DropReason.SOURCE_REJECTED);
    sourceRejected.log(() -> "memberlist: Dropped " + what + ": " + why);
  }

  /** A reply to a non-member was dropped because of {@code AmplificationLimiter}. */
  public void rateLimited(Address to) {
    countDropped(DropReason.RATE_LIMITED);
    rateLimited.log(
        () ->
            "memberlist: Too many pings in the name of %s, which is no member: left one unanswered"
                    .formatted(to)
                + " (are packets forged? an encryption key keeps them out)");
  }
}
