package io.kserf.swim.membership;

import io.kserf.swim.FailureDetection;
import io.kserf.swim.SwimConfig;
import io.kserf.swim.Timing;
import io.kserf.swim.wire.PortState;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * How long a suspect has to refute (Lifeguard §IV.B). The timeout is longest without confirmations.
 * Each independent confirmation shortens it towards the minimum, and the first has the largest
 * effect. The formulas are memberlist's, so all members of a mixed cluster use the same timeouts,
 * except that Kserf expects no confirmations from dead members.
 *
 * <p>Kserf members also report the state of the suspect's port when they connect to it:
 *
 * <ul>
 *   <li>If several members find the port closed, the process has exited and the suspect fails
 *       immediately.
 *   <li>If several members find the port silent, the suspect is <em>unreachable</em>. It fails
 *       after {@link FailureDetection#failureTimeout}, regardless of the cluster size.
 *   <li>If any member receives a late answer, the suspect is not unreachable. It gets {@value
 *       #OPEN_FACTOR} times as long, so that its refutation can cross the slow link.
 *   <li>If any member finds the port open, the process exists and may only be paused. The timeout
 *       is at least {@value #OPEN_FACTOR} times the minimum.
 *   <li>Otherwise, if one member finds the port closed, the timeout is halved.
 * </ul>
 *
 * <p>A suspect never fails before the failure timeout unless its port is closed.
 *
 * <p>Gossip can deliver reports out of order, so a member's report replaces its earlier report only
 * in the order open, closed, silent, late.
 */
public final class SuspicionTimeout {
  private static final long NANOS_PER_MILLI = 1_000_000;

  private static final int MAX_QUORUM = 3;

  private static final int OPEN_FACTOR = 3;

  private final int expected;
  private final long minNanos;
  private final long maxNanos;
  private final long startedNanos;

  /** The remainder of the failure timeout when the suspicion starts, or 0 if it does not apply. */
  private final long silenceNanos;

  /**
   * In a cluster of three, memberlist expects no confirmation. However, a single accuser may itself
   * be behind a slow link, which both the suspicion and the refutation must cross. The suspect
   * therefore gets twice as long until a second member accuses it.
   */
  private final boolean wantsSecondAccuser;

  /** The accusers, including the first. Accusers beyond the number needed are not stored. */
  private final List<String> accusers = new ArrayList<>();

  /** How many members must find the port closed or silent. This is 2 in a cluster of three. */
  private final int quorum;

  /**
   * The port state that each member reported. Reports can be forged, so {@link #recordPort} limits
   * their number.
   */
  private final Map<String, PortState> ports = new HashMap<>();

  /**
   * @param accuser the first accuser, which does not count as a confirmation
   * @param others how many other members could accuse the suspect
   * @param expected how many confirmations reduce the timeout to {@code minNanos}
   */
  SuspicionTimeout(
      String accuser,
      int others,
      int expected,
      long minNanos,
      long maxNanos,
      long silenceNanos,
      long nowNanos) {
    this.silenceNanos = silenceNanos;
    this.wantsSecondAccuser = others > 1 && silenceNanos > 0;
    this.quorum = Math.clamp(others, 2, MAX_QUORUM);
    this.expected = expected;
    this.minNanos = minNanos;
    this.maxNanos = maxNanos;
    this.startedNanos = nowNanos;
    accusers.add(accuser);
  }

  /**
   * Creates the timeout for a cluster with the given number of members.
   *
   * @param living the number of alive and suspect members. Memberlist also counts dead members, so
   *     it takes twice as long to detect a second crash in a cluster of four
   */
  static SuspicionTimeout of(
      String accuser, int members, int living, SwimConfig config, long nowNanos) {
    Timing timing = config.timing();
    long min = minNanos(timing.suspicionMult(), members, timing.probeInterval().toNanos());
    int expected = expectedConfirmations(timing.suspicionMult(), living);
    // The probe that starts a suspicion has already waited for one interval.
    long silence =
        config.detection().isExtended()
            ? Math.max(
                0, config.detection().failureTimeout().minus(timing.probeInterval()).toNanos())
            : 0;
    return new SuspicionTimeout(
        accuser,
        living - 1,
        expected,
        min,
        timing.suspicionMaxTimeoutMult() * min,
        silence,
        nowNanos);
  }

  /** Returns the minimum timeout. As in memberlist, the factor is rounded down to thousandths. */
  static long minNanos(int suspicionMult, int members, long probeIntervalNanos) {
    double scale = Math.max(1.0, Math.log10(Math.max(1.0, members)));
    return suspicionMult * (long) (scale * 1000) * probeIntervalNanos / 1000;
  }

  /** Returns 0 if there are too few other members to confirm a suspicion. */
  static int expectedConfirmations(int suspicionMult, int living) {
    int expected = suspicionMult - 2;
    return living - 2 < expected ? 0 : Math.max(0, expected);
  }

  /** Returns the total timeout after the given confirmations, rounded down to milliseconds. */
  static long timeoutNanos(int confirmations, int expected, long minNanos, long maxNanos) {
    if (expected < 1) {
      return minNanos;
    }
    double share = Math.log(confirmations + 1.0) / Math.log(expected + 1.0);
    double max = maxNanos / 1e9;
    double seconds = max - share * (max - minNanos / 1e9);
    return Math.max(minNanos, (long) Math.floor(1000.0 * seconds) * NANOS_PER_MILLI);
  }

  /**
   * Counts an accusation.
   *
   * @param port the port state that the accuser observed
   * @return whether the accusation adds information and should be gossiped
   */
  boolean confirm(String accuser, PortState port) {
    boolean isNewPort = recordPort(accuser, port);
    boolean isConfirmation =
        port != PortState.LATE
            && (lacksConfirmations() || lacksSecondAccuser())
            && !isAccusedBy(accuser);
    return isConfirmation && accusers.add(accuser) || isNewPort;
  }

  private boolean lacksSecondAccuser() {
    return wantsSecondAccuser && confirmations() == 0;
  }

  /** Returns whether the report adds information. */
  private boolean recordPort(String accuser, PortState port) {
    PortState known = ports.getOrDefault(accuser, PortState.UNKNOWN);
    int needed = port == PortState.CLOSED || port == PortState.SILENT ? quorum : 1;
    boolean isNews = port.compareTo(known) > 0 && count(port) < needed && !hasCrashed();
    if (isNews) {
      ports.put(accuser, port);
    }
    return isNews;
  }

  /** Returns how many members have reported this state. */
  int count(PortState port) {
    return Collections.frequency(ports.values(), port);
  }

  /** Returns whether enough members have found the port closed. */
  boolean hasCrashed() {
    return count(PortState.CLOSED) >= quorum;
  }

  /**
   * Returns whether enough members got no answer, even from the kernel, and no member got a late
   * answer.
   */
  boolean isUnreachable() {
    return count(PortState.SILENT) >= quorum && count(PortState.LATE) == 0;
  }

  /** Returns how many members could not connect in time. */
  private int failedConnections() {
    return count(PortState.CLOSED) + count(PortState.SILENT) + count(PortState.LATE);
  }

  /**
   * Summarises the reported port states. A single closed report shows that the machine is up. Once
   * several members cannot connect, an open report is considered outdated.
   */
  PortState port() {
    return ports.values().stream()
        .filter(port -> port != PortState.OPEN || failedConnections() < quorum)
        .min(Comparator.naturalOrder())
        .orElse(PortState.UNKNOWN);
  }

  /** Returns the reason for the failure, for the log. */
  String reason() {
    return failedConnections() >= quorum
        ? "%d members cannot connect to it".formatted(failedConnections())
        : "suspect timeout reached (%d peer confirmations)".formatted(confirmations());
  }

  boolean isAccusedBy(String member) {
    return accusers.contains(member);
  }

  int confirmations() {
    return accusers.size() - 1;
  }

  boolean lacksConfirmations() {
    return confirmations() < expected;
  }

  long minNanos() {
    return minNanos;
  }

  /** Returns the remaining time, which is never negative. */
  long remainingNanos(long nowNanos) {
    return Math.max(0, totalNanos() - (nowNanos - startedNanos));
  }

  private long totalNanos() {
    if (hasCrashed()) {
      return 0;
    }
    boolean isLate = count(PortState.LATE) > 0;
    if (failedConnections() >= quorum) {
      return isLate ? OPEN_FACTOR * Math.max(silenceNanos, minNanos) : silenceNanos;
    }
    long total = timeoutNanos(confirmations(), expected, minNanos, maxNanos);
    if (isLate || count(PortState.OPEN) > 0) {
      return Math.max(Math.max(total, silenceNanos), OPEN_FACTOR * minNanos);
    }
    if (count(PortState.CLOSED) > 0) {
      return total / 2;
    }
    return Math.max(total, lacksSecondAccuser() ? 2 * silenceNanos : silenceNanos);
  }
}
