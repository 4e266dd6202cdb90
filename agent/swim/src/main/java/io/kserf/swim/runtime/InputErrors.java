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
 * Logs problems with packets and streams, and counts dropped input by {@link DropReason}. Any host
 * on the network can cause these problems, so each kind is logged at most once per second.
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
   * Reports a malformed packet, stream or message.
   *
   * @param where the sender, and a hint about what to check
   */
  public void malformed(MalformedMessageException cause, String where) {
    countDropped(cause.reason());
    Log.Level level = cause.reason() == DropReason.CHECKSUM ? Log.Level.WARN : Log.Level.ERR;
    malformed.log(level, () -> "memberlist: " + cause.logText() + where);
  }

  /** Logs valid input that this member rejects, without counting it. */
  public void rejected(Supplier<String> line) {
    rejected.log(line);
  }

  /** Logs rejected input at level ERR, because an administrator needs to act. */
  public void conflicting(Supplier<String> line) {
    rejected.log(Log.Level.ERR, line);
  }

  /** Reports a ping that was meant for another member. */
  public void wrongTarget(Supplier<String> line) {
    countDropped(DropReason.MISDIRECTED);
    rejected.log(line);
  }

  /** Reports a request that was dropped because too many are in progress. */
  public void overloaded(Supplier<String> line) {
    countDropped(DropReason.RATE_LIMITED);
    rejected.log(line);
  }

  /** Reports a packet that could not be sent. The protocol tolerates lost packets. */
  public void sendFailed(Address to, SwimException cause) {
    sendFailed.log(
        () -> "memberlist: Failed to send a packet to " + to + ": " + cause.getMessage());
  }

  /** Reports a message that was dropped because of {@link AllowedSources}. */
  public void sourceRejected(String what, String why) {
    countDropped(DropReason.SOURCE_REJECTED);
    sourceRejected.log(() -> "memberlist: Dropped " + what + ": " + why);
  }

  /** Reports a reply to a non-member that {@code AmplificationLimiter} suppressed. */
  public void rateLimited(Address to) {
    countDropped(DropReason.RATE_LIMITED);
    rateLimited.log(
        () ->
            "memberlist: Too many pings in the name of %s, which is not a member: dropped a reply"
                    .formatted(to)
                + " (if the packets are forged, set an encryption key)");
  }
}
