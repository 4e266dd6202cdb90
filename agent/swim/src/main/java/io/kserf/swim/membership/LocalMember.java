package io.kserf.swim.membership;

import io.kserf.swim.Address;
import io.kserf.swim.SwimConfig;
import io.kserf.swim.SwimException;
import io.kserf.swim.gossip.Gossip;
import io.kserf.swim.runtime.CompletionHandler;
import io.kserf.swim.runtime.SwimContext;
import io.kserf.swim.runtime.TimerScope;
import io.kserf.swim.runtime.Timers;
import io.kserf.swim.table.Identity;
import io.kserf.swim.table.MemberTable;
import io.kserf.swim.wire.Message.Alive;
import io.kserf.swim.wire.Message.Dead;
import java.time.Duration;
import java.util.function.Consumer;

/**
 * Announces that this member is alive, has new metadata, or is leaving.
 *
 * <p>An announcement is complete when all copies of its broadcast have been sent; see {@link
 * SwimConfig#retransmits}. A member without peers does not wait.
 */
public final class LocalMember {
  private final SwimContext context;
  private final MemberTable table;
  private final Incarnation incarnation;
  private final Refutation refutation;
  private final MembershipState membership;

  /** The current metadata, which delayed announcements also use. */
  private byte[] meta = {};

  public LocalMember(
      SwimContext context,
      Incarnation incarnation,
      Refutation refutation,
      MembershipState membership) {
    this.context = context;
    this.table = context.table();
    this.incarnation = incarnation;
    this.refutation = refutation;
    this.membership = membership;
  }

  /**
   * Announces this member for the first time.
   *
   * @param lastIncarnation the highest incarnation that an earlier run may have announced, or 0 if
   *     there was no earlier run
   */
  public void start(long lastIncarnation) {
    incarnation.resume(lastIncarnation);
    meta = delegateMeta();
    announceAlive(Gossip.NOT_AWAITED);
  }

  /** Announces the delegate's current metadata. */
  public void updateMeta(Duration timeout, CompletionHandler<Void> done) {
    if (refutation.isStopped()) {
      done.failed(new SwimException("this member has left and can no longer announce updates"));
      return;
    }
    try {
      meta = delegateMeta();
    } catch (SwimException tooLong) {
      done.failed(tooLong);
      return;
    }
    announce(this::announceAlive, timeout, "timeout waiting for update broadcast", done);
  }

  /** Announces that this member is leaving. Succeeds immediately if it has already left. */
  public void leave(Duration timeout, CompletionHandler<Void> done) {
    if (refutation.isStopped()) {
      CompletionHandler.succeed(done);
      return;
    }
    announce(this::announceLeave, timeout, "timeout waiting for leave broadcast", done);
  }

  private void announce(
      Consumer<Runnable> announcement,
      Duration timeout,
      String timeoutMessage,
      CompletionHandler<Void> done) {
    TimerScope timers = context.timers();
    // The callback is deferred, because broadcasts finish while a packet is being built.
    Runnable success = () -> timers.after(0, () -> CompletionHandler.succeed(done));
    if (table.livingCount() <= 1) {
      announcement.accept(Gossip.NOT_AWAITED);
      success.run();
      return;
    }
    Timers.ScheduledTask timeoutTask =
        timeout.isPositive()
            ? timers.after(timeout.toNanos(), () -> done.failed(new SwimException(timeoutMessage)))
            : () -> {};
    announcement.accept(
        () -> {
          timeoutTask.cancel();
          success.run();
        });
  }

  /**
   * Announces a new incarnation. If forged messages have pushed the incarnation to its limit, the
   * announcement waits up to one second for the limit to grow.
   */
  private void announceAlive(Runnable finished) {
    if (refutation.isStopped()) {
      finished.run();
      return;
    }
    if (!incarnation.canRaiseAbove(incarnation.current())) {
      context.timers().after(Incarnation.RETRY_NANOS, () -> announceAlive(finished));
      return;
    }
    long newIncarnation = incarnation.next();
    context.delegate().onIncarnation(newIncarnation);
    SwimConfig config = context.config();
    Address address = config.advertise();
    membership.announce(
        new Alive(
            newIncarnation, config.name(), address.ip(), address.port(), meta, config.versions()),
        finished);
    refutation.repeatAboveLimit();
  }

  private void announceLeave(Runnable finished) {
    String self = context.config().name();
    membership.onDead(new Dead(refutation.stop(), self, self), finished);
    refutation.leaveAboveLimit();
  }

  private byte[] delegateMeta() {
    byte[] current = context.delegate().meta(Identity.MAX_META_BYTES);
    if (current.length > Identity.MAX_META_BYTES) {
      throw new SwimException(
          "%d bytes of meta are more than the limit of %d"
              .formatted(current.length, Identity.MAX_META_BYTES));
    }
    return current;
  }
}
