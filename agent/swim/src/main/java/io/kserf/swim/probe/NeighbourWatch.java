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
 * Probes the next {@value #NEIGHBOURS} members on a ring in each probe interval. All members form
 * the same ring, so each is watched by {@value #NEIGHBOURS} others, which notice its failure within
 * one interval. Random probes alone would take a second on average, and now and then five.
 * HashiCorp's members are on the ring, too, but watch no neighbours.
 *
 * <p>That a neighbour's port is closed or silent counts only if it has accepted a connection
 * before, and if at least half of the neighbours respond. Otherwise a firewall or this member's own
 * network may be the cause.
 *
 * <p>Late is not dead. Two rules keep a member behind a slow link from failing:
 *
 * <ul>
 *   <li>An ack or an accepted connection counts even after its probe has ended. A neighbour that
 *       answers late is not accused, and other members are told if they suspect it.
 *   <li>If no neighbour answers in time, this member's own link is probably slow or down, and
 *       others are about to suspect this member. It refutes in advance, once in each probe
 *       interval, because the refutation then has to cross the link only one way. It stops if no
 *       answer at all has arrived for the failure timeout, so that a member that can only send does
 *       fail.
 * </ul>
 */
public final class NeighbourWatch {
  private static final int NEIGHBOURS = 4;

  /** After so many answers a connection is tried, since firewalls change. */
  private static final int ANSWERS_PER_CONNECTION = 30;

  /**
   * Neighbours are searched at least this often: if one member leaves and another one joins between
   * two ticks, their number does not change.
   */
  private static final int TICKS_PER_SEARCH = 30;

  private final Probe.Services services;
  private final MemberTable table;
  private final MembershipState membership;
  private final Refutation refutation;
  private final Duration probeInterval;
  private final Duration failureTimeout;

  /** By name. */
  private Map<String, Neighbour> neighbours = Map.of();

  private int ticks;
  private boolean hasRefutedSinceTick;

  /** At the last tick. */
  private int livingCount;

  NeighbourWatch(
      Probe.Services services,
      MemberTable table,
      MembershipState membership,
      Refutation refutation) {
    this.services = services;
    this.table = table;
    this.membership = membership;
    this.refutation = refutation;
    this.probeInterval = services.context().timing().probeInterval();
    this.failureTimeout = services.context().detection().failureTimeout();
  }

  /** Called once in each probe interval. */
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

  /** The port state that a regular probe may report: silence is reported only by this class. */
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

    /** Whether it answers within the probe interval. */
    private boolean responds;

    /** Whether its last answer needed more than the direct ping and the probe timeout. */
    private boolean isUsuallyOverdue;

    /** Until when its last answer, however late, shows that this member can receive. */
    private long answerValidUntilNanos = now();

    /** Until when its last late answer protects it from accusations. */
    private long lateUntilNanos = now();

    private int answers;

    Neighbour(String name) {
      this.name = name;
      this.probes = new ProbeLoop(services, probeInterval::toNanos, this::member, this);
    }

    /** Null if it is gone. */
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
      answerValidUntilNanos = now() + failureTimeout.toNanos();
      if (answers++ % ANSWERS_PER_CONNECTION == 0) {
        connect(target);
      }
    }

    @Override
    public void onAckAfterEnd(Member target) {
      answerValidUntilNanos = now() + failureTimeout.toNanos();
      // Until the next late ack is due, with one interval to spare.
      lateUntilNanos = now() + 2 * probeInterval.toNanos();
      membership.onLateAnswer(target);
    }

    private void onNoAck(Member target, PortState port) {
      responds = false;
      boolean isLate = port != PortState.CLOSED && lateUntilNanos - now() > 0;
      // A paused process is accused by regular probes only, as often as in Serf.
      if (port == PortState.OPEN || isLate || !atLeastHalfRespond()) {
        return;
      }
      membership.onProbeFailed(target, hasAcceptedConnection ? port : PortState.UNKNOWN);
      if (port == PortState.SILENT && hasAcceptedConnection && !isAwaitingLateConnection) {
        awaitLateConnection(target);
      }
    }

    /**
     * Connects with more patience than a probe has: behind a slow link, only the kernel of a paused
     * process answers. The outcome is known well before the suspicion ends.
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
