package io.kserf.operator.cluster.privileged;

import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.apps.DaemonSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.kserf.api.v1alpha1.cluster.SerfCluster;
import io.kserf.operator.agents.RepeatedWork;
import io.kserf.operator.agents.connection.TlsFiles;
import io.kserf.operator.cluster.privileged.PrivilegedDaemonSet.Feature;
import io.kserf.operator.common.leadership.Leadership;
import io.kserf.operator.common.resources.Problem;
import io.kserf.operator.common.resources.ProblemException;
import io.kserf.operator.common.resources.ResourceNames;
import io.kserf.operator.kubernetes.SecretCache;
import io.kserf.operator.kubernetes.apiserver.ApiServerErrors;
import io.kserf.operator.kubernetes.apiserver.UrgentRequests;
import io.kserf.rpc.tls.TlsClient;
import java.time.Clock;
import java.time.Duration;
import java.util.Collections;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes the privileged DaemonSet of one SerfCluster and its Secrets, on its own thread.
 * Thread-safe.
 */
final class PrivilegedWorkload {
  static final Problem STARTING = starting("the operator has not applied its DaemonSet");

  private static final Logger LOG = LoggerFactory.getLogger(PrivilegedWorkload.class);
  private static final Duration INTERVAL = Duration.ofMinutes(1);
  private static final Duration RETRY_AFTER_REFUSAL = Duration.ofSeconds(10);
  private static final Duration RETRY_AFTER_FAILURE = Duration.ofSeconds(2);
  private static final String WITHOUT_RESETS =
      """
      {"spec": {"template": {"spec": {"containers": [{"name": "%s", "$patch": "delete"}]}}}}
      """
          .formatted(Feature.RESETS.command);

  private final KubernetesClient client;
  private final Leadership leadership;
  private final Clock clock;
  private final Runnable onRefusalChange;
  private final TlsFiles files = new TlsFiles();
  private final Semaphore changes = new Semaphore(0);
  private final Thread thread = RepeatedWork.thread("privileged-pods", this::run);

  private volatile Desired desired;
  private volatile Optional<Boolean> areResetsWanted = Optional.empty();
  private volatile Runnable onCredentials = () -> {};

  // Only the thread writes these.
  private volatile Optional<TlsClient> tls = Optional.empty();
  private volatile Optional<Problem> reloaderProblem = Optional.of(STARTING);
  private volatile Optional<String> resetsFailure = Optional.empty();
  private boolean isAbsent;

  /**
   * @param agents the agents' pod template; empty until their DaemonSet exists
   */
  record Desired(SerfCluster cluster, Optional<PodSpec> agents) {}

  PrivilegedWorkload(
      Desired desired,
      KubernetesClient client,
      Leadership leadership,
      Clock clock,
      Runnable onRefusalChange) {
    this.desired = desired;
    this.client = client;
    this.leadership = leadership;
    this.clock = clock;
    this.onRefusalChange = onRefusalChange;
    thread.start();
  }

  void update(Desired next) {
    var previous = desired;
    desired = next;
    if (!next.cluster().getSpec().equals(previous.cluster().getSpec())
        || !next.agents().equals(previous.agents())) {
      changes.release();
    }
  }

  void setResetsWanted(boolean isWanted, Runnable onCredentials) {
    this.onCredentials = onCredentials;
    if (!areResetsWanted.equals(Optional.of(isWanted))) {
      areResetsWanted = Optional.of(isWanted);
      changes.release();
    }
  }

  PrivilegedPods.Resets resets() {
    return new PrivilegedPods.Resets(tls, desired.cluster().getSpec().ports(), resetsFailure);
  }

  TlsClient reloaderClient() {
    var problem = reloaderProblem;
    if (problem.isPresent()) {
      throw new ProblemException(problem.get());
    }
    return tls.orElseThrow();
  }

  Optional<Problem> reloaderRefusal() {
    return reloaderProblem.filter(Problem::isPermanent);
  }

  private void run() throws InterruptedException {
    changes.drainPermits();
    var refusal = reloaderRefusal();
    var pause = Leadership.RECHECK_INTERVAL;
    if (leadership.leads()) {
      pause = tryReconcile();
    } else {
      // Another leader may change both.
      areResetsWanted = Optional.empty();
      isAbsent = false;
    }
    if (!refusal.equals(reloaderRefusal())) {
      onRefusalChange.run();
    }
    var _ = changes.tryAcquire(pause.toMillis(), TimeUnit.MILLISECONDS);
  }

  /** Returns the time until the next attempt. */
  private Duration tryReconcile() {
    try {
      var refusals = reconcile(desired);
      resetsFailure = Optional.ofNullable(refusals.get(Feature.RESETS));
      return refusals.isEmpty() ? INTERVAL : RETRY_AFTER_REFUSAL;
    } catch (KubernetesClientException e) {
      var message = ApiServerErrors.of(e);
      if (resetsFailure.isEmpty() && !thread.isInterrupted()) {
        LOG.warn(
            "cannot update the privileged pods of SerfCluster {}: {}",
            ResourceNames.pathOf(desired.cluster()),
            message);
      }
      resetsFailure = Optional.of(message);
      if (reloaderProblem.isPresent() && reloaderRefusal().isEmpty()) {
        reloaderProblem = Optional.of(starting(message));
      }
      return ApiServerErrors.isRejection(e) ? RETRY_AFTER_REFUSAL : RETRY_AFTER_FAILURE;
    }
  }

  /** Returns the reason for each wanted feature that could not be applied. */
  private Map<Feature, String> reconcile(Desired current) {
    var cluster = current.cluster();
    var spec = cluster.getSpec();
    var running = runningFeatures(cluster);
    var wanted = EnumSet.noneOf(Feature.class);
    if (areResetsWanted.orElse(running.contains(Feature.RESETS))) {
      wanted.add(Feature.RESETS);
    }
    if (spec.suspend() ? running.contains(Feature.RELOADER) : spec.reloader().enabled()) {
      wanted.add(Feature.RELOADER);
    } else {
      reloaderProblem =
          Optional.of(
              spec.suspend() ? starting("spec.suspend of the SerfCluster is true") : STARTING);
    }
    // This comes first, because the features that are turned off must stop even if the others
    // cannot be applied.
    if (!running.isEmpty() && Collections.disjoint(running, wanted)) {
      daemonSet(cluster).delete();
    } else if (running.contains(Feature.RESETS)
        && !wanted.contains(Feature.RESETS)
        && spec.suspend()) {
      daemonSet(cluster).patch(PatchContext.of(PatchType.STRATEGIC_MERGE), WITHOUT_RESETS);
    }
    isAbsent = wanted.isEmpty();
    if (wanted.isEmpty()) {
      return Map.of();
    }
    if (current.agents().isEmpty()) {
      return Map.of(
          Feature.RESETS, "SerfCluster " + ResourceNames.nameOf(cluster) + " has no agents yet");
    }
    applyCertificates(cluster);
    Map<Feature, String> refusals =
        spec.suspend() ? Map.of() : applyAllowed(cluster, current.agents().get(), wanted);
    if (wanted.contains(Feature.RELOADER)) {
      reloaderProblem =
          Optional.ofNullable(refusals.get(Feature.RELOADER)).map(PrivilegedWorkload::refused);
    }
    // Nodes must not continue to reset connections without a policy.
    if (!refusals.isEmpty()
        && running.contains(Feature.RESETS)
        && !wanted.contains(Feature.RESETS)) {
      daemonSet(cluster).delete();
    }
    return refusals;
  }

  private Set<Feature> runningFeatures(SerfCluster cluster) {
    if (!isAbsent
        && UrgentRequests.send(daemonSet(cluster)::get) instanceof DaemonSet found
        && PrivilegedDaemonSet.hasOwnLabels(found, ResourceNames.nameOf(cluster))) {
      return PrivilegedDaemonSet.featuresOf(found);
    }
    return Set.of();
  }

  private void applyCertificates(SerfCluster cluster) {
    var credentials =
        PrivilegedCertificates.apply(
            cluster, new SecretCache(clock, INTERVAL), client, clock.instant());
    var previous = tls;
    tls = Optional.of(files.clientFor(credentials));
    if (!tls.equals(previous)) {
      onCredentials.run();
    }
  }

  /**
   * Each feature needs its own role. If both together are refused, the first one that is allowed
   * runs alone.
   */
  private Map<Feature, String> applyAllowed(
      SerfCluster cluster, PodSpec agents, Set<Feature> wanted) {
    var refusal = apply(PrivilegedDaemonSet.of(cluster, agents, wanted));
    if (refusal.isEmpty()) {
      return Map.of();
    }
    var refusals = new EnumMap<Feature, String>(Feature.class);
    for (var feature : wanted) {
      refusals.put(feature, refusal.get());
    }
    if (wanted.size() > 1) {
      for (var feature : wanted) {
        if (apply(PrivilegedDaemonSet.of(cluster, agents, Set.of(feature))).isEmpty()) {
          refusals.remove(feature);
          break;
        }
      }
    }
    return refusals;
  }

  /**
   * Returns the API server's refusal, if any. Unlike an urgent request, this is sent only once,
   * because a late copy could undo the next change.
   */
  private Optional<String> apply(DaemonSet set) {
    try {
      client.resource(set).fieldManager(ResourceNames.MANAGER).forceConflicts().serverSideApply();
      return Optional.empty();
    } catch (KubernetesClientException e) {
      if (!ApiServerErrors.isRejection(e)) {
        throw e;
      }
      return Optional.of(ApiServerErrors.of(e));
    }
  }

  private Resource<DaemonSet> daemonSet(SerfCluster cluster) {
    return client
        .apps()
        .daemonSets()
        .inNamespace(cluster.getMetadata().getNamespace())
        .withName(PrivilegedDaemonSet.nameOf(ResourceNames.nameOf(cluster)));
  }

  private static Problem starting(String cause) {
    return Problem.temporary("ReloaderStarting", "the reloader is not available yet: " + cause);
  }

  private static Problem refused(String refusal) {
    return Problem.permanent(
        "ReloaderRefused",
        "the operator may not run the reloader: set reload.enabled in the Helm release, or apply deploy/reload; "
            + refusal);
  }

  void close() {
    thread.interrupt();
    files.close();
  }
}
