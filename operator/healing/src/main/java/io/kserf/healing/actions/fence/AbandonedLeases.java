package io.kserf.healing.actions.fence;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.kserf.healing.evidence.Timings;
import io.kserf.operator.common.resources.ResourceNames;
import io.kserf.operator.common.resources.TenantLimits;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the Leases that a machine held when it went off, among the Leases of all namespaces. Does
 * no I/O, and is not thread-safe.
 *
 * <p>A holder that is alive keeps working for several seconds after it has lost its Lease. So a
 * Lease is abandoned only if it has not been renewed since the node failed, and if its holder, up
 * to the first {@code _}, is one of these:
 *
 * <ul>
 *   <li>A running pod of the node in the Lease's namespace. In another namespace, a tenant could
 *       have given its own pod that name.
 *   <li>The node, which is how processes on the host network identify themselves. The name may lack
 *       its domain, unless another node has the same short name. Outside {@code kube-system} it
 *       needs a suffix, because a controller elsewhere may write a bare name to assign work to the
 *       node.
 * </ul>
 *
 * <p>Two kinds of Leases are no leader elections, and are left alone. A lock, as for a reboot,
 * lasts for a long time or forever, and is meant to outlast an outage. A heartbeat has the name of
 * its holder. That includes the node's own Lease: since Kubernetes 1.37, a write to it makes the
 * node controller leave a dead node Ready.
 */
public final class AbandonedLeases {

  private final String node;
  private final Instant failureTime;
  private final Set<String> podPaths;
  private final Map<String, List<Lease>> byNamespace = new HashMap<>();
  private boolean isShortNameShared;

  /**
   * @param pods the pods of the node
   */
  public AbandonedLeases(String node, List<Pod> pods, Instant failureTime) {
    this.node = node;
    this.failureTime = failureTime;
    podPaths =
        pods.stream()
            .filter(pod -> "Running".equals(pod.getStatus().getPhase()))
            .map(ResourceNames::pathOf)
            .collect(Collectors.toSet());
  }

  /** Must be called for every Lease, including those of the nodes. */
  public void examine(Lease lease) {
    var namespace = lease.getMetadata().getNamespace();
    if (ResourceNames.NODE_LEASES.equals(namespace)) {
      var name = ResourceNames.nameOf(lease);
      isShortNameShared |= !name.equals(node) && shortName(name).equals(shortName(node));
    } else if (isUnrenewedElection(lease) && (isHeldByPod(lease) || namesNode(lease))) {
      var found = byNamespace.computeIfAbsent(namespace, _ -> new ArrayList<>());
      if (found.size() < TenantLimits.LEASES) {
        found.add(lease);
      }
    }
  }

  /**
   * Returns the abandoned Leases among those examined. Namespaces with few of them come first.
   *
   * @param hasPodNamedLikeHolder whether the Lease's namespace has a pod with its holder's name.
   *     Such a pod may be the holder instead of the node
   */
  public Stream<Lease> result(Predicate<Lease> hasPodNamedLikeHolder) {
    return byNamespace.values().stream()
        .sorted(Comparator.comparingInt(List::size))
        .flatMap(List::stream)
        .filter(
            lease ->
                isHeldByPod(lease) || (namesNode(lease) && !hasPodNamedLikeHolder.test(lease)));
  }

  private boolean isUnrenewedElection(Lease lease) {
    var spec = lease.getSpec();
    return spec != null
        && spec.getHolderIdentity() != null
        && !holderOf(lease).equals(ResourceNames.nameOf(lease))
        && spec.getLeaseDurationSeconds() != null
        && spec.getLeaseDurationSeconds() <= Timings.LONGEST_ELECTION.toSeconds()
        && spec.getRenewTime() != null
        && spec.getRenewTime().toInstant().isBefore(failureTime);
  }

  private boolean isHeldByPod(Lease lease) {
    return podPaths.contains(lease.getMetadata().getNamespace() + "/" + holderOf(lease));
  }

  private boolean namesNode(Lease lease) {
    var holder = holderOf(lease);
    boolean isProcess =
        !holder.equals(lease.getSpec().getHolderIdentity())
            || "kube-system".equals(lease.getMetadata().getNamespace());
    return isProcess && (holder.equals(shortName(node)) ? !isShortNameShared : holder.equals(node));
  }

  public static String holderOf(Lease lease) {
    return lease.getSpec().getHolderIdentity().split("_", 2)[0];
  }

  private static String shortName(String node) {
    return node.split("\\.", 2)[0];
  }
}
