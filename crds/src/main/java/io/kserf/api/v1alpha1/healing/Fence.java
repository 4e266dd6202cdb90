package io.kserf.api.v1alpha1.healing;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import io.kserf.api.v1alpha1.common.ImmutableCopies;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Turns a machine off, and proves that it is off. */
@JsonIgnoreProperties(ignoreUnknown = true)
public record Fence(
    @JsonPropertyDescription(
            "The methods, which are tried in this order until one proves that the machine is off.")
        @Required
        @Size(min = 1, max = 4)
        List<Choice> methods)
    implements HealingStep.Action {
  public Fence {
    methods = ImmutableCopies.of(methods);
  }

  @Override
  public String title() {
    return "fence";
  }

  /** One way to turn a machine off. */
  public sealed interface Method permits Redfish, Agent, Manual, HealingJob, HealingWebhook {
    /** Whether the method can also read the power state and turn the machine on. */
    default boolean controlsPower() {
      return this instanceof Redfish || this instanceof Agent;
    }
  }

  /** An entry of {@link #methods}. Exactly one field is set. */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  @JsonIgnoreProperties(ignoreUnknown = true)
  @ValidationRule(
      value =
          "[has(self.redfish), has(self.agent), has(self.job), has(self.webhook), has(self.manual)].filter(given, given).size() == 1",
      message =
          "a method of a fence is exactly one of redfish, agent, job, webhook and manual: use a separate entry for each")
  public record Choice(
      @JsonPropertyDescription(
              "The operator itself turns the machine off through its BMC, and waits until the BMC reports PowerState Off.")
          @Nullable Redfish redfish,
      @JsonPropertyDescription(
              "A Job runs one of the ClusterLabs fence agents, for IPMI, power distribution units, hypervisors or clouds.")
          @Nullable Agent agent,
      @JsonPropertyDescription("A Job of your own, which must succeed only if the machine is off.")
          @Nullable HealingJob job,
      @JsonPropertyDescription(
              "A webhook of your own, which must respond with a success only if the machine is off.")
          @Nullable HealingWebhook webhook,
      @JsonPropertyDescription(
              "Waits, without a timeout, until a person confirms that the machine is off by annotating the SerfHealing with kserf.io/off=BOOT_ID.")
          @Nullable Manual manual) {
    /** Returns the field that is set. */
    @JsonIgnore
    public Method method() {
      return Stream.<@Nullable Method>of(redfish, agent, job, webhook, manual)
          .flatMap(Stream::ofNullable)
          .findFirst()
          .orElseThrow(() -> new IllegalStateException("admission accepted an empty method"));
    }
  }

  /** A BMC that implements DMTF Redfish. */
  @JsonIgnoreProperties(ignoreUnknown = true)
  public record Redfish(
      @JsonPropertyDescription(
              "The node's Secret, with the keys url, username and password. Optional keys: tls.crt pins the BMC's certificate, ca.crt replaces the public CAs, system names the Redfish system instead of finding it by its UUID, and uuid replaces the Node's systemUUID.")
          @Required
          NodeSecretRef secretRef)
      implements Method {}

  /** A fence agent of the ClusterLabs project. */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  @JsonIgnoreProperties(ignoreUnknown = true)
  public record Agent(
      @JsonPropertyDescription("The name of the fence agent, such as fence_ipmilan.")
          @Required
          @Size(max = 64)
          @Pattern("^fence_[a-z0-9_]+$")
          String name,
      @JsonPropertyDescription(
              "The node's Secret. Each key is a parameter of the fence agent, such as ip, username and password.")
          @Required
          NodeSecretRef secretRef,
      @JsonPropertyDescription(
              "The image with the fence agents. Default: kserf-fence-agents, from the registry and with the tag of the operator's default agent image.")
          @Size(min = 1, max = 1024)
          @Nullable String image)
      implements Method {}

  /** A person's confirmation. */
  @JsonIgnoreProperties(ignoreUnknown = true)
  public record Manual() implements Method {}

  /** A Secret that exists once for each node, in the namespace of the SerfCluster. */
  @JsonIgnoreProperties(ignoreUnknown = true)
  public record NodeSecretRef(
      @JsonPropertyDescription(
              "The name of the Secret, in which $(KSERF_NODE) stands for the node's name, such as bmc-$(KSERF_NODE).")
          @Required
          @Size(max = 253)
          @ValidationRule(
              value = "self.contains('$(KSERF_NODE)')",
              message =
                  "the Secret's name must contain $(KSERF_NODE), such as bmc-$(KSERF_NODE): otherwise every node would be fenced by turning off the same machine")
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
