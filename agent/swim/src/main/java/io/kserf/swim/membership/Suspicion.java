package io.kserf.swim.membership;

import io.kserf.swim.gossip.PacketSender;
import io.kserf.swim.runtime.SwimContext;
import io.kserf.swim.runtime.Timers;
import io.kserf.swim.table.Member;
import io.kserf.swim.wire.Message;
import io.kserf.swim.wire.PortState;
import java.util.function.Consumer;

/**
 * The suspicion of one member (SWIM §4.2). If it does not refute within the {@link
 * SuspicionTimeout}, it is declared dead.
 *
 * <p>With extended failure detection this member notifies the suspect directly, by Serf's own
 * message, so that it can refute in time. Gossip alone reaches each member only with high
 * probability.
 */
final class Suspicion {
  /** The message that started a suspicion. */
  enum Cause {
    SUSPECT_MESSAGE,
    /**
     * A member declares the suspect dead, without a suspicion before. The suspicion verifies that.
     */
    DEAD_MESSAGE
  }

  private final SwimContext context;
  private final PacketSender packetSender;
  private final Member suspect;
  private final SuspicionTimeout timeout;
  private final boolean isVerification;
  private final Consumer<Suspicion> onTimeout;
  private final long roundTripNanos;

  /** Fires at the next notification or, after the last one, at the end of the timeout. */
  private Timers.ScheduledTask timer;

  private boolean notificationsDone;

  /** When the answer to the last notification must have arrived. */
  private long answerDueNanos;

  /**
   * @param onTimeout called once, unless the suspicion is cancelled before
   */
  Suspicion(
      SwimContext context,
      PacketSender packetSender,
      Member suspect,
      SuspicionTimeout timeout,
      Cause cause,
      Consumer<Suspicion> onTimeout) {
    this.context = context;
    this.packetSender = packetSender;
    this.suspect = suspect;
    this.timeout = timeout;
    this.isVerification = cause == Cause.DEAD_MESSAGE;
    this.onTimeout = onTimeout;
    this.roundTripNanos = context.timing().probeTimeout().toNanos();
    this.notificationsDone = !context.detection().isExtended();
    this.answerDueNanos = now();
    this.timer = schedule();
  }

  Member suspect() {
    return suspect;
  }

  SuspicionTimeout timeout() {
    return timeout;
  }

  /** Whether this suspicion verifies a death that {@code declarer} has declared. */
  boolean isVerificationOf(String declarer) {
    return isVerification && timeout.isAccusedBy(declarer);
  }

  /** Counts another accusation. Returns whether it was news, and should be gossiped. */
  boolean confirm(Message.Suspect accusation) {
    boolean usesPorts = context.detection().isExtended();
    PortState port = usesPorts ? accusation.port() : PortState.UNKNOWN;
    if (!timeout.confirm(accusation.from(), port)) {
      return false;
    }
    timer.cancel();
    timer = schedule();
    return true;
  }

  /** The suspect has refuted, or is gone for good. */
  void cancel() {
    timer.cancel();
  }

  /** Sends the suspicion directly to the suspect. */
  void notifySuspect() {
    if (context.detection().isExtended()) {
      packetSender.attemptWithoutBroadcasts(
          suspect,
          new Message.Suspect(suspect.incarnation(), suspect.name(), context.config().name()));
    }
  }

  /** The last notification leaves a round trip for the answer, even if that exceeds the timeout. */
  private Timers.ScheduledTask schedule() {
    long remaining = timeout.remainingNanos(now());
    if (notificationsDone || timeout.hasCrashed()) {
      return context
          .timers()
          .after(Math.max(remaining, answerDueNanos - now()), () -> onTimeout.accept(this));
    }
    long period = Math.max(timeout.minNanos(), roundTripNanos);
    long wait = Math.max(0, Math.min(period, remaining - roundTripNanos));
    return context.timers().after(wait, this::notifyAgain);
  }

  private void notifyAgain() {
    if (timeout.remainingNanos(now()) <= roundTripNanos) {
      notificationsDone = true;
      answerDueNanos = now() + roundTripNanos;
    }
    notifySuspect();
    timer = schedule();
  }

  private long now() {
    return context.timers().nowNanos();
  }
}
