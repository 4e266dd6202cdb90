package io.kserf.swim.probe;

import io.kserf.swim.gossip.DisseminationRings;
import io.kserf.swim.membership.MembershipState;
import io.kserf.swim.membership.Refutation;
import io.kserf.swim.probe.Probe.Result;
import io.kserf.swim.runtime.CompletionHandler;
import io.kserf.swim.runtime.ConnectFailedException;
import io.kserf.swim.table.Member;
import io.kserf.swim.table.MemberTable;
import io.kserf.swim.wire.PortState;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Probes the next {@value #NEIGHBOURS} members on a ring in every probe interval. All members
 * compute the same ring, so each member is watched by {@value #NEIGHBOURS} others, which detect its
 * failure within one interval. Random probes alone would take one second on average, and
 * occasionally five. HashiCorp's members are also on the ring, but do not watch their neighbours.
 *
 * <p>A closed or silent port counts only if the neighbour has accepted a connection before, and if
 * at least half of the neighbours respond. Otherwise, the cause may be a firewall or this member's
 * own network.
 *
 * <p>Three rules keep a member behind a slow link from being declared failed:
 *
 * <ul>
 *   <li>An ack or an accepted connection counts even after its probe has ended. A neighbour that
 *       answers late is not accused, and members that suspect it are informed.
 *   <li>If a neighbour's last answer was late, its port is not reported as silent, because a
 *       refusal could not have arrived within the probe either.
 *   <li>If no neighbour answers in time, this member's own link is probably slow or down, and other
 *       members are about to suspect it. It refutes in advance once per probe interval, because the
 *       refutation then has to cross the link in only one direction. It stops when no answer has
 *       arrived for the failure timeout, so that a member that can send but not receive still
 *       fails.
 * </ul>
 */
public final class NeighbourWatch {
  private static final int NEIGHBOURS = 4;

  /** The TCP port is checked again after this many answers, because firewall rules can change. */
  private static final int ANSWERS_PER_CONNECTION = 30;

  /**
   * The neighbours are recomputed at least this often. The member count alone does not reveal that
   * one member left and another joined between two ticks.
   */
  private static final int TICKS_PER_SEARCH = 30;

  private final Probe.Services services;
  private final MemberTable table;
  private final MembershipState membership;
  private final Refutation refutation;
  private final Duration probeInterval;
  private final Duration failureTimeout;

  /** The current neighbours, by name. */
  private Map<String, Neighbour> neighbours = Map.of();

  private int ticks;
  private boolean hasRefutedSinceTick;

  /** The number of living members at the last tick. */
  private int livingCount;

  NeighbourWatch(Probe.Services services, MembershipState membership, Refutation refutation) {
    this.services = services;
    this.table = services.context().table();
    this.membership = membership;
    this.refutation = refutation;
    this.probeInterval = services.context().timing().probeInterval();
    this.failureTimeout = services.context().detection().failureTimeout();
  }

  /** Called once per probe interval. */
  void tick() {
    hasRefutedSinceTick = false;
    boolean mayHaveNewMembers =
        table.livingCount() > livingCount || ++ticks % TICKS_PER_SEARCH == 0;
    livingCount = table.livingCount();
    if (mayHaveNewMembers || neighbours.values().stream().anyMatch(Neighbour::isGone)) {
      search();
    }
    neighbours.values().forEach(neighbour -> neighbour.probes.tick());
  }

  private void search() {
    Map<String, Neighbour> next = new HashMap<>();
    for (String name : nextOnRing()) {
      Neighbour known = neighbours.get(name);
      next.put(name, known == null ? new Neighbour(name) : known);
    }
    neighbours = next;
  }

  private Collection<String> nextOnRing() {
    String self = services.context().config().name();
    var nearest = new TreeMap<Long, String>(Long::compareUnsigned);
    for (Member member : table.members()) {
      if (!member.state().isGone() && !member.name().equals(self)) {
        nearest.put(DisseminationRings.distance(self, member.name()), member.name());
        if (nearest.size() > NEIGHBOURS) {
          nearest.pollLastEntry();
        }
      }
    }
    return List.copyOf(nearest.values());
  }

  /**
   * Returns the port state that a regular probe may report. Only this class reports silent ports.
   */
  PortState reportablePort(String name, PortState port) {
    Neighbour neighbour = neighbours.get(name);
    boolean hasAcceptedConnection = neighbour != null && neighbour.hasAcceptedConnection;
    return switch (port) {
      case OPEN -> port;
      case CLOSED -> hasAcceptedConnection ? port : PortState.UNKNOWN;
      case SILENT, LATE, UNKNOWN -> PortState.UNKNOWN;
    };
  }

  private boolean atLeastHalfRespond() {
    long responding = neighbours.values().stream().filter(other -> other.responds).count();
    return 2 * responding >= neighbours.size();
  }

  private void refuteIfCutOff() {
    if (!hasRefutedSinceTick
        && neighbours.values().stream().noneMatch(neighbour -> neighbour.responds)
        && neighbours.values().stream().anyMatch(Neighbour::hasAnsweredRecently)) {
      hasRefutedSinceTick = true;
      refutation.refuteInAdvance();
    }
  }

  private long now() {
    return services.context().timers().nowNanos();
  }

  private final class Neighbour implements Probe.Listener {
    private final String name;
    private final ProbeLoop probes;
    private boolean hasAcceptedConnection;
    private boolean isAwaitingLateConnection;

    /** Whether the neighbour answers within the probe interval. */
    private boolean responds;

    /** Whether the last direct ping went unanswered within the probe timeout. */
    private boolean isUsuallyOverdue;

    /** Until this time, the last answer counts as proof that this member can receive packets. */
    private long answerValidUntilNanos = now();

    /** Until this time, the last late answer protects the neighbour from accusations. */
    private long lateUntilNanos = now();

    private boolean wasLastAnswerLate;
    private int answers;

    Neighbour(String name) {
      this.name = name;
      this.probes = new ProbeLoop(services, probeInterval::toNanos, this::member, this);
    }

    /** Returns null if the neighbour has failed or left. */
    private @Nullable Member member() {
      Member member = table.find(name);
      return member == null || member.state().isGone() ? null : member;
    }

    private boolean isGone() {
      return member() == null;
    }

    private boolean hasAnsweredRecently() {
      return answerValidUntilNanos - now() > 0;
    }

    @Override
    public void onOverdue(Member target) {
      responds &= isUsuallyOverdue;
      refuteIfCutOff();
    }

    @Override
    public void onResult(Member target, Result result) {
      isUsuallyOverdue = !(result instanceof Result.Ack);
      switch (result) {
        case Result.Ack _, Result.LateAck _, Result.StreamAck _ -> onAnswer(target);
        case Result.NoAck noAck -> onNoAck(target, noAck.port());
        case Result.NotSent _ -> responds = false;
      }
    }

    private void onAnswer(Member target) {
      responds = true;
      wasLastAnswerLate = false;
      answerValidUntilNanos = now() + failureTimeout.toNanos();
      if (answers++ % ANSWERS_PER_CONNECTION == 0) {
        connect(target);
      }
    }

    @Override
    public void onAckAfterEnd(Member target) {
      wasLastAnswerLate = true;
      answerValidUntilNanos = now() + failureTimeout.toNanos();
      // The protection lasts until the next late ack is due, plus one interval.
      lateUntilNanos = now() + 2 * probeInterval.toNanos();
      membership.onLateAnswer(target);
    }

    private void onNoAck(Member target, PortState port) {
      responds = false;
      boolean isLate = port != PortState.CLOSED && lateUntilNanos - now() > 0;
      // Only regular probes accuse a paused process, so it is accused as often as in Serf.
      if (port == PortState.OPEN || isLate || !atLeastHalfRespond()) {
        return;
      }
      boolean isPortKnown =
          hasAcceptedConnection && !(port == PortState.SILENT && wasLastAnswerLate);
      membership.onProbeFailed(target, isPortKnown ? port : PortState.UNKNOWN);
      if (port == PortState.SILENT && hasAcceptedConnection && !isAwaitingLateConnection) {
        awaitLateConnection(target);
      }
    }

    /**
     * Connects with a longer timeout than a probe, because only the kernel answers for a paused
     * process behind a slow link. The result is known well before the suspicion ends.
     */
    private void awaitLateConnection(Member target) {
      isAwaitingLateConnection = true;
      CompletionHandler<Void> done =
          CompletionHandler.of(
              _ -> onLateConnection(target, true),
              cause -> onLateConnection(target, !(cause instanceof ConnectFailedException)));
      services
          .streamTransport()
          .verifyName(target.address(), name, failureTimeout.dividedBy(2), done);
    }

    private void onLateConnection(Member target, boolean wasAccepted) {
      isAwaitingLateConnection = false;
      if (wasAccepted) {
        membership.onLateAnswer(target);
      }
    }

    private void connect(Member target) {
      CompletionHandler<Void> done =
          CompletionHandler.of(
              _ -> hasAcceptedConnection = true, _ -> hasAcceptedConnection = false);
      services.streamTransport().verifyName(target.address(), name, done);
    }
  }
}
