package io.kserf.operator.cluster.status;

import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.kserf.api.v1alpha1.cluster.SerfCluster;
import io.kserf.api.v1alpha1.cluster.SerfClusterStatus;
import io.kserf.api.v1alpha1.cluster.SerfClusterStatusBuilder;
import io.kserf.operator.cluster.members.MemberList;
import io.kserf.operator.cluster.members.MemberSliceStore;
import io.kserf.operator.cluster.members.MembershipEventRecorder;
import io.kserf.operator.kubernetes.StatusPatcher;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import org.jspecify.annotations.Nullable;

/**
 * Writes a cluster's member slices, then Events, then its status, at limited rates. Changes in
 * between are written together.
 */
public final class StatusWriter {
  /** The minimum interval between two writes of a cluster's status. */
  private static final Duration STATUS_INTERVAL = Duration.ofSeconds(2);

  /**
   * The average interval between two writes of a cluster's slices. SerfServices depend on the
   * slices.
   */
  private static final Duration SLICE_INTERVAL = Duration.ofMillis(500);

  /**
   * One failure causes two writes, and the second must not be delayed: first the agent stops
   * answering, and then its member is declared failed.
   */
  private static final int SLICE_BURST = 3;

  /** An unchanged status is written this often, so that users can recognize a stale one. */
  private static final Duration REFRESH_INTERVAL = Duration.ofMinutes(1);

  private final WriteRateLimiter slices =
      new WriteRateLimiter(SLICE_INTERVAL, SLICE_BURST, System::nanoTime);
  private final WriteRateLimiter statuses =
      new WriteRateLimiter(STATUS_INTERVAL, 1, System::nanoTime);
  private final StatusPatcher<SerfCluster, SerfClusterStatus> statusPatcher;
  private final MembershipEventRecorder membershipEventRecorder;
  private final Clock clock;

  public StatusWriter(
      StatusPatcher<SerfCluster, SerfClusterStatus> statusPatcher,
      MembershipEventRecorder membershipEventRecorder,
      Clock clock) {
    this.clock = clock;
    this.statusPatcher = statusPatcher;
    this.membershipEventRecorder = membershipEventRecorder;
  }

  /**
   * @param nextReconcileIn when to reconcile again if nothing happens
   */
  public UpdateControl<SerfCluster> write(
      SerfCluster cluster,
      MemberSliceStore store,
      MemberList memberList,
      SerfClusterStatus status,
      Duration nextReconcileIn,
      Context<SerfCluster> context) {
    var changes = store.changes(cluster, memberList, context);
    if (!changes.isEmpty()) {
      var wait = slices.waitingTime(cluster);
      if (wait.isPositive()) {
        return retryIn(wait);
      }
      slices.recordWrite(cluster);
    }
    // Events are recorded after the slices are written, so that none is recorded twice.
    var events = store.write(memberList, changes, context);
    membershipEventRecorder.record(cluster, events, context.getClient());
    var stamped = withUpdateTime(status, cluster.getStatus(), clock.instant());
    if (!stamped.equals(cluster.getStatus())) {
      var wait = statuses.waitingTime(cluster);
      if (wait.isPositive()) {
        return retryIn(wait);
      }
      statuses.recordWrite(cluster);
    }
    var next = nextReconcileIn.compareTo(REFRESH_INTERVAL) < 0 ? nextReconcileIn : REFRESH_INTERVAL;
    return statusPatcher.write(cluster, stamped, next, context);
  }

  /** Returns the previous status if it is recent and nothing has changed, which avoids a write. */
  static SerfClusterStatus withUpdateTime(
      SerfClusterStatus status, @Nullable SerfClusterStatus previous, Instant now) {
    var builder = SerfClusterStatusBuilder.builder(status);
    if (previous != null
        && previous.lastUpdateTime() instanceof Instant updated
        // The previous leader's clock may have been ahead.
        && Duration.between(updated, now).abs().compareTo(REFRESH_INTERVAL) < 0
        && builder.lastUpdateTime(updated).build().equals(previous)) {
      return previous;
    }
    return builder.lastUpdateTime(now.truncatedTo(ChronoUnit.SECONDS)).build();
  }

  private static UpdateControl<SerfCluster> retryIn(Duration wait) {
    return UpdateControl.<SerfCluster>noUpdate().rescheduleAfter(wait);
  }
}
