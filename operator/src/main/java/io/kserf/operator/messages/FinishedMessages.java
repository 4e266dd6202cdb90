package io.kserf.operator.messages;

import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.kserf.api.v1alpha1.common.HasConditions;
import io.kserf.api.v1alpha1.messages.MessageSpec;
import io.kserf.operator.agents.RepeatedWork;
import io.kserf.operator.common.resources.ResourceNames;
import io.kserf.operator.kubernetes.TriggeringEventSource;
import io.kserf.operator.kubernetes.apiserver.ApiServerErrors;
import io.kserf.operator.kubernetes.tenants.TenantReconciler;
import io.kserf.operator.kubernetes.watches.Fields;
import io.kserf.operator.kubernetes.watches.StreamingClient;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Looks after finished messages, which no watch holds. Thread-safe.
 *
 * <ul>
 *   <li>A message is deleted after its {@code ttlAfterFinished}. The messages that have one are
 *       listed whenever the earliest expires.
 *   <li>A message is annotated again after {@code kubectl replace}, because a restored copy without
 *       annotations would be sent. For that, all messages are listed at intervals.
 * </ul>
 */
final class FinishedMessages<
        P extends CustomResource<? extends MessageSpec, S>, S extends HasConditions>
    extends TriggeringEventSource<Void, P> {
  private static final Logger LOG = LoggerFactory.getLogger(FinishedMessages.class);

  /** The pause after a pass is this many times as long as the pass, which bounds its CPU time. */
  private static final int PAUSE_FACTOR = 20;

  private static final Duration MIN_PAUSE = Duration.ofSeconds(1);
  private static final Duration MAX_PAUSE = Duration.ofMinutes(1);

  private static final Duration FULL_PASS_INTERVAL = Duration.ofMinutes(5);

  private final StreamingClient<P> messages;
  private final MessageReconciler<P, S> reconciler;
  private final TenantReconciler.Environment environment;
  private final Thread thread = RepeatedWork.thread("finished-messages", this::runPass);
  private Instant nextFullPass; // Only the thread uses it.
  private Instant nextPass; // guarded by this

  FinishedMessages(
      Class<P> type, MessageReconciler<P, S> reconciler, TenantReconciler.Environment environment) {
    super(Void.class, "finished-messages");
    this.reconciler = reconciler;
    this.environment = environment;
    var fields =
        Fields.of(
            "metadata.annotations." + MessageAnnotations.ORIGINAL,
            "spec.ttlAfterFinished",
            "status.phase",
            "status.conditions");
    messages = StreamingClient.of(environment.client(), type, fields);
    nextPass = now();
    nextFullPass = nextPass;
  }

  /** Runs a pass at this time or earlier. */
  synchronized void schedule(Instant time) {
    if (time.isBefore(nextPass)) {
      nextPass = time;
      notifyAll();
    }
  }

  /** Returns the field selector of the pass. */
  private synchronized String awaitPass() throws InterruptedException {
    while (now().isBefore(nextPass) || !environment.leadership().leads()) {
      wait(Math.max(MIN_PAUSE.toMillis(), Duration.between(now(), nextPass).toMillis()));
    }
    boolean isFull = !now().isBefore(nextFullPass);
    if (isFull) {
      nextFullPass = now().plus(FULL_PASS_INTERVAL);
    }
    nextPass = nextFullPass;
    return isFull ? "status.phase!=" : "status.phase!=,spec.ttlAfterFinished!=";
  }

  private void runPass() throws InterruptedException {
    var selected = messages.withFields(awaitPass());
    long start = System.nanoTime();
    var failures = new TreeMap<String, KubernetesClientException>();
    var watched = environment.settings().namespaces();
    for (var namespace : watched.isEmpty() ? Set.of("") : watched) {
      try {
        selected.inNamespace(namespace).list(message -> lookAfter(message, failures));
      } catch (KubernetesClientException e) {
        failures.put(namespace, e);
      }
    }
    if (!failures.isEmpty() && isRunning()) {
      LOG.warn(
          "finished {} were not deleted or annotated: {}; trying again",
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
  private void lookAfter(P message, Map<String, KubernetesClientException> failures) {
    var namespace = message.getMetadata().getNamespace();
    var transitions = reconciler.transitions(message);
    if (!transitions.isOver()
        || message.getSpec() == null
        || message.isMarkedForDeletion()
        || failures.containsKey(namespace)
        || !environment.leadership().leads()) {
      return;
    }
    var expiry = transitions.expiry(message.getSpec().ttlAfterFinished());
    try {
      if (expiry.isPresent() && !now().isBefore(expiry.get())) {
        environment.client().resource(message).lockResourceVersion().delete();
        return;
      }
      expiry.ifPresent(this::schedule);
      if (!MessageAnnotations.isAnnotated(message)) {
        messages
            .inNamespace(namespace)
            .annotate(
                ResourceNames.nameOf(message),
                message.getMetadata().getUid(),
                MessageAnnotations.ORIGINAL,
                MessageAnnotations.nameAndUid(message));
      }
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
