package io.kserf.api.v1alpha1.healing;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import io.kserf.api.v1alpha1.common.ImmutableCopies;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Turns a machine off, releases what it held, and turns it on again. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@JsonIgnoreProperties(ignoreUnknown = true)
public record Fence(
    @JsonPropertyDescription(
            "The methods, which are tried in turn until one proves that the machine is off. Without methods or acceptShutdownTaint, the SerfFence waits until a user confirms that the machine is off.")
        @Size(max = 4)
        List<Choice> methods,
    @JsonPropertyDescription(
            "Whether the cloud controller's taint node.cloudprovider.kubernetes.io/shutdown proves that the machine is off. The operator removes a taint that may be older than the failure, and waits until the cloud controller adds it again. Set this only if your cloud does not report a machine as shut down while it is still stopping. Default: false.")
        Boolean acceptShutdownTaint,
    @JsonPropertyDescription(
            "A Job or webhook that runs while the machine is off, before its pods are released. If it fails or times out, the pods are released anyway.")
        @Nullable Hook beforeRelease,
    @JsonPropertyDescription(
            "Whether a control plane node may be turned off. The API servers of most control plane nodes must then be ready without it. Default: false.")
        Boolean allowControlPlane)
    implements HealingStep.Action {
  public Fence {
    methods = ImmutableCopies.of(methods);
    acceptShutdownTaint = Objects.requireNonNullElse(acceptShutdownTaint, false);
    allowControlPlane = Objects.requireNonNullElse(allowControlPlane, false);
  }

  /** Whether a method or the hook runs a Job. */
  public boolean runsJobs() {
    return (beforeRelease != null && beforeRelease.job() != null)
        || methods.stream().anyMatch(choice -> choice.job() != null || choice.fenceAgent() != null);
  }

  @Override
  public String title() {
    return "fence";
  }

  /** One way to turn a machine off. */
  public sealed interface Method permits Device, HealingJob, HealingWebhook {}

  /** A method that can also read the power state and turn the machine on. */
  public sealed interface Device extends Method permits Redfish, FenceAgent {
    NodeSecretRef secretRef();
  }

  /** A Job or a webhook. Exactly one field is set. */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  @JsonIgnoreProperties(ignoreUnknown = true)
  @ValidationRule(
      value = "has(self.job) != has(self.webhook)",
      message = "beforeRelease is either a job or a webhook")
  public record Hook(
      @JsonPropertyDescription("Runs a Job, and waits until it has succeeded.")
          @Nullable HealingJob job,
      @JsonPropertyDescription(
              "Sends the signed event io.kserf.node.off until the answer is a success.")
          @Nullable HealingWebhook webhook) {}

  /** An entry of {@link #methods}. Exactly one field is set. */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  @JsonIgnoreProperties(ignoreUnknown = true)
  @ValidationRule(
      value =
          "[has(self.redfish), has(self.fenceAgent), has(self.job), has(self.webhook)].filter(given, given).size() == 1",
      message =
          "a method of a fence is exactly one of redfish, fenceAgent, job and webhook: use a separate entry for each")
  public record Choice(
      @JsonPropertyDescription(
              "The operator itself turns the machine off through its BMC, and waits until the BMC reports PowerState Off.")
          @Nullable Redfish redfish,
      @JsonPropertyDescription(
              "A Job runs one of the ClusterLabs fence agents, for IPMI, power distribution units, hypervisors or clouds.")
          @Nullable FenceAgent fenceAgent,
      @JsonPropertyDescription(
              "A Job of your own, which must succeed only if the machine is off, and must not start to act after the Unix time in KSERF_NOT_AFTER.")
          @Nullable HealingJob job,
      @JsonPropertyDescription(
              "A webhook of your own, which gets the event io.kserf.node.fence. It must respond with a success only if the machine is off, and must not start to act after the Unix time in data.notAfter.")
          @Nullable HealingWebhook webhook) {
    /** Returns the field that is set. */
    @JsonIgnore
    public Method method() {
      return Stream.<@Nullable Method>of(redfish, fenceAgent, job, webhook)
          .flatMap(Stream::ofNullable)
          .findFirst()
          .orElseThrow(() -> new IllegalStateException("admission accepted an empty method"));
    }
  }

  /** A BMC that implements DMTF Redfish. */
  @JsonIgnoreProperties(ignoreUnknown = true)
  @ValidationRule(
      value = "self.secretRef.name.contains('$(KSERF_NODE)')",
      message =
          "the Secret's name must contain $(KSERF_NODE), such as bmc-$(KSERF_NODE): otherwise every node would be fenced by turning off the same machine")
  public record Redfish(
      @JsonPropertyDescription(
              "The node's Secret, with the keys url, username and password. Optional keys: tls.crt pins the BMC's certificate, ca.crt replaces the public CAs, system names the Redfish system instead of finding it by its UUID, and uuid replaces the Node's systemUUID.")
          @Required
          NodeSecretRef secretRef)
      implements Device {}

  /** A fence agent of the ClusterLabs project. */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  @JsonIgnoreProperties(ignoreUnknown = true)
  @ValidationRule(
      value = "has(self.plugFrom) || self.secretRef.name.contains('$(KSERF_NODE)')",
      message =
          "without plugFrom, the Secret's name must contain $(KSERF_NODE): otherwise every node would be fenced by turning off the same machine")
  public record FenceAgent(
      @JsonPropertyDescription("The name of the fence agent, such as fence_ipmilan.")
          @Required
          @Size(max = 64)
          @Pattern("^fence_[a-z0-9_]+$")
          String name,
      @JsonPropertyDescription(
              "The node's Secret, or with plugFrom the Secret of all nodes. Each key is a parameter of the fence agent, such as ip, username and password.")
          @Required
          NodeSecretRef secretRef,
      @JsonPropertyDescription(
              "The source of the parameter plug, which selects the machine: the Node's name, or the part of its providerID after the last slash. The fence agent must list that machine under the Node's name, and no other Node may claim it.")
          @Nullable PlugSource plugFrom,
      @JsonPropertyDescription(
              "The image with the fence agents. Default: kserf-fence-agents, from the registry and with the tag of the operator's default agent image.")
          @Size(min = 1, max = 1024)
          @Nullable String image,
      @JsonPropertyDescription(
              "The labels of the nodes on which the Jobs run, such as the control plane nodes. Choose nodes that you trust: their kubelets read the Secrets of all nodes, and report whether a machine is off.")
          @Required
          @Size(min = 1, max = 8)
          Map<String, String> nodeSelector)
      implements Device {
    public FenceAgent {
      nodeSelector = ImmutableCopies.of(nodeSelector);
    }
  }

  /** The field of a Node that identifies its machine to a fence agent. */
  public enum PlugSource {
    @JsonProperty("NodeName")
    NODE_NAME,
    @JsonProperty("ProviderID")
    PROVIDER_ID
  }

  /** The Secret with which a node is fenced, in the namespace of the SerfCluster. */
  @JsonIgnoreProperties(ignoreUnknown = true)
  public record NodeSecretRef(
      @JsonPropertyDescription(
              "The name of the Secret, in which $(KSERF_NODE) stands for the node's name, such as bmc-$(KSERF_NODE).")
          @Required
          @Size(min = 1, max = 253)
          String name) {
    /**
     * Returns the name of a node's Secret. No other variable is expanded, because a kubelet could
     * influence it.
     */
    public String nameFor(String node) {
      return name.replace("$(KSERF_NODE)", node);
    }
  }
}
