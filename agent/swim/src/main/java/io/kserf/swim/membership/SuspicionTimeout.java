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
 * How long a suspect has to refute (Lifeguard §IV.B). Without confirmations the timeout is longest.
 * Each independent confirmation shortens it, the first one most, down to the minimum. The formulas
 * are memberlist's, so that all members of a mixed cluster use the same timeouts. But dead members
 * are not expected to confirm.
 *
 * <p>Kserf's members also tell what the suspect's port did when they connected to it:
 *
 * <ul>
 *   <li>If several members find it closed, the process has exited: the suspect has failed.
 *   <li>If several members find it silent, the suspect is <em>unreachable</em>. It fails once it
 *       has been silent for {@link FailureDetection#failureTimeout}, in a cluster of any size.
 *   <li>If an answer has reached a member late, the suspect is not unreachable, and has {@value
 *       #OPEN_FACTOR} times as long for its refutation to cross the slow link.
 *   <li>If it is open for a member, the process exists, and may only be paused: the timeout is at
 *       least {@value #OPEN_FACTOR} times the minimum.
 *   <li>Otherwise, if one member finds it closed, the timeout is halved.
 * </ul>
 *
 * <p>Unless its port is closed, no suspect fails before the failure timeout.
 *
 * <p>A member's report replaces its earlier one only in the order open, closed, silent, late:
 * gossip may bring an old report after a new one.
 */
public final class SuspicionTimeout {
  private static final long NANOS_PER_MILLI = 1_000_000;

  private static final int MAX_QUORUM = 3;

  private static final int OPEN_FACTOR = 3;

  private final int expected;
  private final long minNanos;
  private final long maxNanos;
  private final long startedNanos;

  /** What is left of the failure timeout when the suspicion starts; 0 if none applies. */
  private final long silenceNanos;

  /**
   * In a cluster of three, memberlist expects no confirmation. But a single accuser may be behind a
   * slow link itself, which both the suspicion and the refutation have to cross. So without a
   * second accuser, the suspect gets twice the time.
   */
  private final boolean wantsSecondAccuser;

  /** The members that accuse the suspect, the first one included. Surplus ones are not kept. */
  private final List<String> accusers = new ArrayList<>();

  /** How many members must have found the port closed or silent: two in a cluster of three. */
  private final int quorum;

  /** What members have found. Messages can be forged, so {@link #recordPort} limits them. */
  private final Map<String, PortState> ports = new HashMap<>();

  /**
   * @param accuser the first accuser, which does not count as a confirmation
   * @param others how many other members could have accused it
   * @param expected how many confirmations bring the timeout down to {@code minNanos}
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
   * The timeout in a cluster of {@code members}.
   *
   * @param living how many of them are neither dead nor left, the suspect included. Memberlist
   *     counts the dead, too: in a cluster of four it needs twice as long to notice a second crash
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

  /** The shortest timeout. The factor is rounded down to thousandths, as in memberlist. */
  static long minNanos(int suspicionMult, int members, long probeIntervalNanos) {
    double scale = Math.max(1.0, Math.log10(Math.max(1.0, members)));
    return suspicionMult * (long) (scale * 1000) * probeIntervalNanos / 1000;
  }

  /** 0 if there are too few other members to confirm a suspicion. */
  static int expectedConfirmations(int suspicionMult, int living) {
    int expected = suspicionMult - 2;
    return living - 2 < expected ? 0 : Math.max(0, expected);
  }

  /** The whole timeout after some confirmations, in whole milliseconds. */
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
   * @param port what the accuser has seen
   * @return whether it was news, and should be gossiped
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

  /** Returns whether it was news. */
  private boolean recordPort(String accuser, PortState port) {
    PortState known = ports.getOrDefault(accuser, PortState.UNKNOWN);
    int needed = port == PortState.CLOSED || port == PortState.SILENT ? quorum : 1;
    boolean isNews = port.compareTo(known) > 0 && count(port) < needed && !hasCrashed();
    if (isNews) {
      ports.put(accuser, port);
    }
    return isNews;
  }

  /** How many members have reported this state. */
  int count(PortState port) {
    return Collections.frequency(ports.values(), port);
  }

  /** Whether several members have found the port closed. */
  boolean hasCrashed() {
    return count(PortState.CLOSED) >= quorum;
  }

  /** Whether several members get no answer, not even from the kernel, and none got a late one. */
  boolean isUnreachable() {
    return count(PortState.SILENT) >= quorum && count(PortState.LATE) == 0;
  }

  /** How many members could not connect in time. */
  private int failedConnections() {
    return count(PortState.CLOSED) + count(PortState.SILENT) + count(PortState.LATE);
  }

  /**
   * What the port did. If it was closed for one member, the machine is there. Once several members
   * cannot connect, a report of an open port is outdated.
   */
  PortState port() {
    return ports.values().stream()
        .filter(port -> port != PortState.OPEN || failedConnections() < quorum)
        .min(Comparator.naturalOrder())
        .orElse(PortState.UNKNOWN);
  }

  /** Why the suspect has failed, for the log. */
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

  /** Whether fewer members confirmed than expected. */
  boolean lacksConfirmations() {
    return confirmations() < expected;
  }

  long minNanos() {
    return minNanos;
  }

  /** Time left, at least 0. */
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
