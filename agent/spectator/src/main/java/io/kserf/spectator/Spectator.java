package io.kserf.spectator;

import io.kserf.node.MembershipPublisher;
import io.kserf.node.SerfEvents;
import io.kserf.node.address.ResolvedSeeds;
import io.kserf.node.publishing.ChangeNotifier;
import io.kserf.node.publishing.EventDispatcher;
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
 * Follows a cluster without joining it. It asks one member after the other for its state, as
 * members do among each other, and appears nowhere:
 *
 * <pre>{@code
 * try (var spectator = Spectator.of(List.of("consul.example.com:8301"))) {
 *   spectator.watchMembers().subscribe(cluster -> show(cluster.alive()));
 *   spectator.events().subscribe(event -> log(event));
 *   ...
 * }
 * }</pre>
 *
 * <p>What it knows is as old as the last answer, see {@link #age}. If no member answers any more,
 * it keeps that, and goes on trying. Thread-safe.
 */
public final class Spectator implements AutoCloseable {
  /** Before another member is asked about a failure, or instead of one that is silent. */
  private static final Duration SHORT_PAUSE = Duration.ofMillis(500);

  /**
   * After so many members in a row that did not answer, only the seeds may be within reach, through
   * a tunnel for instance. Then others are tried only now and then.
   */
  private static final int MAX_SILENT = 3;

  /** While only seeds answer, another member is tried once in so many turns. */
  private static final int RETRY_TURNS = 20;

  private final SpectatorConfig config;
  private final StateReader stateReader;
  private final EventDispatcher events;
  private final ChangeNotifier membership;
  private final SpectatedCluster cluster;
  private final Thread thread;

  // This object's thread only.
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
    cluster = new SpectatedCluster(config.system(), events::publish);
    thread = Thread.ofVirtual().name("kserf-spectator").unstarted(this::run);
  }

  /** As {@link #start} with the default config. */
  public static Spectator of(Collection<String> seeds) {
    return start(SpectatorConfig.of(seeds));
  }

  /**
   * Returns when the first seed has answered.
   *
   * @throws SerfException if none does, with the reason for each
   */
  public static Spectator start(SpectatorConfig config) {
    var spectator = new Spectator(config);
    spectator.askSeeds();
    spectator.thread.start();
    return spectator;
  }

  /** Returns at once, and tries the seeds until one answers. Until then there are no members. */
  public static Spectator startInBackground(SpectatorConfig config) {
    var spectator = new Spectator(config);
    spectator.thread.start();
    return spectator;
  }

  /** All known members in every status, by name. Returns the same list until the next answer. */
  public List<SerfMember> members() {
    return members;
  }

  /** How long ago the last member has answered, or since the start if none has. */
  public Duration age() {
    return Duration.ofNanos(System.nanoTime() - lastAnswerNanos);
  }

  /**
   * Since when no member has answered, and why. Empty as long as they answer, and until the seeds
   * were tried once.
   */
  public Optional<SerfException> outage() {
    return outage;
  }

  /** Publishes the members: the current state first, then each change. */
  public MembershipPublisher watchMembers() {
    return new MembershipPublisher(membership, this::members);
  }

  /**
   * Events of members and users. The first subscriber gets those since the start, too, and the
   * first of them is the join of all members that were there. Queries cannot be seen.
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
      // Closed.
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
    membership.signalChange();
  }
}
