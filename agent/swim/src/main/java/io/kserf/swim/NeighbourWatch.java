package io.kserf.swim;

import io.kserf.swim.Probe.Result;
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
 */
final class NeighbourWatch {
  private static final int NEIGHBOURS = 4;

  /**
   * A port counts as silent after so many silent probes in a row, without a refutation between
   * them. Shorter interruptions are no failure.
   */
  private static final int MIN_SILENT_PROBES = 2;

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

  /** By name. */
  private Map<String, Neighbour> neighbours = Map.of();

  private int ticks;

  /** At the last tick. */
  private int livingCount;

  NeighbourWatch(Probe.Services services, MemberTable table, MembershipState membership) {
    this.services = services;
    this.table = table;
    this.membership = membership;
  }

  /** Called once in each probe interval. */
  void tick() {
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

  /** The port state that a regular probe may report: never silence, which needs probes in a row. */
  PortState reportablePort(String name, PortState port) {
    Neighbour neighbour = neighbours.get(name);
    boolean hasAcceptedConnection = neighbour != null && neighbour.hasAcceptedConnection;
    return switch (port) {
      case OPEN -> port;
      case CLOSED -> hasAcceptedConnection ? port : PortState.UNKNOWN;
      case SILENT, UNKNOWN -> PortState.UNKNOWN;
    };
  }

  private boolean atLeastHalfRespond() {
    long responding = neighbours.values().stream().filter(other -> other.responds).count();
    return 2 * responding >= neighbours.size();
  }

  private final class Neighbour {
    private final String name;
    private final ProbeLoop probes;
    private boolean hasAcceptedConnection;
    private boolean responds;
    private int silentProbes;
    private long silentIncarnation;
    private int answers;

    Neighbour(String name) {
      this.name = name;
      Duration interval = services.context().timing().probeInterval();
      this.probes = new ProbeLoop(services, interval::toNanos, this::member, this::onResult);
    }

    /** Null if it is gone. */
    private @Nullable Member member() {
      Member member = table.find(name);
      return member == null || member.state().isGone() ? null : member;
    }

    private boolean isGone() {
      return member() == null;
    }

    private void onResult(Member target, Result result) {
      switch (result) {
        case Result.Ack _, Result.LateAck _, Result.StreamAck _ -> onAnswer(target);
        case Result.NoAck noAck -> onNoAck(target, noAck.port());
        case Result.NotSent _ -> responds = false;
      }
    }

    private void onAnswer(Member target) {
      responds = true;
      silentProbes = 0;
      if (answers++ % ANSWERS_PER_CONNECTION == 0) {
        connect(target);
      }
    }

    private void onNoAck(Member target, PortState port) {
      responds = false;
      if (port != PortState.SILENT || target.incarnation() != silentIncarnation) {
        silentProbes = 0;
      }
      if (port == PortState.SILENT) {
        silentIncarnation = target.incarnation();
        silentProbes++;
      }
      // A process that stands still is accused by regular probes only, as often as in Serf.
      if (port != PortState.OPEN && atLeastHalfRespond()) {
        boolean isCertain = port == PortState.CLOSED || silentProbes >= MIN_SILENT_PROBES;
        membership.onProbeFailed(
            target, hasAcceptedConnection && isCertain ? port : PortState.UNKNOWN);
      }
    }

    private void connect(Member target) {
      services
          .streamTransport()
          .verifyName(
              target.address(),
              name,
              new CompletionHandler<>() {
                @Override
                public void succeeded(Void none) {
                  hasAcceptedConnection = true;
                }

                @Override
                public void failed(SwimException cause) {
                  hasAcceptedConnection = false;
                }
              });
    }
  }
}
