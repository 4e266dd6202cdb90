package io.kserf.swim.membership;

import io.kserf.swim.Address;
import io.kserf.swim.EncryptionMismatch;
import io.kserf.swim.JoinFailedException;
import io.kserf.swim.Log;
import io.kserf.swim.SwimException;
import io.kserf.swim.runtime.CompletionHandler;
import io.kserf.swim.runtime.SwimContext;
import io.kserf.swim.runtime.Timers;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Joins a cluster by push/pull with several addresses, because each address may belong to a
 * different partition. The next address is tried when an earlier attempt ends, or after 250 ms. An
 * address that does not answer takes ten seconds to fail and must not delay the others. RFC 8305
 * treats the addresses of a host name in the same way.
 */
public final class Join {
  static final long ATTEMPT_DELAY_NANOS = 250_000_000;

  /** Each push/pull holds a connection and a copy of the member table. */
  static final int MAX_CONCURRENT = 32;

  private final SwimContext context;
  private final PushPull pushPull;
  private final Iterator<JoinTarget> targets;
  private final JoinListener listener;
  private Timers.@Nullable ScheduledTask nextAttempt;
  private boolean isOver;
  private int activeAttempts;

  public Join(
      SwimContext context, PushPull pushPull, List<JoinTarget> targets, JoinListener listener) {
    this.context = context;
    this.pushPull = pushPull;
    this.targets = List.copyOf(targets).iterator();
    this.listener = listener;
  }

  /** Tries the next address, if the listener and the concurrency limit allow it. */
  public void tryNext() {
    if (nextAttempt != null) {
      nextAttempt.cancel();
      nextAttempt = null;
    }
    while (!isOver && activeAttempts < MAX_CONCURRENT && targets.hasNext()) {
      JoinTarget target = targets.next();
      isOver = !listener.shouldTry(target);
      if (!isOver && startAttempt(target)) {
        nextAttempt = context.timers().after(ATTEMPT_DELAY_NANOS, this::tryNext);
        return;
      }
    }
    if (activeAttempts == 0) {
      listener.ended();
    }
  }

  /** Returns false if the address is invalid or not allowed. */
  private boolean startAttempt(JoinTarget target) {
    Address address = target.address().withPort(context.portOrDefault(target.address().port()));
    if (!address.isDialable()) {
      fail(target, address, "this is not an address that can be dialled");
      return false;
    }
    if (!context.config().allowedSources().allows(address)) {
      fail(target, address, "it is not in an allowed network");
      return false;
    }
    activeAttempts++;
    pushPull.join(
        address,
        CompletionHandler.of(
            _ -> endAttempt(() -> listener.answered(target)),
            cause -> endAttempt(() -> fail(target, address, cause.getMessage() + advice(cause)))));
    return true;
  }

  private void endAttempt(Runnable report) {
    activeAttempts--;
    report.run();
    tryNext();
  }

  private void fail(JoinTarget target, Address address, String why) {
    String reason = "failed to join %s: %s".formatted(address, why);
    context.log(Log.Level.DEBUG, () -> "memberlist: " + reason);
    listener.failed(target, reason);
  }

  private static String advice(SwimException cause) {
    return switch (EncryptionMismatch.of(String.valueOf(cause.getMessage()))) {
      case UNKNOWN_KEY -> " (the encryption keys differ: give this agent a key of that cluster)";
      case RECEIVER_HAS_NO_KEY, SENDER_HAS_NO_KEY ->
          " (one side encrypts and the other does not: give both the same key, or none)";
      case NONE -> "";
    };
  }

  /**
   * Reports the outcome of a join to the caller. A single answer counts as success and is reported
   * without waiting for unresponsive addresses to time out. Later answers are still merged.
   */
  public static final class Outcome implements JoinListener {
    /**
     * How long to wait for other addresses after the first answer. This is long enough for a
     * connection whose first packet was lost, because TCP retransmits it after one second.
     */
    static final long WAIT_FOR_OTHERS_NANOS = 2_000_000_000;

    private final Timers timers;
    private final Runnable onAllSettled;
    private final CompletionHandler<Integer> done;
    private final List<String> errors = new ArrayList<>();
    private Timers.@Nullable ScheduledTask reportTimer;
    private int answers;

    /**
     * @param onAllSettled called when every address has answered or failed
     * @param done receives the number of answers so far, which is 0 if there were no addresses
     */
    public Outcome(Timers timers, Runnable onAllSettled, CompletionHandler<Integer> done) {
      this.timers = timers;
      this.onAllSettled = onAllSettled;
      this.done = done;
    }

    @Override
    public boolean shouldTry(JoinTarget target) {
      return true;
    }

    @Override
    public void answered(JoinTarget target) {
      answers++;
      if (reportTimer == null) {
        reportTimer = timers.after(WAIT_FOR_OTHERS_NANOS, this::report);
      }
    }

    @Override
    public void failed(JoinTarget target, String reason) {
      errors.add(reason);
    }

    @Override
    public void ended() {
      onAllSettled.run();
      if (reportTimer != null) {
        reportTimer.cancel();
      }
      report();
    }

    /** Has no effect after the first call. */
    private void report() {
      if (answers > 0 || errors.isEmpty()) {
        done.succeeded(answers);
      } else {
        done.failed(new JoinFailedException(errors));
      }
    }
  }
}
