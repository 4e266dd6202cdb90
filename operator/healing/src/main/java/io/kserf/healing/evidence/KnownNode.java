package io.kserf.healing.evidence;

import io.fabric8.kubernetes.api.model.Node;
import io.kserf.operator.common.resources.ClusterNode;
import java.util.Optional;

/** What the previous diagnosis of a node says about the evidence that is worth collecting. */
public interface KnownNode {
  /** The Node from the operator's watch. */
  Node node();

  /** Whether the node shows no sign of life. */
  boolean isAway();

  /** Whether the member, the agent or the kubelet is alive. */
  boolean isUp();

  /** The gray failure, if it is the node's own. */
  Optional<GrayFailure> degradation();

  default boolean isDegraded() {
    return degradation().isPresent();
  }

  default String name() {
    return node().getMetadata().getName();
  }

  default String uid() {
    return node().getMetadata().getUid();
  }

  /** Returns the node's zone, or an empty string if it has none. */
  default String zone() {
    return ClusterNode.zoneOf(node());
  }
}
