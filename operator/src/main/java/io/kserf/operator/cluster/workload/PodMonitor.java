package io.kserf.operator.cluster.workload;

import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Version;
import io.kserf.operator.common.resources.ResourceNames;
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

  /** The path of the metrics, and the rules that set the address to scrape. */
  @RegisterForReflection
  public record Endpoint(String path, List<Relabeling> relabelings) {}

  /** A relabeling rule of Prometheus. */
  @RegisterForReflection
  public record Relabeling(
      String action,
      List<String> sourceLabels,
      String regex,
      String targetLabel,
      String replacement) {}

  static PodMonitor of(DesiredState desired) {
    var cluster = desired.cluster();
    int port = cluster.getSpec().ports().http();
    // The pods declare no port that could be named here; see AgentDaemonSet.
    var ipv4 = setAddress("([^:]+)", "$1:" + port);
    var ipv6 = setAddress("(.*:.*)", "[$1]:" + port);
    var monitor = new PodMonitor();
    monitor.setMetadata(ResourceNames.meta(cluster, ResourceNames.agents(cluster)));
    monitor.setSpec(
        new Spec(
            new Selector(ResourceNames.selector(cluster)),
            List.of(new Endpoint("/metrics", List.of(ipv4, ipv6)))));
    return monitor;
  }

  private static Relabeling setAddress(String podIp, String address) {
    return new Relabeling(
        "replace", List.of("__meta_kubernetes_pod_ip"), podIp, "__address__", address);
  }
}
