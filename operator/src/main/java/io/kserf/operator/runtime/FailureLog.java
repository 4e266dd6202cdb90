package io.kserf.operator.runtime;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.javaoperatorsdk.operator.api.monitoring.Metrics;
import io.javaoperatorsdk.operator.api.reconciler.RetryInfo;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.kserf.operator.common.resources.ResourceNames;
import io.kserf.operator.kubernetes.apiserver.ApiServerErrors;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs why objects could not be reconciled or finalized. An object is retried until it succeeds,
 * but the same failure is logged at most every ten minutes. Thread-safe.
 */
public final class FailureLog implements Metrics {
  private static final Logger LOG = LoggerFactory.getLogger(FailureLog.class);
  private static final Duration REPEAT_INTERVAL = Duration.ofMinutes(10);

  private final InstantSource clock;
  private final Map<ResourceID, Map<String, Instant>> logged = new ConcurrentHashMap<>();

  public FailureLog(InstantSource clock) {
    this.clock = clock;
  }

  @Override
  public void reconciliationFailed(
      HasMetadata object, RetryInfo retry, Exception failure, Map<String, Object> metadata) {
    var text =
        "%s %s: %s"
            .formatted(object.getKind(), ResourceNames.pathOf(object), ApiServerErrors.of(failure));
    if (isGone(object, failure) || !shouldLog(ResourceID.fromResource(object), text)) {
      LOG.debug("{}", text, failure);
    } else if (ApiServerErrors.isApiServerError(failure)) {
      LOG.warn("{}; trying again", text);
    } else {
      LOG.error("{} {}: trying again", object.getKind(), ResourceNames.pathOf(object), failure);
    }
  }

  /**
   * Whether the object itself was deleted after it was read. The exception's own fields do not name
   * the object of a status write (findings/fabric8-exception-resource.sh).
   */
  private static boolean isGone(HasMetadata object, Exception failure) {
    return failure instanceof KubernetesClientException refusal
        && refusal.getCode() == HttpURLConnection.HTTP_NOT_FOUND
        && String.valueOf(refusal.getMessage())
            .contains(
                "%s \"%s\" not found"
                    .formatted(object.getFullResourceName(), ResourceNames.nameOf(object)));
  }

  /** Returns true, and records the failure as logged, unless it was logged recently. */
  private boolean shouldLog(ResourceID id, String text) {
    var now = clock.instant();
    // Ports, versions and times differ from one attempt to the next.
    var cause = text.replaceAll("\\d+", "");
    var causes = logged.computeIfAbsent(id, _ -> new ConcurrentHashMap<>());
    causes.values().removeIf(loggedAt -> loggedAt.plus(REPEAT_INTERVAL).isBefore(now));
    return causes.putIfAbsent(cause, now) == null;
  }

  @Override
  public void cleanupDone(ResourceID id, Map<String, Object> metadata) {
    logged.remove(id);
  }
}
