package io.kserf.swim.membership;

import io.kserf.swim.Address;
import io.kserf.swim.gossip.Gossip;
import io.kserf.swim.gossip.PacketSender;
import io.kserf.swim.runtime.SwimContext;
import io.kserf.swim.runtime.TokenBucket;
import io.kserf.swim.table.Member;
import io.kserf.swim.table.MemberTable;
import io.kserf.swim.wire.Message;
import io.kserf.swim.wire.Message.Alive;
import io.kserf.swim.wire.Message.Dead;
import io.kserf.swim.wire.Message.Suspect;
import java.util.Arrays;

/**
 * Refutes false claims about this member by announcing that it is alive, with an {@link
 * Incarnation} above the claimed value (SWIM §4.2). A false claim is a suspect message, a dead
 * message, or an alive message with the wrong metadata or versions.
 *
 * <p>If a member repeats an accusation that was already refuted, it has missed the gossip. With
 * extended failure detection, this member then sends it the refutation directly. Serf has no such
 * rule, but the rule uses only Serf's messages.
 */
public final class Refutation {
  /**
   * Limits the refutations that are sent directly to accusers, because accusations can be forged.
   */
  private static final int MAX_RESENDS_PER_SECOND = 100;

  private final SwimContext context;
  private final MemberTable table;
  private final Gossip gossip;
  private final PacketSender packetSender;
  private final LocalHealth localHealth;
  private final Incarnation incarnation;
  private final TokenBucket resendBudget;

  /** The highest claimed incarnation whose refutation is postponed, or 0 if there is none. */
  private long postponedClaim;

  /** The last incarnation above the limit that was announced for HashiCorp's members, or 0. */
  private long incarnationAboveLimit;

  private boolean isStopped;

  public Refutation(
      SwimContext context,
      Gossip gossip,
      PacketSender packetSender,
      LocalHealth localHealth,
      Incarnation incarnation) {
    this.context = context;
    this.table = context.table();
    this.gossip = gossip;
    this.packetSender = packetSender;
    this.localHealth = localHealth;
    this.incarnation = incarnation;
    this.resendBudget = new TokenBucket(MAX_RESENDS_PER_SECOND, context.timers().nowNanos());
  }

  /**
   * Handles an alive message with this member's name and address, which may be its own
   * announcement.
   */
  void onAlive(Alive alive) {
    Member self = self();
    boolean isTrue =
        Arrays.equals(alive.meta(), self.meta()) && Arrays.equals(alive.vsn(), self.versions());
    if (!isTrue) {
      refuteIfAboveLimit(alive.incarnation());
    }
    requirePlausible(alive.incarnation());
    boolean isCurrent = isTrue && alive.incarnation() == self.incarnation();
    if (alive.incarnation() >= self.incarnation() && !isCurrent) {
      warn("an alive message for '%s' (%s)".formatted(self.name(), self.address()));
      refute(alive.incarnation());
    }
  }

  void onSuspect(Suspect suspect) {
    if (mustRefute(suspect.incarnation(), suspect.from())) {
      warn("a suspect message (from: " + suspect.from() + ")");
      refute(suspect.incarnation());
    }
  }

  void onDead(Dead dead) {
    if (mustRefute(dead.incarnation(), dead.from())) {
      warn("a dead message (from: " + dead.from() + ")");
      refute(dead.incarnation());
      if (incarnation.current() > dead.incarnation()) {
        resendTo(dead.from());
      }
    }
  }

  /**
   * Returns whether an accusation still needs a refutation. If it was already refuted, the accuser
   * has missed the refutation and is sent another copy.
   */
  private boolean mustRefute(long claimed, String accuser) {
    if (isStopped) {
      return false;
    }
    if (claimed < self().incarnation()) {
      resendTo(accuser);
      return false;
    }
    refuteIfAboveLimit(claimed);
    requirePlausible(claimed);
    return true;
  }

  private void refuteIfAboveLimit(long claimed) {
    if (!Incarnation.isPlausible(claimed, self(), context.timers())) {
      refuteAboveLimit(claimed);
    }
  }

  private void requirePlausible(long claimed) {
    Incarnation.requirePlausible(claimed, self(), context.timers());
  }

  /**
   * Refutes a claim now, or as soon as the limit allows a higher incarnation. As in memberlist, the
   * broadcast is queued under this member's address instead of its name, so it never replaces an
   * announcement that a caller is waiting for.
   */
  private void refute(long claimed) {
    if (!incarnation.canRaiseAbove(claimed)) {
      postpone(claimed);
      return;
    }
    localHealth.worsen(1);
    announceAbove(claimed);
  }

  /** Refutes the suspicions that other members may have, without waiting until they arrive. */
  public void refuteInAdvance() {
    if (!isStopped && incarnation.canRaiseAbove(incarnation.current())) {
      announceAbove(incarnation.current());
    }
  }

  private void announceAbove(long claimed) {
    long newIncarnation = incarnation.raiseAbove(claimed);
    context.delegate().onIncarnation(newIncarnation);
    Member self = self();
    Member refuted = self.withState(self.state(), newIncarnation, self.stateSinceNanos());
    table.update(refuted);
    gossip.broadcast(self.address().ipText(), aliveMessage(refuted));
  }

  private void postpone(long claimed) {
    boolean isScheduled = postponedClaim > 0;
    postponedClaim = Math.max(postponedClaim, claimed);
    if (!isScheduled) {
      context.timers().after(Incarnation.RETRY_NANOS, this::refutePostponed);
    }
  }

  private void refutePostponed() {
    long claim = postponedClaim;
    postponedClaim = 0;
    if (!isStopped) {
      refute(claim);
    }
  }

  /** Sends this member's announcement directly to an accuser that has missed it. */
  private void resendTo(String accuser) {
    Member receiver = table.find(accuser);
    long now = context.timers().nowNanos();
    if (context.detection().isExtended()
        && receiver != null
        && !context.isSelf(accuser)
        && resendBudget.hasAny(now)) {
      resendBudget.spend(1, now);
      packetSender.attemptWithoutBroadcasts(receiver, aliveMessage(self()));
    }
  }

  /**
   * Refutes a claim above {@link Incarnation#limit}. HashiCorp's members accept such claims, so
   * they need an announcement with an even higher incarnation. Kserf members ignore both messages,
   * and this member does not adopt that incarnation.
   */
  private void refuteAboveLimit(long claimed) {
    if (Math.max(incarnationAboveLimit, claimed) < Member.MAX_INCARNATION) {
      incarnationAboveLimit = Math.max(incarnationAboveLimit, claimed) + 1;
      Member self = self();
      gossip.broadcast(
          aboveLimitName(),
          aliveMessage(
              self.withState(self.state(), incarnationAboveLimit, self.stateSinceNanos())));
    }
  }

  /** Repeats this member's new announcement above the limit, for HashiCorp's members. */
  void repeatAboveLimit() {
    if (incarnationAboveLimit > 0) {
      refuteAboveLimit(incarnationAboveLimit);
    }
  }

  /**
   * Stops refuting claims because this member is leaving.
   *
   * @return the incarnation for the leave message, which also covers claims that have not been
   *     refuted yet
   */
  long stop() {
    isStopped = true;
    return Math.max(incarnation.current(), postponedClaim);
  }

  /** Repeats the leave above the limit, for HashiCorp's members. */
  void leaveAboveLimit() {
    if (incarnationAboveLimit > 0) {
      String self = context.config().name();
      gossip.broadcastAtNextTick(
          aboveLimitName(), new Dead(incarnationAboveLimit, self, self), Gossip.NOT_AWAITED);
    }
  }

  boolean isStopped() {
    return isStopped;
  }

  /** Returns a queue name for these broadcasts that no member uses. */
  private String aboveLimitName() {
    return context.config().advertise() + " above the limit";
  }

  /** Logs with a rate limit, because any host can trigger these warnings. */
  private void warn(String refuted) {
    context.errors().rejected(() -> "memberlist: Refuting " + refuted);
  }

  private Member self() {
    return table.get(context.config().name());
  }

  private static Message aliveMessage(Member member) {
    Address address = member.address();
    return new Alive(
        member.incarnation(),
        member.name(),
        address.ip(),
        address.port(),
        member.meta(),
        member.versions());
  }
}
