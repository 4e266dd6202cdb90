package io.kserf.operator.cluster.workload;

import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Version;
import io.kserf.operator.kubernetes.ResourceNames;
import io.quarkus.runtime.annotations.RegisterForReflection;
import java.util.List;
import java.util.Map;

/** The part of the Prometheus operator's PodMonitor that is needed to scrape agents. */
@Group(PodMonitor.GROUP)
@Version(PodMonitor.VERSION)
@RegisterForReflection
public final class PodMonitor extends CustomResource<PodMonitor.Spec, Void> implements Namespaced {
  public static final String GROUP = "monitoring.coreos.com";
  static final String VERSION = "v1";

  /** Selects the pods and their metrics endpoints. */
  @RegisterForReflection
  public record Spec(Selector selector, List<Endpoint> podMetricsEndpoints) {}

  /** Selects pods by their labels. */
  @RegisterForReflection
  public record Selector(Map<String, String> matchLabels) {}

  /** The name of a container port, and the path of the metrics. */
  @RegisterForReflection
  public record Endpoint(String port, String path) {}

  static PodMonitor of(DesiredState desired) {
    var cluster = desired.cluster();
    var monitor = new PodMonitor();
    monitor.setMetadata(ResourceNames.meta(cluster, ResourceNames.agents(cluster)));
    monitor.setSpec(
        new Spec(
            new Selector(ResourceNames.selector(cluster)),
            List.of(new Endpoint(AgentDaemonSet.HTTP_PORT, "/metrics"))));
    return monitor;
  }
}
