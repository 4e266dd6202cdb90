package io.kserf.api.v1alpha1.healing;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import io.kserf.api.v1alpha1.common.CelRules;
import io.kserf.api.v1alpha1.common.Toleration;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One action on a node. Apart from {@code after} and {@code timeout}, exactly one field is set. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@JsonIgnoreProperties(ignoreUnknown = true)
@ValidationRule(
    value =
        "[has(self.taint), has(self.cordon), has(self.event),"
            + " has(self.replacePods), has(self.evict), has(self.job),"
            + " has(self.webhook), has(self.fence), has(self.deleteMachine)]"
            + ".filter(given, given).size() == 1",
    message =
        "a step does exactly one thing, such as cordon or taint: use a separate step for each action")
@RecordBuilder
public record HealingStep(
    @JsonPropertyDescription(
            "How long the node must have shown no sign of life, counted from the failure of its member, before this step and all later steps run. Required for the first step that cannot be undone.")
        @Size(max = 18)
        @ValidationRule(
            value = CelRules.IS_DURATION + " && duration(self) <= duration('24h')",
            message = "after takes a duration such as 30s or 5m, at most 24h")
        @Nullable String after,
    @JsonPropertyDescription(
            "Adds a taint to the node. By default, the taint only keeps new pods away.")
        @Nullable NodeTaint taint,
    @JsonPropertyDescription(
            "Makes the node unschedulable, as kubectl cordon does. Before that, the"
                + " cluster gets the user event drain, see spec.announce. Some operators move a healthy database away from a cordoned node, so prefer a taint.")
        @Nullable Cordon cordon,
    @JsonPropertyDescription("Sends a user event to the cluster, with a SerfEvent.")
        @Nullable UserEventStep event,
    @JsonPropertyDescription(
            "Replaces the node's pods of Deployments as a rollout does: an old pod is deleted once its replacement is ready, and is kept if it works again first. Only pods that consent are replaced. The healing's status.skippedPods counts the others.")
        @Nullable ReplacePods replacePods,
    @JsonPropertyDescription(
            "Evicts the node's pods, as kubectl drain does: within their"
                + " PodDisruptionBudgets, and only if they consent. If a budget forbids an"
                + " eviction, the operator tries again.")
        @Nullable Eviction evict,
    @JsonPropertyDescription(
            "Runs a Job and waits until it has succeeded. The Job is stopped after the"
                + " timeout.")
        @Nullable HealingJob job,
    @JsonPropertyDescription(
            "Sends a signed request until the answer is a success. When the member is"
                + " back, another request reports that.")
        @Nullable HealingWebhook webhook,
    @JsonPropertyDescription(
            "Turns the machine off, releases its Leases, pods and volumes, and turns it on again. A SerfFence records the progress. A machine that is off already is released without the delay of after, and is not turned on.")
        @Nullable Fence fence,
    @JsonPropertyDescription(
            "Deletes the node's Machine of Cluster API, if a MachineSet will replace it.")
        @Nullable DeleteMachine deleteMachine,
    @JsonPropertyDescription(
            "How long later steps wait for this step. After that the step has failed, but is still tried again while the node is down, except for a Job that has run. A fence has no time limit: its timeout applies to each Job or webhook, to the effect of a request to a BMC, and to how long a refused release keeps the machine off. Default: 2m.")
        @Size(max = 18)
        @ValidationRule(
            value =
                CelRules.IS_DURATION
                    + " && duration(self) >= duration('1s') && duration(self) <= duration('24h')",
            message = "timeout takes a duration such as 30s or 5m, from 1s to 24h")
        String timeout) {
  private static final String DEFAULT_TIMEOUT = "2m";
  private static final String DELETE_EMPTY_DIR_DATA =
      "Whether the step also applies to pods with an emptyDir on disk, whose data is then lost, as with kubectl drain --delete-emptydir-data. Default: false.";

  public HealingStep {
    timeout = Objects.requireNonNullElse(timeout, DEFAULT_TIMEOUT);
  }

  /** Returns a step with the default timeout. */
  public static HealingStep of(Action action) {
    var step = HealingStepBuilder.builder().timeout(DEFAULT_TIMEOUT);
    return switch (action) {
      case NodeTaint taint -> step.taint(taint).build();
      case Cordon cordon -> step.cordon(cordon).build();
      case UserEventStep event -> step.event(event).build();

      case ReplacePods replace -> step.replacePods(replace).build();
      case Eviction eviction -> step.evict(eviction).build();
      case HealingJob job -> step.job(job).build();
      case HealingWebhook webhook -> step.webhook(webhook).build();
      case Fence fence -> step.fence(fence).build();

      case DeleteMachine machine -> step.deleteMachine(machine).build();
    };
  }

  /** Returns the action field that is set. */
  @JsonIgnore
  public Action action() {
    return actions()
        .findFirst()
        .orElseThrow(
            () -> new IllegalStateException("admission accepted a step without an action"));
  }

  /** Returns all action fields that are set. A valid step has exactly one. */
  @JsonIgnore
  public Stream<Action> actions() {
    return Stream.<@Nullable Action>of(
            taint, cordon, event, replacePods, evict, job, webhook, fence, deleteMachine)
        .flatMap(Stream::ofNullable);
  }

  /** Describes the action in a few words. Steps with the same effect have the same title. */
  @JsonIgnore
  public String title() {
    return action().title();
  }

  /** Whether the step would hurt a healthy node in a way that undoing it cannot repair. */
  @JsonIgnore
  public boolean isIrreversible() {
    return switch (action()) {
      case NodeTaint added -> added.effect() == Toleration.Effect.NO_EXECUTE;
      case Eviction _, Fence _, DeleteMachine _ -> true;
      case Cordon _, UserEventStep _, ReplacePods _, HealingJob _, HealingWebhook _ -> false;
    };
  }

  /** The action of a step. */
  public sealed interface Action
      permits NodeTaint,
          Cordon,
          UserEventStep,
          ReplacePods,
          Eviction,
          HealingJob,
          HealingWebhook,
          Fence,
          DeleteMachine {
    /** See {@link HealingStep#title()}. */
    String title();
  }

  /** A taint of a node. */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  @JsonIgnoreProperties(ignoreUnknown = true)
  public record NodeTaint(
      @JsonPropertyDescription(
              "The taint's key. The Cluster Autoscaler copies a taint to its templates for new nodes, unless the key has the default's prefix. Default: status-taint.cluster-autoscaler.kubernetes.io/kserf-unreachable.")
          @Size(max = 253)
          @ValidationRule(
              value =
                  "self.matches('^([a-z0-9]([-a-z0-9.]*[a-z0-9])?/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$')"
                      + " && !self.startsWith('node.kubernetes.io/')",
              message =
                  "taint.key takes a name such as example.com/lost; those of"
                      + " node.kubernetes.io/ are Kubernetes' own")
          String key,
      @JsonPropertyDescription("The taint's value. None if not set.")
          @Size(max = 63)
          @ValidationRule(
              value = "self.matches('^([A-Za-z0-9]([-A-Za-z0-9_.]*[A-Za-z0-9])?)?$')",
              message = "taint.value takes letters, digits, '-', '_' and '.'")
          @Nullable String value,
      @JsonPropertyDescription(
              "NoSchedule: no new pods. PreferNoSchedule: new pods only if no other node"
                  + " fits. NoExecute: pods that do not tolerate the taint are evicted, also those of DaemonSets. Default: NoSchedule.")
          Toleration.Effect effect)
      implements Action {
    public NodeTaint {
      key =
          Objects.requireNonNullElse(
              key, "status-taint.cluster-autoscaler.kubernetes.io/kserf-unreachable");
      effect = Objects.requireNonNullElse(effect, Toleration.Effect.NO_SCHEDULE);
    }

    @Override
    public String title() {
      return "taint %s:%s".formatted(key, effect.text());
    }
  }

  /** Cordons a node. */
  @JsonIgnoreProperties(ignoreUnknown = true)
  public record Cordon() implements Action {
    @Override
    public String title() {
      return "cordon";
    }
  }

  /** A user event. */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  @JsonIgnoreProperties(ignoreUnknown = true)
  public record UserEventStep(
      @JsonPropertyDescription("The user event's name, such as node-lost.")
          @Required
          @Size(min = 1, max = 128)
          String name,
      @JsonPropertyDescription(
              "The event's payload. $(KSERF_NODE), $(KSERF_MEMBER) and $(KSERF_ADDRESS) are"
                  + " replaced by the node's name, the member's name and its IP address. The"
                  + " node's name if not set.")
          @Size(max = 256)
          @Nullable String payload,
      @JsonPropertyDescription(
              "Name of a user event with the same payload that is sent when the member is back."
                  + " None if not set.")
          @Size(min = 1, max = 128)
          @Nullable String undoName)
      implements Action {

    @Override
    public String title() {
      return "event " + name;
    }
  }

  /** Starts replacements for a node's pods. */
  @JsonIgnoreProperties(ignoreUnknown = true)
  public record ReplacePods(
      @JsonPropertyDescription(
              "A Deployment's last working pods are replaced at once. All other pods are replaced when the node has been down for this long. Default: 1m.")
          @Size(max = 18)
          @ValidationRule(
              value = CelRules.IS_DURATION + " && duration(self) <= duration('24h')",
              message = "otherPodsAfter takes a duration such as 30s or 2m, at most 24h")
          String otherPodsAfter,
      @JsonPropertyDescription(DELETE_EMPTY_DIR_DATA) @JsonInclude(JsonInclude.Include.NON_DEFAULT)
          boolean deleteEmptyDirData)
      implements Action {
    public ReplacePods {
      otherPodsAfter = Objects.requireNonNullElse(otherPodsAfter, "1m");
    }

    @Override
    public String title() {
      return "replacePods";
    }
  }

  /** Evicts a node's pods. */
  @JsonIgnoreProperties(ignoreUnknown = true)
  public record Eviction(
      @JsonPropertyDescription(DELETE_EMPTY_DIR_DATA) @JsonInclude(JsonInclude.Include.NON_DEFAULT)
          boolean deleteEmptyDirData)
      implements Action {
    @Override
    public String title() {
      return "evict";
    }
  }

  /** Replaces a node's Machine. */
  @JsonIgnoreProperties(ignoreUnknown = true)
  public record DeleteMachine() implements Action {
    @Override
    public String title() {
      return "deleteMachine";
    }
  }
}
