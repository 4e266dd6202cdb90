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
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The services of a cluster: which members offer them now, and word of every change.
 *
 * <pre>{@code
 * try (var directory = ServiceDirectory.of(serf)) {
 *   directory.watch(ServiceSelector.named("orders"), endpoints -> balancer.use(endpoints));
 *   ...
 * }
 * }</pre>
 *
 * <p>If the cluster can no longer be seen, the last endpoints stay. Thread-safe.
 */
public final class ServiceDirectory implements AutoCloseable {
  private final List<Watch> watches = new ArrayList<>(); // guarded by this
  private volatile List<SerfMember> members = List.of();
  private volatile Runnable stop = () -> {};

  private ServiceDirectory() {}

  /** Follows the cluster of this member, which stays open when the directory is closed. */
  public static ServiceDirectory of(Serf serf) {
    var directory = new ServiceDirectory();
    CompletableFuture<Void> end = directory.follow(serf.members(), serf.watchMembers());
    directory.stop = () -> end.cancel(false);
    return directory;
  }

  /**
   * Follows a cluster without joining it. Blocks until a seed has answered or all have failed; then
   * it tries them again in the background, and the directory is empty until one answers.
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
      // If the seeds still do not answer, the log will say why.
      return Spectator.startInBackground(config);
    }
  }

  private CompletableFuture<Void> follow(List<SerfMember> first, MembershipPublisher changes) {
    update(first);
    return changes.subscribe(cluster -> update(cluster.members()));
  }

  private synchronized void update(List<SerfMember> current) {
    members = current;
    watches.forEach(watch -> watch.update(current));
  }

  /** The endpoints of a service, from memory. */
  public List<ServiceEndpoint> find(ServiceSelector service) {
    return service.select(members);
  }

  /** The names of all services that alive members have in the tag {@code service}, sorted. */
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
   * Calls the listener with the endpoints of a service: now, and after each change until the
   * directory is closed. One call at a time; the listener must not block.
   */
  public synchronized void watch(
      ServiceSelector service, Consumer<? super List<ServiceEndpoint>> listener) {
    var watch = new Watch(service, listener);
    watch.update(members);
    watches.add(watch);
  }

  @Override
  public void close() {
    stop.run();
  }

  private static final class Watch {
    private final ServiceSelector service;
    private final Consumer<? super List<ServiceEndpoint>> listener;
    private @Nullable List<ServiceEndpoint> last;

    Watch(ServiceSelector service, Consumer<? super List<ServiceEndpoint>> listener) {
      this.service = service;
      this.listener = listener;
    }

    void update(List<SerfMember> members) {
      List<ServiceEndpoint> endpoints = service.select(members);
      if (!endpoints.equals(last)) {
        last = endpoints;
        listener.accept(endpoints);
      }
    }
  }
}
