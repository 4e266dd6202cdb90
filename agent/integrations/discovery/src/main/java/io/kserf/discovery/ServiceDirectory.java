package io.kserf.discovery;

import io.kserf.node.MembershipPublisher;
import io.kserf.node.Serf;
import io.kserf.serf.SerfException;
import io.kserf.serf.SerfMember;
import io.kserf.spectator.Spectator;
import io.kserf.spectator.SpectatorConfig;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

/**
 * Tracks which members of a cluster offer which services.
 *
 * <pre>{@code
 * try (var directory = ServiceDirectory.of(serf)) {
 *   directory.watch(ServiceSelector.named("orders"), endpoints -> balancer.use(endpoints));
 *   ...
 * }
 * }</pre>
 *
 * <p>If the cluster becomes unreachable, the last known endpoints are kept. This class is
 * thread-safe.
 */
public final class ServiceDirectory implements AutoCloseable {
  private final List<Runnable> watches = new ArrayList<>(); // guarded by this
  private volatile List<SerfMember> members = List.of();
  private volatile Runnable stop = () -> {};

  private ServiceDirectory() {}

  /** Follows the cluster of this member. Closing the directory does not close the member. */
  public static ServiceDirectory of(Serf serf) {
    var directory = new ServiceDirectory();
    CompletableFuture<Void> end = directory.follow(serf.members(), serf.watchMembers());
    directory.stop = () -> end.cancel(false);
    return directory;
  }

  /**
   * Follows a cluster without joining it. Blocks until a seed has responded or all seeds have
   * failed. In the latter case, the seeds are retried in the background, and the directory is empty
   * until one responds.
   */
  public static ServiceDirectory spectate(SpectatorConfig config) {
    Spectator spectator = start(config);
    var directory = new ServiceDirectory();
    var _ = directory.follow(spectator.members(), spectator.watchMembers());
    directory.stop = spectator::close;
    return directory;
  }

  private static Spectator start(SpectatorConfig config) {
    try {
      return Spectator.start(config);
    } catch (SerfException e) {
      // If the seeds keep failing, the spectator logs the reason.
      return Spectator.startInBackground(config);
    }
  }

  private CompletableFuture<Void> follow(List<SerfMember> first, MembershipPublisher changes) {
    update(first);
    return changes.subscribe(cluster -> update(cluster.members()));
  }

  private synchronized void update(List<SerfMember> current) {
    members = current;
    watches.forEach(Runnable::run);
  }

  /** Returns the endpoints of a service from memory. */
  public List<ServiceEndpoint> find(ServiceSelector service) {
    return service.select(members);
  }

  /** Returns the sorted values of the {@code service} tag of all alive members. */
  public List<String> serviceNames() {
    return members.stream()
        .filter(SerfMember::isAlive)
        .map(member -> member.tag(ServiceSelector.SERVICE_TAG))
        .filter(name -> !name.isEmpty())
        .distinct()
        .sorted()
        .toList();
  }

  /**
   * Calls the listener with the endpoints of a service, now and after each change, until the
   * directory is closed. Calls do not overlap, and the listener must not block.
   */
  public synchronized void watch(
      ServiceSelector service, Consumer<? super List<ServiceEndpoint>> listener) {
    var last = new AtomicReference<List<ServiceEndpoint>>();
    Runnable watch =
        () -> {
          List<ServiceEndpoint> endpoints = find(service);
          if (!endpoints.equals(last.getAndSet(endpoints))) {
            listener.accept(endpoints);
          }
        };
    watch.run();
    watches.add(watch);
  }

  @Override
  public void close() {
    stop.run();
  }
}
