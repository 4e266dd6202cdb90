package io.kserf.operator.cluster.workload;

import io.fabric8.kubernetes.client.KubernetesClientException;
import io.kserf.api.v1alpha1.cluster.SerfCluster;
import io.kserf.operator.common.resources.Problem;
import io.kserf.operator.kubernetes.ClusterCache;
import io.kserf.operator.kubernetes.apiserver.ApiServerErrors;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Records writes that the API server has rejected instead of throwing, so that members are still
 * watched and the status reports the cause.
 */
public final class RejectedWrites {
  /** Limits a hanging admission webhook to a tenth of a reconcile thread. */
  private static final int PAUSE_FACTOR = 9;

  /**
   * With requests of up to 10 s, this cap raises that share to a third, but a recovered webhook is
   * detected sooner.
   */
  private static final long MAX_PAUSE = Duration.ofSeconds(20).toNanos();

  private final LongSupplier nanoTime;
  private final ClusterCache<Rejection> rejections = new ClusterCache<>();

  /**
   * @param generation the generation of the SerfCluster, because a new one may have fixed the cause
   * @param retryAt when the next attempt is allowed, in nanoseconds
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
   * Runs writes until one is rejected. After a slow rejection, writes are paused for a few seconds
   * or until the SerfCluster's spec changes.
   *
   * @return whether everything was written
   * @throws KubernetesClientException if the API server fails, or if another client wrote
   *     concurrently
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
