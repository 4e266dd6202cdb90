package io.kserf.operator.kubernetes.apiserver;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.RequestConfigBuilder;
import java.time.Duration;

/** Timeouts for requests to the API server, which may wait for an admission webhook. */
public final class RequestTimeout {
  /** Enough for nearly all requests. */
  public static final Duration USUAL = Duration.ofSeconds(1);

  /**
   * An admission webhook has at most 30 s, after which the API server ignores it or rejects the
   * request.
   */
  public static final Duration LONGEST = Duration.ofSeconds(35);

  private RequestTimeout() {}

  /** Returns a view of the client with a different timeout. The view does not need to be closed. */
  public static KubernetesClient withTimeout(KubernetesClient client, Duration timeout) {
    var config =
        new RequestConfigBuilder(client.getConfiguration().getRequestConfig())
            .withRequestTimeout((int) timeout.toMillis())
            .build();
    return client.newClient(config).adapt(KubernetesClient.class);
  }
}
