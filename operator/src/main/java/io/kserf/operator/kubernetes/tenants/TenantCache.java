package io.kserf.operator.kubernetes.tenants;

import static io.kserf.operator.common.resources.ResourceNames.nameOf;
import static io.kserf.operator.common.resources.ResourceNames.versionOf;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.kserf.operator.common.leadership.Leadership;
import io.kserf.operator.common.resources.TenantLimits;
import io.kserf.operator.kubernetes.apiserver.ApiServerErrors;
import io.kserf.operator.kubernetes.watches.Fields;
import io.kserf.operator.kubernetes.watches.ListWatch;
import io.kserf.operator.kubernetes.watches.StreamingClient;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The objects of one kind that the operator works on. Thread-safe.
 *
 * <ul>
 *   <li>An object is <i>admitted</i> to the cache only while it needs work, and only up to a limit
 *       for each namespace.
 *   <li>Further objects form the namespace's <i>backlog</i>, which stays in the API server and
 *       costs no memory. While there is a backlog, new objects join it, so that none overtakes
 *       another.
 *   <li>A <i>scan</i> lists one namespace. It admits the oldest objects for which there is room,
 *       and reports the limit in the status of the others. It also finds objects that need work at
 *       a later time, such as a finished event with a time to live.
 * </ul>
 */
final class TenantCache<P extends HasMetadata> implements ListWatch.Listener<P>, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(TenantCache.class);

  /** A scan pauses for this many times as long as its list has taken, which bounds its CPU time. */
  private static final int PAUSE_FACTOR = 20;

  private static final Duration MIN_PAUSE = Duration.ofSeconds(1);
  private static final Duration MAX_PAUSE = Duration.ofMinutes(1);

  /** The most reports after one list, as a multiple of the limit. */
  private static final int REPORTS_FACTOR = 2;

  private final StreamingClient<P> objects;
  private final int limit;
  private final Owner<P> owner;
  private final Leadership leadership;
  private final Clock clock;
  private final Map<String, Tenant> tenants = new HashMap<>(); // guarded by this
  private boolean isClosed; // guarded by this

  /** The controller. Only {@link #settle} may block. */
  interface Owner<P> {
    /** From when on an object needs work; {@link Instant#MAX} if it never will. */
    Instant dueAt(P object);

    Comparator<P> order();

    /** Called when an object is admitted, when its spec changes, and when it leaves the cache. */
    void onChange(ResourceID id, boolean isAdmitted);

    /** False for an object that is invalid, or that needs only one last request. */
    boolean needsPlace(P object);

    boolean isSettled(P object);

    /** Reports the limit in the status of an object that is not admitted, or sends that request. */
    void settle(P object);
  }

  /** One namespace. The lock of the cache guards its fields. */
  private final class Tenant {
    final String namespace;
    final Map<String, P> admitted = new HashMap<>();
    boolean hasBacklog;

    /** Whether the watch has added to the backlog since the last scan started. */
    boolean hasBacklogGrown;

    /** The name of the object that a scan is reading, and that may pass the backlog. */
    String reserved = "";

    /** Only the scanner uses this field. */
    boolean isBacklogLogged;

    Instant nextScan = Instant.MAX;
    @Nullable Thread scanner;

    Tenant(String namespace) {
      this.namespace = namespace;
    }

    boolean hasRoom() {
      return admitted.size() < limit;
    }
  }

  /** What a list has found among the objects of one namespace that are not admitted. */
  private final class Backlog {
    final TreeSet<P> oldest = new TreeSet<>(owner.order());
    final List<P> unsettled = new ArrayList<>();
    int size;
    Instant nextDue = Instant.MAX;
    private final int maxUnsettled;

    Backlog(int maxUnsettled) {
      this.maxUnsettled = maxUnsettled;
    }

    void add(P object) {
      var due = owner.dueAt(object);
      if (due.isAfter(clock.instant())) {
        nextDue = due.isBefore(nextDue) ? due : nextDue;
        return;
      }
      if (unsettled.size() < maxUnsettled && !owner.isSettled(object)) {
        unsettled.add(object);
      }
      if (owner.needsPlace(object)) {
        oldest.add(object);
        if (++size > limit) {
          oldest.removeLast();
        }
      }
    }

    P takeOldest() {
      var object = oldest.removeFirst();
      unsettled.removeIf(other -> nameOf(other).equals(nameOf(object)));
      size--;
      return object;
    }
  }

  TenantCache(
      StreamingClient<P> objects, int limit, Owner<P> owner, Leadership leadership, Clock clock) {
    this.objects = objects;
    this.limit = limit;
    this.owner = owner;
    this.leadership = leadership;
    this.clock = clock;
  }

  synchronized Optional<P> get(ResourceID id) {
    var tenant = tenants.get(id.getNamespace().orElseThrow());
    return Optional.ofNullable(tenant == null ? null : tenant.admitted.get(id.getName()));
  }

  synchronized List<P> list(String namespace) {
    return tenants.get(namespace) instanceof Tenant tenant
        ? List.copyOf(tenant.admitted.values())
        : List.of();
  }

  synchronized List<P> list() {
    return tenants.values().stream().flatMap(tenant -> tenant.admitted.values().stream()).toList();
  }

  synchronized boolean hasBacklog(String namespace) {
    return tenants.get(namespace) instanceof Tenant tenant && tenant.hasBacklog;
  }

  /**
   * Stores the result of a write. The object stays even if it needs no more work, until the watch
   * has caught up: otherwise an older version from the watch would be admitted again.
   */
  synchronized void onWritten(P object) {
    var outdated =
        get(ResourceID.fromResource(object)).filter(held -> versionOf(held) < versionOf(object));
    if (outdated.isPresent() && Fields.omittedFrom(object).isEmpty()) {
      admit(tenant(object.getMetadata().getNamespace()), object);
    }
  }

  @Override
  public synchronized void onChange(P object, boolean isDeleted) {
    var tenant = tenant(object.getMetadata().getNamespace());
    var held = tenant.admitted.get(nameOf(object));
    if (held != null && versionOf(held) > versionOf(object)) {
      return;
    }
    boolean isReserved = tenant.reserved.equals(nameOf(object));
    if (isReserved) {
      tenant.reserved = "";
    }
    var due = isDeleted ? Instant.MAX : owner.dueAt(object);
    if (due.isAfter(clock.instant())) {
      remove(tenant, object);
      scheduleScan(tenant, due);
    } else if (held == null ? !owner.needsPlace(object) : Fields.omittedFrom(object).isPresent()) {
      remove(tenant, object);
      scheduleScan(tenant, owner.isSettled(object) ? Instant.MAX : due);
    } else if (held != null || (tenant.hasRoom() && (isReserved || !tenant.hasBacklog))) {
      admit(tenant, object);
    } else {
      tenant.hasBacklog = true;
      tenant.hasBacklogGrown = true;
      scheduleScan(tenant, tenant.hasRoom() || !owner.isSettled(object) ? due : Instant.MAX);
    }
  }

  private void admit(Tenant tenant, P object) {
    var previous = tenant.admitted.put(nameOf(object), object);
    if (previous == null
        || !previous.getMetadata().getUid().equals(object.getMetadata().getUid())
        || !previous.getMetadata().getGeneration().equals(object.getMetadata().getGeneration())) {
      owner.onChange(ResourceID.fromResource(object), true);
    }
  }

  private void remove(Tenant tenant, P object) {
    if (tenant.admitted.remove(nameOf(object)) != null) {
      owner.onChange(ResourceID.fromResource(object), false);
      if (tenant.hasBacklog) {
        scheduleScan(tenant, Instant.EPOCH);
      }
    }
  }

  /** A list is sorted by name, so nothing is admitted until the list is complete. */
  @Override
  public long relist(StreamingClient<P> source) {
    var gone = new HashSet<ResourceID>();
    list().stream()
        .filter(held -> source.covers(held.getMetadata().getNamespace()))
        .forEach(held -> gone.add(ResourceID.fromResource(held)));
    var backlogs = new HashMap<String, Backlog>();
    long version =
        source.list(
            object -> {
              if (gone.remove(ResourceID.fromResource(object))) {
                onChange(object, false);
              } else {
                backlogs
                    .computeIfAbsent(object.getMetadata().getNamespace(), _ -> new Backlog(1))
                    .add(object);
              }
            });
    synchronized (this) {
      gone.forEach(id -> get(id).ifPresent(held -> onChange(held, true)));
      backlogs.forEach(
          (namespace, backlog) -> {
            var nextScan = backlog.unsettled.isEmpty() ? backlog.nextDue : Instant.EPOCH;
            while (!backlog.oldest.isEmpty() && tenant(namespace).hasRoom()) {
              onChange(backlog.takeOldest(), false);
            }
            var tenant = tenant(namespace);
            tenant.hasBacklog |= backlog.size > 0;
            tenant.hasBacklogGrown |= backlog.size > 0;
            scheduleScan(tenant, nextScan);
          });
    }
    return version;
  }

  private Tenant tenant(String namespace) {
    return tenants.computeIfAbsent(namespace, Tenant::new);
  }

  /** Scans a namespace at this time or earlier. Forgets a namespace that has nothing to do. */
  private synchronized void scheduleScan(Tenant tenant, Instant time) {
    if (time.isBefore(tenant.nextScan) && !isClosed) {
      tenant.nextScan = time;
      if (tenant.scanner == null) {
        tenant.scanner =
            Thread.ofVirtual().name("scan-" + tenant.namespace).start(() -> runScans(tenant));
      }
      notifyAll();
    } else if (tenant.scanner == null && tenant.admitted.isEmpty()) {
      tenants.remove(tenant.namespace);
    }
  }

  private void runScans(Tenant tenant) {
    try {
      while (awaitScan(tenant)) {
        try {
          scan(tenant);
        } catch (RuntimeException e) {
          LOG.warn(
              "{} in namespace {}: {}; trying again",
              objects,
              tenant.namespace,
              ApiServerErrors.of(e));
          scheduleScan(tenant, Instant.EPOCH);
          Thread.sleep(TenantController.LONGEST_RETRY);
        }
      }
    } catch (InterruptedException _) {
      // The cache was closed.
    }
  }

  /** Returns false if no scan is scheduled. */
  private synchronized boolean awaitScan(Tenant tenant) throws InterruptedException {
    while (!tenant.nextScan.equals(Instant.MAX) && !isClosed) {
      var delay = Duration.between(clock.instant(), tenant.nextScan);
      if (!delay.isPositive() && leadership.leads()) {
        tenant.nextScan = Instant.MAX;
        tenant.hasBacklogGrown = false;
        return true;
      }
      wait((delay.isPositive() ? delay : Leadership.RECHECK_INTERVAL).toMillis() + 1);
    }
    tenant.scanner = null;
    scheduleScan(tenant, Instant.MAX);
    return false;
  }

  private void scan(Tenant tenant) throws InterruptedException {
    long start = System.nanoTime();
    var backlog = new Backlog(REPORTS_FACTOR * limit);
    objects
        .inNamespace(tenant.namespace)
        .list(
            object -> {
              if (get(ResourceID.fromResource(object)).isEmpty()) {
                backlog.add(object);
              }
            });
    if (backlog.size > limit && !tenant.isBacklogLogged) {
      LOG.warn(
          "{} {} of namespace {} wait, because its limit is {}",
          backlog.size,
          objects,
          tenant.namespace,
          limit);
    }
    tenant.isBacklogLogged = backlog.size > limit;
    long listed = System.nanoTime();
    long end =
        listed
            + Math.clamp(PAUSE_FACTOR * (listed - start), MIN_PAUSE.toNanos(), MAX_PAUSE.toNanos());
    do {
      admitOldest(tenant, backlog);
      if (!backlog.unsettled.isEmpty() && leadership.leads()) {
        scheduleScan(tenant, Instant.EPOCH);
        owner.settle(backlog.unsettled.removeLast());
      }
      Thread.sleep(TenantLimits.PACE);
    } while (System.nanoTime() - end < 0);
    scheduleScan(tenant, backlog.unsettled.isEmpty() ? backlog.nextDue : Instant.EPOCH);
  }

  /**
   * Each object is read again, because the watch has ignored its changes since the list. If the
   * watch reports the object during that read, the watch decides.
   */
  private void admitOldest(Tenant tenant, Backlog backlog) {
    while (reserveOldest(tenant, backlog) instanceof String name) {
      var current = objects.inNamespace(tenant.namespace).get(name);
      synchronized (this) {
        if (tenant.reserved.equals(name) && !tenant.admitted.containsKey(name)) {
          current.ifPresent(object -> onChange(object, false));
        }
        tenant.reserved = "";
      }
    }
  }

  /** Returns null if there is no room, or nothing to admit. */
  private synchronized @Nullable String reserveOldest(Tenant tenant, Backlog backlog) {
    if (tenant.hasRoom() && !backlog.oldest.isEmpty()) {
      tenant.reserved = nameOf(backlog.takeOldest());
      return tenant.reserved;
    }
    tenant.hasBacklog = backlog.size > 0 || tenant.hasBacklogGrown;
    if (tenant.hasBacklog && tenant.hasRoom()) {
      scheduleScan(tenant, Instant.EPOCH);
    }
    return null;
  }

  @Override
  public synchronized void close() {
    isClosed = true;
    tenants.values().stream()
        .flatMap(tenant -> Stream.ofNullable(tenant.scanner))
        .forEach(Thread::interrupt);
  }
}
