package io.kserf.operator.messages;

import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.kserf.api.v1alpha1.common.HasConditions;
import io.kserf.api.v1alpha1.messages.MessageSpec;
import io.kserf.operator.agents.RepeatedWork;
import io.kserf.operator.kubernetes.TriggeringEventSource;
import io.kserf.operator.kubernetes.apiserver.ApiServerErrors;
import io.kserf.operator.kubernetes.tenants.TenantReconciler;
import io.kserf.operator.kubernetes.watches.Fields;
import io.kserf.operator.kubernetes.watches.StreamingClient;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deletes finished messages after their {@code ttlAfterFinished}. No watch holds them, so they are
 * listed when this operator starts to lead, and whenever the earliest one expires. Thread-safe.
 */
final class ExpiredMessages<
        P extends CustomResource<? extends MessageSpec, ? extends HasConditions>>
    extends TriggeringEventSource<Void, P> {
  private static final Logger LOG = LoggerFactory.getLogger(ExpiredMessages.class);

  /** The pause after a pass is this many times as long as the pass, which bounds its CPU time. */
  private static final int PAUSE_FACTOR = 20;

  private static final Duration MIN_PAUSE = Duration.ofSeconds(1);
  private static final Duration MAX_PAUSE = Duration.ofMinutes(1);

  private final StreamingClient<P> messages;
  private final Function<P, Optional<Instant>> expiryOf;
  private final TenantReconciler.Environment environment;
  private final Thread thread = RepeatedWork.thread("expired-messages", this::runPass);
  private @Nullable Instant nextPass; // guarded by this

  /**
   * @param expiryOf empty for a message that is unfinished
   */
  ExpiredMessages(
      Class<P> type,
      Function<P, Optional<Instant>> expiryOf,
      TenantReconciler.Environment environment) {
    super(Void.class, "expired-messages");
    this.expiryOf = expiryOf;
    this.environment = environment;
    var fields = Fields.of("spec.ttlAfterFinished", "status.phase", "status.conditions");
    messages =
        StreamingClient.of(environment.client(), type, fields)
            .withFields("spec.ttlAfterFinished!=");
    nextPass = now();
  }

  /** Runs a pass at this time or earlier. */
  synchronized void schedule(Instant time) {
    if (nextPass == null || time.isBefore(nextPass)) {
      nextPass = time;
      notifyAll();
    }
  }

  private synchronized void awaitPass() throws InterruptedException {
    while (nextPass == null || now().isBefore(nextPass) || !environment.leadership().leads()) {
      wait(
          nextPass == null
              ? 0
              : Math.max(MIN_PAUSE.toMillis(), Duration.between(now(), nextPass).toMillis()));
    }
    nextPass = null;
  }

  private void runPass() throws InterruptedException {
    awaitPass();
    long start = System.nanoTime();
    var failures = new TreeMap<String, KubernetesClientException>();
    var watched = environment.settings().namespaces();
    for (var namespace : watched.isEmpty() ? Set.of("") : watched) {
      try {
        messages.inNamespace(namespace).list(message -> deleteIfExpired(message, failures));
      } catch (KubernetesClientException e) {
        failures.put(namespace, e);
      }
    }
    if (!failures.isEmpty() && isRunning()) {
      LOG.warn(
          "expired {} were not deleted: {}; trying again",
          messages,
          ApiServerErrors.of(failures.firstEntry().getValue()));
      schedule(now().plus(MAX_PAUSE));
    }
    TimeUnit.NANOSECONDS.sleep(
        Math.clamp(
            PAUSE_FACTOR * (System.nanoTime() - start), MIN_PAUSE.toNanos(), MAX_PAUSE.toNanos()));
  }

  /**
   * After a failure, the pass skips that namespace, so that its webhook cannot delay the others.
   */
  private void deleteIfExpired(P message, Map<String, KubernetesClientException> failures) {
    var namespace = message.getMetadata().getNamespace();
    var expiry = expiryOf.apply(message);
    if (expiry.isEmpty() || message.isMarkedForDeletion() || failures.containsKey(namespace)) {
      return;
    }
    if (now().isBefore(expiry.get()) || !environment.leadership().leads()) {
      schedule(expiry.get());
      return;
    }
    try {
      environment.client().resource(message).lockResourceVersion().delete();
    } catch (KubernetesClientException e) {
      failures.put(namespace, e);
    }
  }

  private Instant now() {
    return environment.clock().instant();
  }

  @Override
  public void start() {
    super.start();
    thread.start();
  }

  @Override
  public void stop() {
    super.stop();
    thread.interrupt();
  }
}
