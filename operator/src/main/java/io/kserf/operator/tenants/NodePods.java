package io.kserf.operator.tenants;

import io.fabric8.kubernetes.api.model.Pod;
import io.kserf.operator.watches.StreamingClient;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Lists the pods of a node at a bounded cost, because a tenant can bind any number to it. */
public final class NodePods {
  private static final Logger LOG = LoggerFactory.getLogger(NodePods.class);

  private NodePods() {}

  /**
   * Returns at most {@link TenantLimits#PODS_PER_NODE} pods of each namespace and phase, so that
   * finished pods cannot displace running pods. Blocks.
   *
   * @param pods must read {@code status.phase}
   */
  public static List<Pod> list(String node, StreamingClient<Pod> pods) {
    var kept = new ArrayList<Pod>();
    var counts = new HashMap<String, Integer>();
    pods.withFields("spec.nodeName=" + node)
        .list(
            pod -> {
              var group =
                  "%s pods of namespace %s"
                      .formatted(pod.getStatus().getPhase(), pod.getMetadata().getNamespace());
              if (counts.merge(group, 1, Integer::sum) <= TenantLimits.PODS_PER_NODE) {
                kept.add(pod);
              }
            });
    counts.values().removeIf(count -> count <= TenantLimits.PODS_PER_NODE);
    counts.forEach(
        (group, count) ->
            LOG.warn(
                "node {} has {} {}: the operator reads only {}, and leaves the others to Kubernetes",
                node,
                count,
                group,
                TenantLimits.PODS_PER_NODE));
    return kept;
  }
}
