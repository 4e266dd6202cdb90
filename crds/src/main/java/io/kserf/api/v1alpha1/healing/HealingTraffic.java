package io.kserf.api.v1alpha1.healing;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import io.kserf.api.v1alpha1.common.CelRules;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** How traffic is kept away from a node that is unreachable. */
@JsonIgnoreProperties(ignoreUnknown = true)
public record HealingTraffic(
    @JsonPropertyDescription(
            "Marks the pods of a lost node not ready, so that Services send them no requests. The limits do not apply.")
        @Default("{}")
        MarkPodsNotReady markPodsNotReady,
    @JsonPropertyDescription(
            "Makes all other nodes route new connections away from the pods of an unreachable node, and reset open TCP connections to those pods once the node is down. The limits do not apply.")
        @Default("{}")
        ResetConnections resetConnections) {
  public static final HealingTraffic DEFAULT =
      new HealingTraffic(MarkPodsNotReady.DEFAULT, ResetConnections.DEFAULT);

  public HealingTraffic {
    markPodsNotReady = Objects.requireNonNullElse(markPodsNotReady, MarkPodsNotReady.DEFAULT);
    resetConnections = Objects.requireNonNullElse(resetConnections, ResetConnections.DEFAULT);
  }

  /** Whether connections to a dead node are reset. */
  @JsonIgnoreProperties(ignoreUnknown = true)
  public record ResetConnections(
      @JsonPropertyDescription(
              "Whether connections are reset. All policies of a SerfCluster share one DaemonSet, whose pods have the capabilities NET_ADMIN and NET_RAW. In Observe mode they only count connections. Default: false.")
          @Default("false")
          Boolean enabled,
      @JsonPropertyDescription(
              "The address ranges of the pod network, such as 10.244.0.0/16. Addresses that a Node or its pods claim outside these ranges are ignored. Default: no restriction.")
          @Size(max = 16)
          @ValidationRule(
              value = "self.all(network, isCIDR(network))",
              message = "podNetworks takes ranges such as 10.244.0.0/16")
          List<@Size(min = 1, max = 43) String> podNetworks,
      @JsonPropertyDescription(
              "TCP ports of pods, not of Services. Connections to these ports are never reset, refused or steered. The lists of all policies in the same mode that select a node are combined. Default: [25672], RabbitMQ's port for peers.")
          @Default("[25672]")
          @Size(max = 16)
          @ValidationRule(
              value = "self.all(port, port >= 1 && port <= 65535)",
              message = "sparedPorts takes ports from 1 to 65535")
          List<Integer> sparedPorts) {
    /** A reset between the members of a RabbitMQ cluster with Mnesia can split it permanently. */
    private static final List<Integer> DEFAULT_SPARED_PORTS = List.of(25672);

    public static final ResetConnections DEFAULT =
        new ResetConnections(false, List.of(), DEFAULT_SPARED_PORTS);

    public ResetConnections {
      enabled = Objects.requireNonNullElse(enabled, false);
      podNetworks = List.copyOf(Objects.requireNonNullElse(podNetworks, List.of()));
      sparedPorts = List.copyOf(Objects.requireNonNullElse(sparedPorts, DEFAULT_SPARED_PORTS));
    }
  }

  /** Defines which pods are marked not ready, and when. */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  @JsonIgnoreProperties(ignoreUnknown = true)
  public record MarkPodsNotReady(
      @JsonPropertyDescription(
              "Whether pods are marked. Only pods that are behind a Service and consent are marked. Those of ReplicaSets and DaemonSets, and those with the label kserf.io/interchangeable=true, are marked as soon as their node is unreachable, unless they are the last endpoints of a Service. Default: true.")
          @Default("true")
          Boolean enabled,
      @JsonPropertyDescription(
              "How long the node must be down before last endpoints and the pods of other controllers are marked, unless it is fenced earlier. A Service without endpoints refuses requests, and operators of databases may fail over when a pod is not ready. Default: the delay of the first step that cannot be undone. If that step is a fence, or if there is no such step, the operator does not mark these pods.")
          @Size(max = 18)
          @ValidationRule(
              value = CelRules.IS_DURATION + " && duration(self) <= duration('24h')",
              message = "otherPodsAfter takes a duration such as 30s or 2m, at most 24h")
          @Nullable String otherPodsAfter) {
    public static final MarkPodsNotReady DEFAULT = new MarkPodsNotReady(true, null);

    public MarkPodsNotReady {
      enabled = Objects.requireNonNullElse(enabled, true);
    }
  }
}
