package io.kserf.operator.healing.steps;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.kserf.operator.apiserver.ApiServerErrors;
import io.kserf.operator.apiserver.UrgentRequests;
import io.kserf.operator.kubernetes.ResourceNames;
import java.net.HttpURLConnection;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;

/**
 * Requests for many pods at the same time, so that an admission webhook that hangs for one does not
 * hold up the others. Thread-safe.
 */
public final class PodRequests {
  /** Concurrent requests, for all nodes together: many may be lost at the same time. */
  private final Semaphore permits = new Semaphore(32, true);

  /**
   * Calls {@code request} for each pod, and waits for all.
   *
   * @param request throws {@link KubernetesClientException} if it is refused
   * @return a line for each refused request; pods that no longer exist are skipped
   */
  public List<String> forEach(Collection<Pod> pods, Consumer<Pod> request) {
    var requests =
        pods.stream().map(pod -> (Callable<Optional<String>>) () -> refusal(pod, request)).toList();
    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      return threads.invokeAll(requests).stream()
          .flatMap(result -> problem(result).stream())
          .toList();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return List.of("interrupted");
    }
  }

  /** Lists the pods of a node as they are now, not from a cache. */
  static List<Pod> podsOn(String node, KubernetesClient client) {
    return UrgentRequests.send(
        () -> client.pods().inAnyNamespace().withField("spec.nodeName", node).list().getItems());
  }

  /** Applies a strategic merge patch to the status of a pod. The patch must be safe to repeat. */
  public static void patchStatus(Pod pod, String patch, KubernetesClient client) {
    UrgentRequests.send(
        () ->
            client
                .pods()
                .resource(pod)
                .subresource("status")
                .patch(PatchContext.of(PatchType.STRATEGIC_MERGE), patch));
  }

  private static Optional<String> problem(Future<Optional<String>> result) {
    return result.state() == Future.State.SUCCESS
        ? result.resultNow()
        : Optional.of(String.valueOf(result.exceptionNow()));
  }

  private Optional<String> refusal(Pod pod, Consumer<Pod> request) throws InterruptedException {
    permits.acquire();
    try {
      request.accept(pod);
      return Optional.empty();
    } catch (KubernetesClientException e) {
      // Another pod may have its name by now, which is a conflict.
      boolean isGone =
          e.getCode() == HttpURLConnection.HTTP_NOT_FOUND
              || e.getCode() == HttpURLConnection.HTTP_CONFLICT;
      return isGone
          ? Optional.empty()
          : Optional.of(ResourceNames.pathOf(pod) + ": " + ApiServerErrors.of(e));
    } finally {
      permits.release();
    }
  }
}
