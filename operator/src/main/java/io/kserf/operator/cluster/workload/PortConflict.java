package io.kserf.operator.cluster.workload;

import io.kserf.api.v1alpha1.cluster.Ports;
import io.kserf.api.v1alpha1.cluster.SerfCluster;
import io.kserf.operator.common.resources.ClusterNode;
import io.kserf.operator.common.resources.Problem;
import io.kserf.operator.common.resources.ResourceNames;
import java.util.Collection;
import java.util.Comparator;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Finds an older SerfCluster that uses the same ports on the same node. */
public final class PortConflict {
  private static final Comparator<SerfCluster> BY_AGE =
      Comparator.comparing((SerfCluster cluster) -> cluster.getMetadata().getCreationTimestamp())
          .thenComparing(ResourceNames::pathOf);

  private PortConflict() {}

  /** Returns the conflict with the oldest such SerfCluster, if there is one. */
  public static Optional<Problem> of(
      SerfCluster cluster, Stream<SerfCluster> all, Collection<ClusterNode> nodes) {
    return all.filter(other -> BY_AGE.compare(other, cluster) < 0)
        .filter(other -> other.getMetadata().getDeletionTimestamp() == null)
        .filter(other -> other.getSpec().spectate() == null)
        .sorted(BY_AGE)
        .flatMap(other -> conflict(cluster, other, nodes).stream())
        .findFirst();
  }

  private static Optional<Problem> conflict(
      SerfCluster cluster, SerfCluster other, Collection<ClusterNode> nodes) {
    var taken = ports(other.getSpec().ports());
    var port =
        ports(cluster.getSpec().ports()).stream().filter(taken::contains).sorted().findFirst();
    if (port.isEmpty()) {
      return Optional.empty();
    }

    var ourNodes = ClusterNode.select(cluster.getSpec(), nodes);
    return ClusterNode.select(other.getSpec(), ourNodes).stream()
        .findFirst()
        .map(
            node ->
                Problem.permanent(
                    "PortsTaken",
                    "SerfCluster %s already uses port %d on node %s: change spec.ports, or select other nodes with spec.nodeSelector"
                        .formatted(ResourceNames.pathOf(other), port.get(), node.name())));
  }

  private static Set<Integer> ports(Ports ports) {
    return Set.of(ports.gossip(), ports.rpc(), ports.http());
  }
}
