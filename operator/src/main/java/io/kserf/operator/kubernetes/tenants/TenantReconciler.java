package io.kserf.operator.kubernetes.tenants;

import static io.kserf.operator.common.resources.ResourceNames.nameOf;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.javaoperatorsdk.operator.api.monitoring.Metrics;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.kserf.api.v1alpha1.common.HasConditions;
import io.kserf.operator.common.leadership.Leadership;
import io.kserf.operator.common.resources.Problem;
import io.kserf.operator.common.resources.ResourceNames;
import io.kserf.operator.common.resources.TenantLimits;
import io.kserf.operator.kubernetes.OperatorSettings;
import io.kserf.operator.kubernetes.watches.Fields;
import io.kserf.operator.kubernetes.watches.ListWatch;
import io.kserf.operator.kubernetes.watches.StreamingClient;
import java.net.HttpURLConnection;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Runs the reconciler of a kind that any namespace can create. A controller of the Java Operator
 * SDK caches every object, and shares one queue and one thread pool with healing. This controller
 * has a bounded {@link TenantCache}, and a {@link WorkQueue} with threads for each namespace.
 *
 * <p>Only the leader reconciles. For one name, {@link #reconcile} and {@link #forget} never run
 * concurrently. Objects have a spec and a status, but only the metadata that {@link Fields} reads.
 *
 * @param <P> the kind
 * @param <S> its status
 */
public abstract class TenantController<P extends CustomResource<?, S>, S extends HasConditions> {
  static final Duration LONGEST_RETRY = Duration.ofSeconds(15);
  private static final Duration FIRST_RETRY = Duration.ofSeconds(2);
  private static final Duration STOP_TIMEOUT = Duration.ofSeconds(2);
  private static final int WRITE_ATTEMPTS = 10;

  protected final KubernetesClient client;
  protected final Clock clock;
  private final Environment environment;
  private final String name;
  private final int limit;
  private final StreamingClient<P> objects;
  private final TenantCache<P> cache;
  private final List<ListWatch<P>> watches;
  private final WorkQueue queue;

  /** The objects that the subclass may hold state for. */
  private final Map<ResourceID, P> reconciled = new ConcurrentHashMap<>();

  private final Map<ResourceID, Integer> failures = new ConcurrentHashMap<>();

  /** What all controllers of an operator share. */
  public record Environment(
      KubernetesClient client,
      OperatorSettings settings,
      Leadership leadership,
      Metrics metrics,
      Clock clock) {}

  /**
   * @param limit the most objects of one namespace that are worked on
   * @param fields must include the spec and the status
   */
  @SuppressWarnings("this-escape") // Nothing calls the subclass before start().
  protected TenantController(Class<P> type, int limit, Fields fields, Environment environment) {
    this.environment = environment;
    this.limit = limit;
    client = environment.client();
    clock = environment.clock();
    name = HasMetadata.getSingular(type);
    objects = StreamingClient.of(client, type, fields);
    queue = new WorkQueue(name, this::process);
    cache = new TenantCache<>(objects, limit, new CacheOwner(), environment.leadership(), clock);
    watches =
        objects.inNamespaces(environment.settings().namespaces()).stream()
            .map(source -> new ListWatch<>(source, cache, Duration.ZERO))
            .toList();
  }

  /** Reconciles an object, and returns the time until its next reconciliation. May block. */
  protected abstract Duration reconcile(P object);

  /** Releases the state of an object that was deleted, or that needs no more work. */
  protected void forget(P object) {}

  /** Releases the state of an object that the next operator takes over. */
  protected void onStop(P object) {
    forget(object);
  }

  /** The status of an object that is over a limit. Its spec may be incomplete or null. Pure. */
  protected abstract S statusOverLimit(P object, Problem problem);

  /** From when on an object needs work; {@link Instant#MAX} if it never will. Pure. */
  protected Instant dueAt(P object) {
    return Instant.EPOCH;
  }

  /**
   * Whether one reconciliation finishes the work on an object, and leaves no state. Such an object
   * does not count towards the limit, and may be outdated when it is reconciled. Pure.
   */
  protected boolean needsOnlyHousekeeping(P object) {
    return false;
  }

  /** The order of admission. Among objects of the same second, those that were admitted stay. */
  protected Comparator<P> order() {
    return Comparator.comparing((P object) -> object.getMetadata().getCreationTimestamp())
        .thenComparing(object -> !wasAdmitted(object))
        .thenComparing(ResourceNames::nameOf);
  }

  /** Starts the watches, and does not wait for them. */
  public void start() {
    watches.forEach(ListWatch::start);
  }

  /** Returns whether all reconciliations have finished. */
  public boolean stop() {
    watches.forEach(ListWatch::close);
    cache.close();
    boolean hasFinished = queue.close(STOP_TIMEOUT);
    reconciled.values().forEach(this::onStop);
    return hasFinished;
  }

  /** The names of the watches that are not connected. */
  public Stream<String> brokenWatches() {
    return watches.stream().flatMap(watch -> watch.ifBroken().stream());
  }

  /** Whether the objects of all namespaces have been listed. */
  public final boolean isListed() {
    return watches.stream().allMatch(ListWatch::isListed);
  }

  /** The objects that are within the limit and need work. */
  public final List<P> list() {
    return cache.list();
  }

  /** Like {@link #list()}, for one namespace. */
  public final List<P> list(String namespace) {
    return cache.list(namespace);
  }

  /** Whether objects of a namespace wait because of the limit. */
  protected final boolean hasBacklog(String namespace) {
    return cache.hasBacklog(namespace);
  }

  /** Requests a reconciliation. Does not block. */
  public final void trigger(ResourceID id) {
    queue.add(id);
  }

  /** Requests a reconciliation of the matching objects. Does not block. */
  public final void triggerAll(Predicate<? super P> matches) {
    list().stream().filter(matches).map(ResourceID::fromResource).forEach(this::trigger);
  }

  private Optional<Duration> process(ResourceID id) {
    var current = cache.get(id);
    if (reconciled.get(id) instanceof P previous
        && current.filter(it -> isSame(it, previous)).isEmpty()) {
      forget(previous);
      reconciled.remove(id);
      failures.remove(id);
      environment.metrics().cleanupDone(id, Map.of());
    }
    return current.map(
        object ->
            environment.leadership().leads()
                ? reconcileOrRetry(id, object)
                : Leadership.RECHECK_INTERVAL);
  }

  private Duration reconcileOrRetry(ResourceID id, P object) {
    reconciled.put(id, object);
    try {
      var next =
          environment
              .metrics()
              .timeControllerExecution(new Execution(name, id, () -> reconcile(object)));
      failures.remove(id);
      return next;
    } catch (Exception e) {
      environment.metrics().reconciliationFailed(object, null, e, Map.of());
      return Collections.min(
          List.of(FIRST_RETRY.multipliedBy(failures.merge(id, 1, Integer::sum)), LONGEST_RETRY));
    }
  }

  /**
   * Writes a status that has changed, and returns the updated object.
   *
   * @throws KubernetesClientException if the object is gone, or if its status has changed since it
   *     was read, which means that another operator works on the object
   */
  protected P writeStatus(P object, S status) {
    var current = object;
    for (int attempt = 1; !status.equals(current.getStatus()); attempt++) {
      var version = current.getMetadata().getResourceVersion();
      var patch =
          client
              .getKubernetesSerialization()
              .asJson(
                  List.of(
                      Map.of(
                          "op", "replace", "path", "/metadata/resourceVersion", "value", version),
                      Map.of("op", "add", "path", "/status", "value", status)));
      try {
        return written(
            namespaceOf(object).patch(nameOf(object) + "/status", PatchType.JSON, patch));
      } catch (KubernetesClientException e) {
        if (e.getCode() != HttpURLConnection.HTTP_CONFLICT || attempt == WRITE_ATTEMPTS) {
          throw e;
        }
        current =
            namespaceOf(object)
                .get(nameOf(object))
                .map(this::written)
                .filter(it -> isSame(it, object) && !it.isMarkedForDeletion())
                .filter(it -> Objects.equals(it.getStatus(), object.getStatus()))
                .orElseThrow(() -> e);
      }
    }
    return current;
  }

  /** Sets an annotation, and returns the updated object. */
  protected final P annotate(P object, String annotation, String value) {
    return written(
        namespaceOf(object)
            .annotate(nameOf(object), object.getMetadata().getUid(), annotation, value));
  }

  private P written(P object) {
    cache.onWritten(object);
    return object;
  }

  private StreamingClient<P> namespaceOf(P object) {
    return objects.inNamespace(object.getMetadata().getNamespace());
  }

  private static boolean isSame(HasMetadata one, HasMetadata other) {
    return one.getMetadata().getUid().equals(other.getMetadata().getUid());
  }

  private boolean wasAdmitted(P object) {
    return object.getStatus() != null
        && !object.getStatus().conditions().isEmpty()
        && !isLimitReported(object);
  }

  private boolean isLimitReported(P object) {
    return object.getStatus() != null
        && object.getStatus().equals(statusOverLimit(object, limitOf(object)));
  }

  private Problem limitOf(P object) {
    return Fields.omittedFrom(object).orElse(null) instanceof String field
        ? Problem.permanent(
            TenantLimits.EXCEEDED,
            "the operator ignores this object, because %s is malformed or larger than %d KiB"
                .formatted(field, Fields.MAX_SIZE >> 10))
        : Problem.temporary(
            TenantLimits.EXCEEDED,
            "the operator works on at most %d %s in each namespace, so this object waits until older ones are finished or deleted"
                .formatted(limit, object.getPlural()));
  }

  private final class CacheOwner implements TenantCache.Owner<P> {
    @Override
    public Instant dueAt(P object) {
      if (object.isMarkedForDeletion()) {
        return Instant.MAX;
      }
      return Fields.omittedFrom(object).isPresent()
          ? Instant.EPOCH
          : TenantController.this.dueAt(object);
    }

    @Override
    public Comparator<P> order() {
      return TenantController.this.order();
    }

    @Override
    public void onChange(ResourceID id, boolean isAdmitted) {
      if (isAdmitted || reconciled.containsKey(id)) {
        queue.add(id);
      } else {
        queue.remove(id);
      }
    }

    @Override
    public boolean needsPlace(P object) {
      return Fields.omittedFrom(object).isEmpty() && !isHousekeeping(object);
    }

    private boolean isHousekeeping(P object) {
      return Fields.omittedFrom(object).isEmpty() && needsOnlyHousekeeping(object);
    }

    @Override
    public boolean isSettled(P object) {
      return !isHousekeeping(object) && isLimitReported(object);
    }

    @Override
    public void settle(P object) {
      try {
        if (isHousekeeping(object)) {
          reconcile(object);
        } else {
          writeStatus(object, statusOverLimit(object, limitOf(object)));
        }
      } catch (KubernetesClientException e) {
        if (e.getCode() != HttpURLConnection.HTTP_NOT_FOUND
            && e.getCode() != HttpURLConnection.HTTP_CONFLICT) {
          throw e;
        }
      }
    }
  }

  /** A reconciliation, as the SDK's metrics expect it. */
  private record Execution(String controllerName, ResourceID resourceID, Supplier<Duration> work)
      implements Metrics.ControllerExecution<Duration> {
    @Override
    public String name() {
      return "reconcile";
    }

    @Override
    public String successTypeName(Duration result) {
      return "status";
    }

    @Override
    public Map<String, Object> metadata() {
      return Map.of();
    }

    @Override
    public Duration execute() {
      return work.get();
    }
  }
}
