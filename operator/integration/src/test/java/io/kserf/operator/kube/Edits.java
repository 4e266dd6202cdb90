package io.kserf.operator.kube;

import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.time.Duration;

/** Edits of objects that an operator writes as well. */
public final class Edits {
  private Edits() {}

  /** Edits again if another client wrote in between, as clients of an API server have to. */
  public static void retryOnConflict(Runnable edit) {
    await("an edit without a conflict")
        .pollInterval(Duration.ofMillis(20))
        .ignoreExceptionsMatching(Edits::isConflict)
        .until(
            () -> {
              edit.run();
              return true;
            });
  }

  private static boolean isConflict(Throwable e) {
    return e instanceof KubernetesClientException refusal
        && refusal.getCode() == HttpURLConnection.HTTP_CONFLICT;
  }
}
