package io.kserf.spectator;

import static java.util.Objects.requireNonNull;

import io.kserf.node.address.ResolvedSeeds;
import io.kserf.serf.SerfException;
import io.kserf.swim.Address;
import io.kserf.swim.MalformedMessageException;
import io.kserf.swim.membership.JoinTarget;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;

/**
 * Compares how the members of a cluster see it, without joining. It queries every member that any
 * other member lists. This class is thread-safe.
 */
public final class ViewCollector {
  /** The maximum number of members that are queried concurrently. */
  private static final int MAX_CONNECTIONS = 32;

  /**
   * Differences shorter than this are ignored, because updates may still be propagating. That
   * normally takes a second or two, but occasionally lasts until the next push/pull.
   */
  private static final Duration PATIENCE = Duration.ofSeconds(20);

  private static final Duration PAUSE = Duration.ofSeconds(2);

  private final SpectatorConfig config;
  private final StateReader stateReader;

  public ViewCollector(SpectatorConfig config) {
    this.config = config;
    stateReader = new StateReader(config);
  }

  /**
   * Blocks until all members agree, or until a difference has lasted for 20 seconds.
   *
   * @throws SerfException if no member answers, with the reason for each seed
   */
  public ViewComparison compare() throws InterruptedException {
    long start = System.nanoTime();
    var peers = new HashMap<Address, String>();
    ViewComparison comparison = askAll(peers);
    Set<String> disputed = comparison.disputed();
    while (!disputed.isEmpty() && System.nanoTime() - start < PATIENCE.toNanos()) {
      Thread.sleep(PAUSE);
      comparison = askAll(peers);
      disputed.retainAll(comparison.disputed());
    }
    // In a large cluster, some update may always be in flight.
    return comparison.limitedTo(disputed);
  }

  /**
   * Queries each member once.
   *
   * @param peers the names of the members that answered in the previous round, by address. They are
   *     kept because members soon forget the addresses of failed members. The map is updated to the
   *     members that answer in this round
   */
  private ViewComparison askAll(Map<Address, String> peers) {
    List<ResolvedSeeds> resolved =
        ResolvedSeeds.resolveEach(config.seeds(), config.system().defaultPort());
    resolved.forEach(
        seed ->
            seed.targets().forEach(target -> peers.putIfAbsent(target.address(), target.name())));
    var views = new ConcurrentHashMap<Address, PeerView>();
    var failures = new ConcurrentHashMap<Address, String>();
    var asked = new HashSet<Address>();
    while (!asked.containsAll(peers.keySet())) {
      var next = new HashSet<>(peers.keySet());
      next.removeAll(asked);
      ask(next, views, failures);
      asked.addAll(next);
      views.values().forEach(view -> view.names().forEach(peers::putIfAbsent));
    }
    if (views.isEmpty()) {
      var reasons = new HashSet<String>();
      resolved.forEach(seed -> reasons.addAll(seed.failures()));
      failures.forEach((address, reason) -> reasons.add(address + ": " + reason));
      throw new SerfException(String.join("; ", reasons));
    }
    var comparison = ViewComparison.of(views, failures, peers);
    peers.keySet().retainAll(views.keySet());
    var silent = new TreeMap<>(comparison.silent());
    for (int i = 0; i < config.seeds().size(); i++) {
      ResolvedSeeds seed = resolved.get(i);
      if (seed.targets().stream()
          .noneMatch(
              target ->
                  views.containsKey(target.address()) || isListed(target, comparison.groups()))) {
        silent.put(config.seeds().get(i), reason(seed, failures));
      }
    }
    return new ViewComparison(comparison.groups(), silent, comparison.notes());
  }

  /** Returns whether the members account for a seed, either as a live member or by name as gone. */
  private static boolean isListed(JoinTarget seed, List<ViewComparison.Group> groups) {
    return groups.stream()
        .anyMatch(
            group ->
                group.alive().containsValue(seed.address())
                    || group.views().values().stream()
                        .anyMatch(view -> view.gone().containsKey(seed.name())));
  }

  private static String reason(ResolvedSeeds seed, Map<Address, String> failures) {
    return seed.targets().isEmpty()
        ? String.join("; ", seed.failures())
        : requireNonNull(failures.get(seed.targets().getFirst().address()));
  }

  private void ask(
      Set<Address> peers, Map<Address, PeerView> views, Map<Address, String> failures) {

    // Equal views are shared, because a thousand copies of a large view would exhaust the heap.
    var distinctViews = new ConcurrentHashMap<PeerView, PeerView>();
    var connections = new Semaphore(MAX_CONNECTIONS);
    try (var executor = Executors.newVirtualThreadPerTaskExecutor()) {
      for (Address peer : peers) {
        executor.execute(
            () -> {
              connections.acquireUninterruptibly();
              try {
                var view = PeerView.of(config.system(), stateReader.read(peer));
                views.put(peer, distinctViews.computeIfAbsent(view, _ -> view));
              } catch (SerfException | MalformedMessageException e) {
                failures.put(peer, String.valueOf(e.getMessage()));
              } finally {
                connections.release();
              }
            });
      }
    }
  }
}
