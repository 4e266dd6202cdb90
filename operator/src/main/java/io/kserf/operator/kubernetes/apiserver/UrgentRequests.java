package io.kserf.operator.kubernetes.apiserver;

import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Sends the requests that healing waits for. While etcd elects a leader, a write hangs for 7 to 15
 * s and then fails, although a later write succeeds at once. So each attempt gets one second before
 * the next one starts. Earlier attempts are not cancelled, because the API server or an admission
 * webhook may only be slow: the first answer counts.
 */
public final class UrgentRequests {
  private static final int ATTEMPTS = 4;
  private static final Duration PATIENCE = Duration.ofSeconds(1);
  private static final Duration PAUSE_AFTER_FAILURE = Duration.ofMillis(200);

  private UrgentRequests() {}

  /**
   * Sends a request until it succeeds or is refused, at most four times. Blocks.
   *
   * @param request runs on other threads, and must be safe to send several times concurrently
   * @throws KubernetesClientException if the request was refused, or if the last attempt failed
   */
  public static <T> T send(Supplier<T> request) {
    return send(request, PATIENCE);
  }

  /** As above, with another time for each attempt before the next one starts. */
  static <T> T send(Supplier<T> request, Duration patience) {
    try {
      return firstAnswer(request, patience);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new KubernetesClientException("interrupted while waiting for the API server", e);
    }
  }

  private static <T> T firstAnswer(Supplier<T> request, Duration patience)
      throws InterruptedException {
    var attempts = new ExecutorCompletionService<T>(Thread::startVirtualThread);
    int started = 0;
    int failed = 0;
    while (true) {
      if (started < ATTEMPTS) {
        var _ = attempts.submit(request::get);
        started++;
      }
      var ended = attempts.poll(patience.toMillis(), TimeUnit.MILLISECONDS);
      if (ended == null) {
        continue;
      }
      try {
        return ended.get();
      } catch (ExecutionException e) {
        failed++;
        // A write can conflict with another attempt of itself, whose answer is still on its way.
        for (int open = started - failed; open > 0 && isConflict(e.getCause()); open--) {
          var other = attempts.poll(patience.toMillis(), TimeUnit.MILLISECONDS);
          if (other != null && other.state() == Future.State.SUCCESS) {
            return other.resultNow();
          }
        }
        if (failed == ATTEMPTS || !isTransient(e.getCause())) {
          throw e.getCause() instanceof RuntimeException cause
              ? cause
              : new IllegalStateException(e);
        }
        Thread.sleep(PAUSE_AFTER_FAILURE);
      }
    }
  }

  private static boolean isConflict(@Nullable Throwable failure) {
    return failure instanceof KubernetesClientException refusal
        && refusal.getCode() == HttpURLConnection.HTTP_CONFLICT;
  }

  private static boolean isTransient(@Nullable Throwable failure) {
    return failure instanceof KubernetesClientException refusal
        && ApiServerErrors.isTransient(refusal);
  }
}
