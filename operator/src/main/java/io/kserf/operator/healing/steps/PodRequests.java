package io.kserf.operator.healing.steps;

import io.fabric8.kubernetes.api.model.DeleteOptions;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.kserf.healing.actions.steps.PodReplacement;
import io.kserf.healing.permission.PodConsent;
import io.kserf.operator.common.resources.ResourceNames;
import io.kserf.operator.kubernetes.apiserver.ApiServerErrors;
import io.kserf.operator.kubernetes.apiserver.UrgentRequests;
import io.kserf.operator.kubernetes.tenants.NodePods;
import io.kserf.operator.kubernetes.watches.Fields;
import io.kserf.operator.kubernetes.watches.StreamingClient;
import java.net.HttpURLConnection;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;

/**
 * Sends requests for many pods concurrently, so that an admission webhook that hangs for one pod
 * does not delay the others. Thread-safe.
 */
public final class PodRequests {
  /** The fields of a pod that healing reads. */
  private static final Fields FIELDS =
      Fields.of(
          "metadata.ownerReferences.kind",
          "metadata.deletionGracePeriodSeconds",
          "spec.nodeName",
          "spec.hostname",
          "spec.hostNetwork",
          "spec.readinessGates",
          "spec.tolerations",
          "status.phase",
          "status.podIP",
          "status.podIPs",
          "status.conditions.type",
          "status.conditions.status",
          "status.conditions.reason");

  /** These fields are separate, so that a pod with very many volumes cannot hide from a fence. */
  private static final Fields WITH_CONSENT =
      FIELDS
          .and(PodConsent.POD_FIELDS)
          .and(
              List.of(
                  "metadata.labels." + PodReplacement.HASH_LABEL,
                  "metadata.annotations." + PodReplacement.HASH_ANNOTATION,
                  "metadata.annotations." + PodReplacement.HEALING_ANNOTATION));

  /**
   * Limits the concurrent requests for all nodes together, because many nodes may be lost at once.
   */
  private final Semaphore permits = new Semaphore(32, true);

  /**
   * Calls {@code request} for each pod, and waits for all.
   *
   * @param request throws {@link KubernetesClientException} if it is refused
   * @return a line for each refused request; pods that no longer exist are skipped
   */
  public List<String> forEach(Collection<Pod> pods, Consumer<Pod> request) {
    var refusals = new ConcurrentLinkedQueue<String>();
    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      pods.forEach(pod -> threads.execute(() -> send(pod, request, refusals)));
    }
    return refusals.stream().sorted().toList();
  }

  /** Lists the pods of a node as they are now, not from a cache. */
  public static List<Pod> podsOn(String node, KubernetesClient client) {
    return podsOn(node, pods(client));
  }

  /** Lists a node's pods in an urgent request, with the fields that {@code pods} selects. */
  public static List<Pod> podsOn(String node, StreamingClient<Pod> pods) {
    return UrgentRequests.send(() -> NodePods.list(node, pods));
  }

  /** Applies a strategic merge patch to the status of a pod. The patch must be safe to repeat. */
  public static void patchStatus(Pod pod, String patch, KubernetesClient client) {
    UrgentRequests.send(
        () ->
            pods(client)
                .inNamespace(pod.getMetadata().getNamespace())
                .patch(ResourceNames.nameOf(pod) + "/status", PatchType.STRATEGIC_MERGE, patch));
  }

  /** The pods of all namespaces, with only the fields that healing reads. */
  public static StreamingClient<Pod> pods(KubernetesClient client) {
    return StreamingClient.of(client, Pod.class, FIELDS);
  }

  /** Like {@link #pods}, with the fields that marks, replacements and evictions need too. */
  public static StreamingClient<Pod> podsWithConsent(KubernetesClient client) {
    return StreamingClient.of(client, Pod.class, WITH_CONSENT);
  }

  /** Deletes a pod in an urgent request. The options must have the pod's UID as a precondition. */
  public static void delete(Pod pod, DeleteOptions options, KubernetesClient client) {
    var metadata = pod.getMetadata();
    var path =
        "/api/v1/namespaces/%s/pods/%s".formatted(metadata.getNamespace(), metadata.getName());
    UrgentRequests.send(() -> client.raw(path, "DELETE", options));
  }

  private void send(Pod pod, Consumer<Pod> request, Collection<String> refusals) {
    permits.acquireUninterruptibly();
    try {
      request.accept(pod);
    } catch (RuntimeException e) {
      // A conflict means that a precondition has failed, so the request is obsolete.
      boolean isGone =
          e instanceof KubernetesClientException refusal
              && (refusal.getCode() == HttpURLConnection.HTTP_NOT_FOUND
                  || refusal.getCode() == HttpURLConnection.HTTP_CONFLICT);
      if (!isGone) {
        refusals.add(ResourceNames.pathOf(pod) + ": " + ApiServerErrors.of(e));
      }
    } finally {
      permits.release();
    }
  }
}
