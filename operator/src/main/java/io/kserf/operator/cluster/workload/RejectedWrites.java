package io.kserf.operator.cluster.workload;

import io.fabric8.kubernetes.client.KubernetesClientException;
import io.kserf.api.v1alpha1.cluster.SerfCluster;
import io.kserf.operator.apiserver.ApiServerErrors;
import io.kserf.operator.conditions.Problem;
import io.kserf.operator.kubernetes.ClusterCache;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Remembers writes that the API server has rejected, instead of throwing: members are still
 * watched, and the status reports the cause.
 */
public final class RejectedWrites {
  /** Limits a hanging admission webhook to a tenth of a reconcile thread. */
  private static final int PAUSE_FACTOR = 9;

  /**
   * With requests of up to 10 s this raises the share to a third, but a webhook that has recovered
   * is detected sooner.
   */
  private static final long MAX_PAUSE = Duration.ofSeconds(20).toNanos();

  private final LongSupplier nanoTime;
  private final ClusterCache<Rejection> rejections = new ClusterCache<>();

  /**
   * @param generation of the SerfCluster: a new one may have fixed the cause
   * @param retryAt when the next attempt may be made, in nanoseconds
   */
  private record Rejection(Problem problem, @Nullable Long generation, long retryAt) {
    boolean pausesWrites(SerfCluster cluster, long now) {
      return now - retryAt < 0 && Objects.equals(generation, cluster.getMetadata().getGeneration());
    }
  }

  public RejectedWrites(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
  }

  public Optional<Problem> lastProblem(SerfCluster cluster) {
    return rejections.get(cluster).map(Rejection::problem);
  }

  /**
   * Runs writes until one is rejected. If that took long, nothing is written for some seconds, or
   * until the SerfCluster's spec changes.
   *
   * @return whether all was written
   * @throws KubernetesClientException if the API server fails, or another client wrote in between
   */
  public boolean tryApply(SerfCluster cluster, Runnable writes) {
    long began = nanoTime.getAsLong();
    if (rejections
        .get(cluster)
        .filter(rejection -> rejection.pausesWrites(cluster, began))
        .isPresent()) {
      return false;
    }
    try {
      writes.run();
      rejections.remove(cluster);
      return true;
    } catch (KubernetesClientException e) {
      long now = nanoTime.getAsLong();
      long retryAt = now + Math.min(PAUSE_FACTOR * (now - began), MAX_PAUSE);
      var generation = cluster.getMetadata().getGeneration();
      rejections.put(
          cluster,
          new Rejection(ApiServerErrors.problemOrRethrow(e, "SerfCluster"), generation, retryAt));
      return false;
    }
  }
}
