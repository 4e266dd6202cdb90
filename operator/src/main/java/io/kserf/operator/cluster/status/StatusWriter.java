package io.kserf.operator.cluster.status;

import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.kserf.api.v1alpha1.cluster.SerfCluster;
import io.kserf.api.v1alpha1.cluster.SerfClusterStatus;
import io.kserf.operator.cluster.members.MemberList;
import io.kserf.operator.cluster.members.MemberSliceStore;
import io.kserf.operator.cluster.members.MembershipEventRecorder;
import io.kserf.operator.kubernetes.StatusPatcher;
import java.time.Duration;

/**
 * Writes a cluster's member slices, then Events, then its status, at limited rates. Changes in
 * between are written together.
 */
public final class StatusWriter {
  /** The minimum interval between two writes of a cluster's status. */
  private static final Duration STATUS_INTERVAL = Duration.ofSeconds(2);

  /**
   * The average interval between two writes of a cluster's slices. SerfServices and healing depend
   * on the slices.
   */
  private static final Duration SLICE_INTERVAL = Duration.ofMillis(500);

  /**
   * One failure causes two writes, and the second must not be delayed: first the agent stops
   * answering, and then its member is declared failed.
   */
  private static final int SLICE_BURST = 3;

  private final WriteRateLimiter slices =
      new WriteRateLimiter(SLICE_INTERVAL, SLICE_BURST, System::nanoTime);
  private final WriteRateLimiter statuses =
      new WriteRateLimiter(STATUS_INTERVAL, 1, System::nanoTime);
  private final StatusPatcher<SerfCluster, SerfClusterStatus> statusPatcher;
  private final MembershipEventRecorder membershipEventRecorder;

  public StatusWriter(
      StatusPatcher<SerfCluster, SerfClusterStatus> statusPatcher,
      MembershipEventRecorder membershipEventRecorder) {
    this.statusPatcher = statusPatcher;
    this.membershipEventRecorder = membershipEventRecorder;
  }

  /**
   * @param nextReconcileIn when to reconcile again if nothing happens
   */
  public UpdateControl<SerfCluster> write(
      SerfCluster cluster,
      MemberList memberList,
      SerfClusterStatus status,
      Duration nextReconcileIn,
      Context<SerfCluster> context) {
    var changes = MemberSliceStore.changes(cluster, memberList.members(), context);
    if (!changes.isEmpty()) {
      var wait = slices.waitingTime(cluster);
      if (wait.isPositive()) {
        return retryIn(wait);
      }
      slices.recordWrite(cluster);
      MemberSliceStore.write(changes, context);
      // Events are recorded after the slices are written, so that none is recorded twice.
      membershipEventRecorder.record(cluster, memberList.changes(), context.getClient());
    }
    if (!status.equals(cluster.getStatus())) {
      var wait = statuses.waitingTime(cluster);
      if (wait.isPositive()) {
        return retryIn(wait);
      }
      statuses.recordWrite(cluster);
    }
    return statusPatcher.write(cluster, status, nextReconcileIn, context);
  }

  private static UpdateControl<SerfCluster> retryIn(Duration wait) {
    return UpdateControl.<SerfCluster>noUpdate().rescheduleAfter(wait);
  }
}
