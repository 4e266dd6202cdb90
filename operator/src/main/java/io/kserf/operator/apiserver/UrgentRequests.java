package io.kserf.operator.apiserver;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.kserf.operator.ApiServerErrors;
import io.kserf.operator.RequestTimeout;
import java.time.Duration;
import java.util.function.Function;

/**
 * Sends the requests that healing waits for. While etcd elects a leader, a write hangs for 7 to 15
 * s and then fails, although a later write succeeds at once. So the first attempts have a short
 * timeout. The last attempt has the client's own timeout, because an admission webhook may be slow.
 */
public final class UrgentRequests {
  private static final int QUICK_ATTEMPTS = 3;
  private static final Duration PAUSE = Duration.ofMillis(100);

  private UrgentRequests() {}

  /**
   * Sends a request until it succeeds or is refused, four times at most. Blocks.
   *
   * @param request must be safe to repeat, also if an earlier attempt has succeeded unnoticed
   * @throws KubernetesClientException of the last attempt
   */
  public static <T> T send(KubernetesClient client, Function<KubernetesClient, T> request) {
    var hurried = RequestTimeout.withTimeout(client, RequestTimeout.USUAL);
    for (int attempt = 1; attempt <= QUICK_ATTEMPTS; attempt++) {
      try {
        return request.apply(hurried);
      } catch (KubernetesClientException e) {
        if (!ApiServerErrors.isTransient(e)) {
          throw e;
        }
        pause(PAUSE.multipliedBy(attempt), e);
      }
    }
    return request.apply(client);
  }

  private static void pause(Duration duration, KubernetesClientException failure) {
    try {
      Thread.sleep(duration);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw failure;
    }
  }
}
