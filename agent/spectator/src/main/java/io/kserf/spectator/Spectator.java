package io.kserf.spectator;

import io.kserf.node.MembershipPublisher;
import io.kserf.node.SerfEvents;
import io.kserf.node.address.ResolvedSeeds;
import io.kserf.node.publishing.ChangeNotifier;
import io.kserf.node.publishing.EventDispatcher;
import io.kserf.serf.ClusterEvent;
import io.kserf.serf.SerfException;
import io.kserf.serf.SerfMember;
import io.kserf.swim.Address;
import io.kserf.swim.Log.Level;
import io.kserf.swim.MalformedMessageException;
import io.kserf.swim.membership.JoinTarget;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * Follows a cluster without joining it. The spectator requests the state of one member after
 * another with a push/pull, and appears in no member list:
 *
 * <pre>{@code
 * try (var spectator = Spectator.of(List.of("consul.example.com:8301"))) {
 *   spectator.watchMembers().subscribe(cluster -> show(cluster.alive()));
 *   spectator.events().subscribe(event -> log(event));
 *   ...
 * }
 * }</pre>
 *
 * <p>The state is as old as the last answer; see {@link #age}. If no member answers, the spectator
 * keeps the last state and continues to try. This class is thread-safe.
 */
public final class Spectator implements AutoCloseable {
  /**
   * The pause before confirming a change, or before trying another member instead of a silent one.
   */
  private static final Duration SHORT_PAUSE = Duration.ofMillis(500);

  /**
   * If this many members in a row are silent, only the seeds may be reachable, for example through
   * a tunnel. Other members are then tried only occasionally.
   */
  private static final int MAX_SILENT = 3;

  /** While only seeds answer, another member is tried once in this many turns. */
  private static final int RETRY_TURNS = 20;

  private final SpectatorConfig config;
  private final StateReader stateReader;
  private final EventDispatcher events;
  private final ChangeNotifier membership;
  private final SpectatedCluster cluster;
  private final Thread thread;

  // Only the spectator's thread uses these fields.
  private final List<ClusterEvent> pendingEvents = new ArrayList<>();
  private int silentInARow;
  private int turnsWithSeedsOnly;

  private volatile List<SerfMember> members = List.of();
  private volatile long lastAnswerNanos = System.nanoTime();
  private volatile Optional<SerfException> outage = Optional.empty();

  private Spectator(SpectatorConfig config) {
    this.config = config;
    stateReader = new StateReader(config);
    events = new EventDispatcher("a spectated cluster", Runnable::run, config.log());
    membership = new ChangeNotifier("a spectated cluster", config.log());
    cluster = new SpectatedCluster(config.system(), pendingEvents::add);
    thread = Thread.ofVirtual().name("kserf-spectator").unstarted(this::run);
  }

  /** Starts a spectator with the default configuration; see {@link #start}. */
  public static Spectator of(Collection<String> seeds) {
    return start(SpectatorConfig.of(seeds));
  }

  /**
   * Starts a spectator, and returns once a seed has answered.
   *
   * @throws SerfException if no seed answers, with the reason for each
   */
  public static Spectator start(SpectatorConfig config) {
    var spectator = new Spectator(config);
    spectator.askSeeds();
    spectator.thread.start();
    return spectator;
  }

  /** Starts a spectator and returns immediately. The member list is empty until a seed answers. */
  public static Spectator startInBackground(SpectatorConfig config) {
    var spectator = new Spectator(config);
    spectator.thread.start();
    return spectator;
  }

  /**
   * Returns all known members, whatever their status, sorted by name. The list changes only when a
   * member answers.
   */
  public List<SerfMember> members() {
    return members;
  }

  /** Returns the time since the last answer, or since the start if no member has answered. */
  public Duration age() {
    return Duration.ofNanos(System.nanoTime() - lastAnswerNanos);
  }

  /**
   * Returns an error that says since when, and why, no member has answered. It is empty while
   * members answer, and until the seeds have been tried once.
   */
  public Optional<SerfException> outage() {
    return outage;
  }

  /** Returns a publisher of the members, which sends the current state and then each change. */
  public MembershipPublisher watchMembers() {
    return new MembershipPublisher(membership, this::members);
  }

  /**
   * Returns a publisher of member events and user events. The first subscriber also gets the events
   * since the start, beginning with a join of all existing members. Queries are not visible. When
   * an event arrives, {@link #members} already includes the change.
   */
  public SerfEvents events() {
    return new SerfEvents(events);
  }

  @Override
  public void close() {
    thread.interrupt();
    events.close();
    membership.close();
  }

  private void run() {
    try {
      if (members.isEmpty()) {
        askNext();
      }
      while (true) {
        boolean isPeerSilent = silentInARow > 0 && silentInARow < MAX_SILENT;
        boolean isUrgent = outage.isEmpty() && (isPeerSilent || cluster.isUncertain());
        Thread.sleep(isUrgent ? SHORT_PAUSE : config.interval());
        askNext();
      }
    } catch (InterruptedException e) {
      // The spectator was closed.
    }
  }

  private void askNext() {
    boolean isPeerDue =
        silentInARow < MAX_SILENT || outage.isPresent() || ++turnsWithSeedsOnly % RETRY_TURNS == 0;
    if (isPeerDue && !members.isEmpty()) {
      silentInARow = askPeer() ? 0 : silentInARow + 1;
      if (silentInARow < MAX_SILENT) {
        return;
      }
    }
    try {
      askSeeds();
    } catch (SerfException e) {
      if (outage.isEmpty() && !thread.isInterrupted()) {
        String description = describeOutage(e);
        outage = Optional.of(new SerfException(description, e));
        config.log().log(Level.WARN, () -> "kserf: " + description);
      }
    }
  }

  /** Returns whether the next member answered. */
  private boolean askPeer() {
    try {
      Optional<Address> peer = cluster.nextPeer();
      peer.ifPresent(this::ask);
      return peer.isPresent();
    } catch (SerfException e) {
      config.log().log(Level.DEBUG, () -> "kserf: " + e.getMessage());
      return false;
    }
  }

  private String describeOutage(SerfException cause) {
    return members.isEmpty()
        ? "no member has answered yet: " + cause.getMessage()
        : "no member has answered since %s (showing the last known state): %s"
            .formatted(
                Instant.now().minus(age()).truncatedTo(ChronoUnit.SECONDS), cause.getMessage());
  }

  /**
   * Tries the seeds until one answers.
   *
   * @throws SerfException if no seed answers, with the reason for each
   */
  private void askSeeds() {
    ResolvedSeeds resolved = ResolvedSeeds.resolve(config.seeds(), config.system().defaultPort());
    var failures = new ArrayList<>(resolved.failures());
    for (JoinTarget seed : resolved.targets()) {
      try {
        ask(seed.address());
        return;
      } catch (SerfException e) {
        failures.add(String.valueOf(e.getMessage()));
      }
    }
    throw new SerfException(String.join("; ", failures));
  }

  private void ask(Address peer) {
    try {
      cluster.onAnswer(peer, stateReader.read(peer));
    } catch (SerfException | MalformedMessageException e) {
      throw new SerfException(peer + ": " + e.getMessage(), e);
    }
    members = cluster.members();
    lastAnswerNanos = System.nanoTime();
    if (outage.isPresent()) {
      outage = Optional.empty();
      config.log().log(Level.INFO, () -> "kserf: members are answering again");
    }
    pendingEvents.forEach(events::publish);
    pendingEvents.clear();
    membership.signalChange();
  }
}
