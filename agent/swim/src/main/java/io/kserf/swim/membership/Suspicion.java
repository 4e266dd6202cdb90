package io.kserf.swim.membership;

import io.kserf.swim.gossip.PacketSender;
import io.kserf.swim.runtime.SwimContext;
import io.kserf.swim.runtime.Timers;
import io.kserf.swim.table.Member;
import io.kserf.swim.wire.Message;
import io.kserf.swim.wire.PortState;
import java.util.function.Consumer;

/**
 * The suspicion of one member (SWIM §4.2). If the suspect does not refute within the {@link
 * SuspicionTimeout}, it is declared dead.
 *
 * <p>Gossip reaches each member only with high probability. With extended failure detection, this
 * member therefore also sends Serf's suspect message directly to the suspect, so that it can refute
 * in time.
 */
final class Suspicion {
  /** The message that started a suspicion. */
  enum Cause {
    SUSPECT_MESSAGE,
    /**
     * Another member declared the suspect dead without a prior suspicion, and this suspicion
     * verifies that claim.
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

  /** Fires at the next notification, or at the end of the timeout if no notification remains. */
  private Timers.ScheduledTask timer;

  private boolean notificationsDone;

  /** The deadline for the answer to the last notification. */
  private long answerDueNanos;

  /**
   * @param onTimeout called once, unless the suspicion is cancelled first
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

  /** Returns whether this suspicion is verifying a dead message from {@code declarer}. */
  boolean isVerificationOf(String declarer) {
    return isVerification && timeout.isAccusedBy(declarer);
  }

  /** Counts another accusation. Returns whether it adds information and should be gossiped. */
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

  /** Ends the suspicion because the suspect has refuted, failed or left. */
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

  /** The last notification always allows one round trip for the answer, even beyond the timeout. */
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
