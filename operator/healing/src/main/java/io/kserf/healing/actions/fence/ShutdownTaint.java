package io.kserf.healing.actions.fence;

import io.kserf.api.v1alpha1.healing.SerfFenceStatus.PowerState;
import io.kserf.healing.actions.steps.NodeMarks;
import io.kserf.healing.evidence.Timings;
import io.kserf.operator.common.resources.ClusterNode;
import io.kserf.operator.common.util.Instants;
import java.time.Duration;
import java.util.Optional;

/**
 * Decides whether the cloud controller's shutdown taint proves that a machine is off. An instance
 * is for one pass.
 *
 * <p>Every few seconds, the cloud controller adds the taint to each Node that is not Ready and
 * whose machine is shut down. It removes the taint only when the Node is Ready, and records no
 * time. So the taint may be left over on a machine that runs again.
 *
 * <p>The taint therefore counts only if this fence has seen the Node without it, after the last
 * renewal of the node's Lease. The machine has then been off since it last reached the API server,
 * which a kubelet needs to start its pods. That observation expires after {@link
 * Timings#PROOF_LIFETIME}, because a restore of etcd can bring it back. The fence removes any other
 * shutdown taint, so that the cloud controller has to report the state again. Kubernetes' own
 * taints keep pods off the Node meanwhile.
 */
final class ShutdownTaint {

  /** Limits the writes of the status while the fence waits for the taint. */
  private static final Duration RECORD_INTERVAL = Timings.PROOF_LIFETIME.dividedBy(3);

  private final FencePass pass;

  ShutdownTaint(FencePass pass) {
    this.pass = pass;
  }

  /**
   * Records the absence of the taint, or removes a taint of unknown age.
   *
   * @param hasRenewed whether the kubelet has renewed its Lease since the previous pass
   * @param mayRemove whether the fence would release the node if it had a proof
   * @return why there is no proof; empty if the machine is proven to be off
   */
  Optional<String> check(boolean hasRenewed, boolean mayRemove) {
    if (hasRenewed || pass.seen.leaseRenewTime().isEmpty()) {
      pass.status.untaintedTime(null);
      return Optional.of(
          "no shutdown taint counts, because the node's Lease was just renewed or is missing");
    }
    var now = pass.environment.clock().instant();
    if (pass.node().getSpec().getTaints().stream().noneMatch(ClusterNode::isShutdownTaint)) {
      if (Instants.isOlder(pass.status.untaintedTime(), RECORD_INTERVAL, now)) {
        pass.status.untaintedTime(now);
      }
      return Optional.of(
          "the cloud controller has not added a new taint " + ClusterNode.SHUTDOWN_TAINT);
    }
    if (ClusterNode.isReady(pass.node())) {
      pass.status.untaintedTime(null);
      return Optional.of("the shutdown taint is stale, because the Node is still Ready");
    }
    // On lasts until a fence agent's Job has reported whether it turned the machine off.
    if (pass.methods.states().stream().anyMatch(state -> state.power() == PowerState.ON)) {
      pass.status.untaintedTime(null);
      return Optional.of("the shutdown taint is stale, because a method reports the machine as on");
    }
    // Some clouds report a machine as shut down while it is still stopping.
    if (pass.client.verdict().filter(it -> it.node().portAnswers()).isPresent()) {
      pass.status.untaintedTime(null);
      return Optional.of("the shutdown taint does not count while the machine answers probes");
    }
    if (Instants.isOlder(pass.status.untaintedTime(), Timings.PROOF_LIFETIME, now)) {
      var doubt = "the shutdown taint may be older than the failure";
      return Optional.of(mayRemove && pass.mayAct() ? doubt + remove() : doubt);
    }
    return Optional.empty();
  }

  /** Returns the result as the end of a sentence. The next pass sees that the taint is gone. */
  private String remove() {
    var marks = NodeMarks.of(pass.node());
    var others =
        marks.taints().stream().filter(taint -> !ClusterNode.isShutdownTaint(taint)).toList();
    return pass.client
        .writeMarks(pass.node(), new NodeMarks(marks.annotations(), others, marks.isCordoned()))
        .map(why -> ", and cannot be removed: " + why)
        .orElse(", so it was removed; the cloud controller adds it again if the machine is off");
  }
}
