package io.kserf.operator.kubernetes.tenants;

import static io.kserf.operator.common.resources.ResourceNames.isSame;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.informers.cache.ItemStore;
import io.javaoperatorsdk.operator.api.config.informer.FieldSelector;
import io.javaoperatorsdk.operator.api.reconciler.Constants;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.api.reconciler.Ignore;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.javaoperatorsdk.operator.health.InformerHealthIndicator;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import io.javaoperatorsdk.operator.processing.event.source.ResourceAction;
import io.javaoperatorsdk.operator.processing.event.source.controller.ResourceEvent;
import io.kserf.api.v1alpha1.common.HasConditions;
import io.kserf.operator.common.leadership.Leadership;
import io.kserf.operator.common.resources.Problem;
import io.kserf.operator.common.resources.ResourceNames;
import io.kserf.operator.common.resources.TenantLimits;
import io.kserf.operator.kubernetes.OperatorSettings;
import io.kserf.operator.kubernetes.StatusPatcher;
import io.kserf.operator.kubernetes.TriggeringEventSource;
import io.kserf.operator.kubernetes.watches.Fields;
import io.kserf.operator.kubernetes.watches.SerfClusterLookup;
import java.net.HttpURLConnection;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The reconciler of a kind that any namespace can create. It works on the oldest objects of each
 * namespace, up to a limit, and on {@link TenantLimits#THREADS} of them at a time. Objects have
 * only the fields that {@link Kind} selects, and must not be modified.
 *
 * <p>{@link TenantControllers} configures the controller, so a subclass needs {@link Ignore} to
 * hide it from Quarkus. For one name, {@link #advance} and {@link #forget} never run concurrently.
 *
 * @param <P> the kind
 * @param <S> its status
 */
public abstract class TenantReconciler<P extends CustomResource<?, S>, S extends HasConditions>
    implements Reconciler<P> {
  private static final Duration RESYNC_OVER_LIMIT = Duration.ofMinutes(1);
  private static final int WRITE_ATTEMPTS = 10;

  protected final KubernetesClient client;
  protected final SerfClusterLookup clusters;
  protected final Clock clock;
  final Kind<P> kind;
  final KubernetesClient trimmingClient;
  private final Leadership leadership;
  private final Triggers triggers = new Triggers();

  /** The SDK has an informer for each watched namespace, or one for all namespaces. */
  private final List<RankedItemStore<P>> stores = new CopyOnWriteArrayList<>();

  private final Map<String, Semaphore> threadsByNamespace = new ConcurrentHashMap<>();

  /** The objects that the subclass may hold state for. */
  private final Map<ResourceID, P> active = new ConcurrentHashMap<>();

  /** By the watched namespace; empty until all objects have been listed. */
  private volatile Map<String, InformerHealthIndicator> informers = Map.of();

  /** What all reconcilers of an operator share. */
  public record Environment(
      KubernetesClient client,
      SerfClusterLookup clusters,
      OperatorSettings settings,
      Leadership leadership,
      Clock clock) {}

  /**
   * What a reconciler watches.
   *
   * @param limit the most objects of one namespace that are worked on
   * @param annotations the annotations that are read, besides the spec and the status
   * @param selector selects the objects that need work
   */
  public record Kind<P>(
      Class<P> type,
      Supplier<P> newObject,
      int limit,
      List<String> annotations,
      FieldSelector selector) {
    /** Watches all objects, without their annotations. */
    public Kind(Class<P> type, Supplier<P> newObject, int limit) {
      this(type, newObject, limit, List.of(), new FieldSelector());
    }
  }

  protected TenantReconciler(Kind<P> kind, Environment environment) {
    this.kind = kind;
    client = environment.client();
    clusters = environment.clusters();
    clock = environment.clock();
    leadership = environment.leadership();
    trimmingClient =
        Fields.of("spec", "status")
            .and(kind.annotations().stream().map("metadata.annotations."::concat).toList())
            .withMaxSize(TenantLimits.FIELD_SIZE)
            .trimmingClient(kind.type(), client);
  }

  /**
   * Works on an object, and returns the time until its next reconciliation, which is negative if
   * that is overdue. May block.
   */
  protected abstract Duration advance(P object);

  /** Releases the state of an object that was deleted, is over a limit, or needs no more work. */
  protected void forget(P object) {}

  /** Releases all state after the last reconciliation. The next operator takes the objects over. */
  protected void onStop() {
    active.values().forEach(this::forget);
  }

  /** The status of an object that is over a limit. Its spec may be incomplete or null. */
  protected abstract S statusOverLimit(P object, Problem problem);

  /** Orders the objects of one second. Those that a previous operator has worked on stay first. */
  protected long sequenceOf(P object) {
    var status = object.getStatus();
    boolean wasActive =
        status != null
            && !status.conditions().isEmpty()
            && !status.equals(statusOverLimit(object, tooMany()));
    return wasActive ? 0 : ResourceNames.versionOf(object);
  }

  /** Further event sources, which start and stop with the controller. */
  protected List<EventSource<?, P>> eventSources() {
    return List.of();
  }

  @Override
  public final List<EventSource<?, P>> prepareEventSources(EventSourceContext<P> context) {
    var sources = new ArrayList<>(eventSources());
    sources.add(triggers);
    return sources;
  }

  @Override
  public final UpdateControl<P> reconcile(P object, Context<P> context)
      throws InterruptedException {
    var namespace = object.getMetadata().getNamespace();
    var threads =
        threadsByNamespace.computeIfAbsent(
            namespace, _ -> new Semaphore(TenantLimits.THREADS, true));
    var control = UpdateControl.<P>noUpdate();
    var id = ResourceID.fromResource(object);
    threads.acquire();
    try {
      if (!triggers.isRunning()) {
        return control;
      }
      if (context.isPrimaryResourceDeleted()) {
        deactivateIfGone(id);
      } else if (leadership.leads()) {
        // After a negative delay, the SDK would not reconcile the object again.
        reconcileLatest(id)
            .ifPresent(delay -> control.rescheduleAfter(Math.max(1, delay.toMillis())));
      } else {
        control.rescheduleAfter(Leadership.RECHECK_INTERVAL);
      }
      return control;
    } catch (RuntimeException e) {
      // After a failure, the SDK can lose a deletion that has arrived meanwhile.
      if (findOrStub(id).isPresent()) {
        throw e;
      }
      deactivate(id);
      return control;
    } finally {
      threads.release();
      if (count(namespace) == 0) {
        threadsByNamespace.remove(namespace);
      }
    }
  }

  private Optional<Duration> reconcileLatest(ResourceID id) {
    var upToThis = withinLimitUpTo(id);
    // The stubs before the object are read too, so that it cannot overtake them.
    for (var older : upToThis) {
      if (RankedItemStore.isStub(older)) {
        read(older);
      }
    }
    var object = find(id).orElse(null);
    if (object == null || object.isMarkedForDeletion()) {
      deactivate(id);
      return Optional.empty();
    }
    var omitted = Fields.omittedFrom(object);
    if (upToThis.isEmpty() || omitted.isPresent()) {
      deactivate(id);
      writeStatus(
          object,
          statusOverLimit(
              object, omitted.map(TenantReconciler::tooLarge).orElseGet(this::tooMany)));
      return Optional.of(RESYNC_OVER_LIMIT);
    }
    var previous = active.put(id, object);
    if (previous != null && !isSame(previous, object)) {
      forget(previous);
    }
    return Optional.of(advance(object));
  }

  /** A reconciliation that had to wait may already have started on a new object of this name. */
  private void deactivateIfGone(ResourceID id) {
    var known = active.get(id);
    var stored = find(id);
    if (known != null && (stored.isEmpty() || !isSame(known, stored.get()))) {
      deactivate(id);
    }
  }

  private void deactivate(ResourceID id) {
    var object = active.remove(id);
    if (object != null) {
      forget(object);
    }
  }

  private static Problem tooLarge(String field) {
    return Problem.permanent(
        TenantLimits.EXCEEDED,
        "the operator ignores this object, because %s is malformed or larger than %d KiB"
            .formatted(field, TenantLimits.FIELD_SIZE >> 10));
  }

  private Problem tooMany() {
    return Problem.temporary(
        TenantLimits.EXCEEDED,
        "the operator works on at most %d %s in each namespace, so this object waits until older ones are finished or deleted"
            .formatted(kind.limit(), HasMetadata.getPlural(kind.type())));
  }

  /**
   * Writes a status that has changed, and returns the updated object.
   *
   * @throws KubernetesClientException if the object is gone, or if its status or the selected
   *     annotations have changed since it was read, which means that another operator works on it
   */
  protected P writeStatus(P object, S status) {
    if (status.equals(object.getStatus())) {
      return object;
    }
    return patchIfUnchanged(
        object,
        "status",
        PatchType.JSON,
        version ->
            List.of(
                Map.of("op", "replace", "path", "/metadata/resourceVersion", "value", version),
                Map.of("op", "add", "path", "/status", "value", status)));
  }

  /** Sets annotations, under the same condition as {@link #writeStatus}. */
  protected final P annotate(P object, Map<String, String> annotations) {
    return patchIfUnchanged(
        object,
        null,
        PatchType.JSON_MERGE,
        version ->
            Map.of("metadata", Map.of("resourceVersion", version, "annotations", annotations)));
  }

  private P patchIfUnchanged(
      P object,
      @Nullable String subresource,
      PatchType type,
      Function<String, Object> patchForVersion) {
    var options =
        new PatchContext.Builder()
            .withPatchType(type)
            .withFieldManager(ResourceNames.MANAGER)
            .build();
    var version = object.getMetadata().getResourceVersion();
    for (int attempt = 1; ; attempt++) {
      var patch = client.getKubernetesSerialization().asJson(patchForVersion.apply(version));
      try {
        return store(
            trimmingClient.resource(object).subresource(subresource).patch(options, patch));
      } catch (KubernetesClientException e) {
        if (e.getCode() != HttpURLConnection.HTTP_CONFLICT || attempt == WRITE_ATTEMPTS) {
          throw e;
        }
        var current = read(object);
        if (current == null || !isUnchanged(current, object)) {
          throw e;
        }
        version = current.getMetadata().getResourceVersion();
      }
    }
  }

  private boolean isUnchanged(P current, P known) {
    return StatusPatcher.hasSameStatus(current, known)
        && current.getMetadata().getAnnotations().equals(known.getMetadata().getAnnotations());
  }

  private @Nullable P read(P object) {
    var current = trimmingClient.resource(object).get();
    return current == null ? null : store(current);
  }

  /** The SDK's own cache of recent writes does not apply to lists. */
  private P store(P object) {
    stores.forEach(store -> store.update(object));
    return object;
  }

  /** Whether the objects of all namespaces have been listed. */
  public final boolean isListed() {
    return !informers.isEmpty();
  }

  final void onListed(Map<String, InformerHealthIndicator> byNamespace) {
    informers = Map.copyOf(byNamespace);
  }

  /**
   * Whether new objects arrive in the order of their creation. A repeated list is sorted by name.
   */
  protected final boolean isWatching(String namespace) {
    var informer =
        informers.get(
            informers.containsKey(namespace) ? namespace : Constants.WATCH_ALL_NAMESPACES);
    return informer != null && informer.isWatching();
  }

  /** The objects that are worked on. */
  public final List<P> list() {
    return namespaces().flatMap(namespace -> list(namespace).stream()).toList();
  }

  /** The objects of a namespace that are worked on, oldest first. */
  public final List<P> list(String namespace) {
    return withinLimit(namespace)
        .filter(
            object ->
                !RankedItemStore.isStub(object)
                    && !object.isMarkedForDeletion()
                    && Fields.omittedFrom(object).isEmpty())
        .toList();
  }

  /** An object and all older ones of its namespace; empty if the object is over the limit. */
  protected final List<P> withinLimitUpTo(ResourceID id) {
    var objects = withinLimit(id.getNamespace().orElseThrow()).toList();
    return objects.subList(
        0, objects.stream().map(ResourceNames::nameOf).toList().indexOf(id.getName()) + 1);
  }

  /** Whether objects of a namespace wait because of the limit. */
  protected final boolean hasBacklog(String namespace) {
    return count(namespace) > kind.limit();
  }

  /** Requests a reconciliation. Does not block. */
  public final void trigger(ResourceID id) {
    findOrStub(id).ifPresent(triggers::trigger);
  }

  final void triggerAll() {
    namespaces().flatMap(this::withinLimit).forEach(triggers::trigger);
  }

  final ItemStore<P> newStore() {
    var store =
        new RankedItemStore<>(kind.newObject(), kind.limit(), this::sequenceOf, triggers::trigger);
    stores.add(store);
    return store;
  }

  /** The latest version of an object, if it is stored in full. */
  final Optional<P> find(ResourceID id) {
    return findOrStub(id).filter(object -> !RankedItemStore.isStub(object));
  }

  private Optional<P> findOrStub(ResourceID id) {
    var key = id.getNamespace().orElseThrow() + "/" + id.getName();
    return stores.stream().flatMap(store -> Stream.ofNullable(store.get(key))).findAny();
  }

  private Stream<String> namespaces() {
    return stores.stream().flatMap(store -> store.namespaces().stream());
  }

  private Stream<P> withinLimit(String namespace) {
    return stores.stream().flatMap(store -> store.withinLimit(namespace).stream());
  }

  private int count(String namespace) {
    return stores.stream().mapToInt(store -> store.count(namespace)).sum();
  }

  /** Adds objects to the queue of the SDK. */
  private final class Triggers extends TriggeringEventSource<Void, P> {
    Triggers() {
      super(Void.class, "triggers");
    }

    /** The SDK drops a plain event for an object that has only been a stub so far. */
    void trigger(P object) {
      if (isRunning()) {
        getEventHandler()
            .handleEvent(
                new ResourceEvent(ResourceAction.UPDATED, ResourceID.fromResource(object), object));
      }
    }
  }
}
