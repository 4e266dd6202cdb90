package io.kserf.operator.kubernetes;

import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.kserf.operator.common.resources.ResourceNames;
import io.kserf.operator.kubernetes.apiserver.ApiServerErrors;
import io.kserf.operator.kubernetes.apiserver.UrgentRequests;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Objects;
import java.util.function.Supplier;

/**
 * Writes the status of the objects of one kind.
 *
 * @param <P> the kind
 * @param <S> its status
 */
public final class StatusPatcher<P extends CustomResource<?, S>, S> {
  /** The maximum number of attempts when a write conflicts with other clients. */
  private static final int ATTEMPTS = 10;

  private final Supplier<P> newObject;
  private final InstantSource clock;
  private final boolean isUrgent;

  /**
   * @param newObject creates an empty object of the kind
   */
  public StatusPatcher(Supplier<P> newObject, InstantSource clock) {
    this(newObject, clock, false);
  }

  private StatusPatcher(Supplier<P> newObject, InstantSource clock, boolean isUrgent) {
    this.newObject = newObject;
    this.clock = clock;
    this.isUrgent = isUrgent;
  }

  /** Returns a patcher that sends its writes as {@link UrgentRequests}. */
  public StatusPatcher<P, S> urgent() {
    return new StatusPatcher<>(newObject, clock, true);
  }

  /**
   * Writes the status immediately, unless it has changed since the object was read, which means
   * that another operator is working on the object. If anything else has changed, such as a label,
   * the write is retried.
   *
   * @throws KubernetesClientException if the status has changed, the object is gone, or all
   *     attempts conflicted with other writes
   */
  public P patchIfUnchanged(P object, S status, Context<P> context) {
    var current = object;
    for (int attempt = 1; ; attempt++) {
      var patch = patch(object, status);
      patch.getMetadata().setResourceVersion(current.getMetadata().getResourceVersion());
      try {
        return serverSideApply(patch, context);
      } catch (KubernetesClientException e) {
        if (e.getCode() != HttpURLConnection.HTTP_CONFLICT || attempt == ATTEMPTS) {
          throw e;
        }
        current = context.getClient().resource(object).get();
        if (current == null || !hasSameStatus(current, object)) {
          throw e;
        }
      }
    }
  }

  /**
   * Writes through the SDK, so that its cache has the result and the write does not trigger a
   * reconciliation.
   */
  private P serverSideApply(P patch, Context<P> context) {
    var options =
        new PatchContext.Builder()
            .withPatchType(PatchType.SERVER_SIDE_APPLY)
            .withFieldManager(context.getControllerConfiguration().fieldManager())
            .withForce(true)
            .build();
    Supplier<P> request =
        () -> context.getClient().resource(patch).subresource("status").patch(options);
    return context
        .resourceOperations()
        .resourcePatch(
            patch,
            _ -> isUrgent ? UrgentRequests.send(request) : request.get(),
            context.eventSourceRetriever().getControllerEventSource());
  }

  /**
   * Whether the first object is a version of the second with its status, and is not being deleted.
   */
  public static boolean hasSameStatus(CustomResource<?, ?> one, CustomResource<?, ?> other) {
    return ResourceNames.isSame(one, other)
        && one.getMetadata().getDeletionTimestamp() == null
        && Objects.equals(one.getStatus(), other.getStatus());
  }

  /** Writes the status if it has changed, and schedules the next reconcile. */
  public UpdateControl<P> write(P object, S status, Duration nextReconcileIn, Context<P> context) {
    if (!status.equals(object.getStatus())) {
      apply(object, status, context);
    }
    return UpdateControl.<P>noUpdate().rescheduleAfter(nextReconcileIn);
  }

  /**
   * If the installed CRD is outdated, server-side apply rejects the whole status, whereas a JSON
   * patch loses only the fields that the CRD lacks. A JSON patch would overwrite another operator's
   * changes, so {@link #patchIfUnchanged} does not fall back to it.
   */
  private void apply(P object, S status, Context<P> context) {
    try {
      serverSideApply(patch(object, status), context);
    } catch (KubernetesClientException e) {
      if (!ApiServerErrors.isUnknownField(e)) {
        throw e;
      }
      context
          .resourceOperations()
          .jsonPatchPrimaryStatus(
              object,
              current -> {
                current.setStatus(status);
                return current;
              });
    }
  }

  /** The patch carries the UID, so the API server rejects it if the object has been recreated. */
  P patch(P object, S status) {
    var patch = newObject.get();
    patch.getMetadata().setUid(object.getMetadata().getUid());
    patch.getMetadata().setName(object.getMetadata().getName());
    patch.getMetadata().setNamespace(object.getMetadata().getNamespace());
    patch.setSpec(null);
    patch.setStatus(status);
    return patch;
  }
}
