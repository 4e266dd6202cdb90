package io.kserf.operator.kubernetes.tenants;

import io.fabric8.kubernetes.api.model.Pod;
import io.kserf.operator.common.resources.TenantLimits;
import io.kserf.operator.kubernetes.watches.Fields;
import io.kserf.operator.kubernetes.watches.StreamingClient;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Lists the pods of a node at a bounded cost, because a tenant can bind any number to it. */
public final class NodePods {
  private static final Logger LOG = LoggerFactory.getLogger(NodePods.class);

  private static final int ELEMENTS_PER_POD = 20;

  private NodePods() {}

  /**
   * Returns at most {@link TenantLimits#PODS_PER_NODE} pods of each namespace and phase, so that
   * finished pods cannot displace running pods. Blocks.
   *
   * @param pods must read {@code status.phase}
   */
  public static List<Pod> list(String node, StreamingClient<Pod> pods) {
    var kept = new ArrayList<Pod>();
    var tooLarge = new HashMap<String, String>();
    var counts = new HashMap<String, Integer>();
    pods.withFields("spec.nodeName=" + node)
        .list(
            pod -> {
              var group =
                  "%s pods of namespace %s"
                      .formatted(pod.getStatus().getPhase(), pod.getMetadata().getNamespace());
              if (Fields.omittedFrom(pod).orElse(null) instanceof String field) {
                tooLarge.putIfAbsent(group, field);
              } else if (counts.merge(group, weightOf(pod), Integer::sum)
                  <= TenantLimits.PODS_PER_NODE) {
                kept.add(pod);
              }
            });
    counts.values().removeIf(count -> count <= TenantLimits.PODS_PER_NODE);
    counts
        .keySet()
        .forEach(
            group ->
                LOG.warn("node {} has too many {}, so some are left to Kubernetes", node, group));
    tooLarge.forEach(
        (group, field) ->
            LOG.warn(
                "node {}: some {} are left to Kubernetes, because {} is too large",
                node,
                group,
                field));
    return kept;
  }

  /** A pod with long lists takes the memory of several pods. */
  private static int weightOf(Pod pod) {
    var spec = pod.getSpec();
    int ports =
        Stream.concat(spec.getContainers().stream(), spec.getInitContainers().stream())
            .mapToInt(container -> 1 + container.getPorts().size())
            .sum();
    return 1
        + (ports
                + spec.getTolerations().size()
                + spec.getVolumes().size()
                + spec.getReadinessGates().size()
                + pod.getMetadata().getOwnerReferences().size())
            / ELEMENTS_PER_POD;
  }
}
