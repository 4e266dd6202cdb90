package io.kserf.api.v1alpha1.healing;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.kserf.api.v1alpha1.common.Condition;
import io.kserf.api.v1alpha1.common.HasConditions;
import io.kserf.api.v1alpha1.common.ImmutableCopies;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The progress of a healing, from which the next operator continues. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
@JsonIgnoreProperties(ignoreUnknown = true)
@RecordBuilder
public record SerfHealingStatus(
    @JsonPropertyDescription("The generation of the spec that this status is about.")
        @Nullable Long observedGeneration,
    @JsonPropertyDescription(
            "The current diagnosis of the node, or the last one before the healing finished.")
        @Nullable Diagnosis diagnosis,
    @JsonPropertyDescription("What prevents the next step although the node is down.")
        @Nullable BlockedBy blockedBy,
    @JsonPropertyDescription("The step that is running or being undone, or that comes next.")
        @Nullable String currentStep,
    @JsonPropertyDescription("The progress of each step of the spec.") @Size(max = 8)
        List<StepStatus> steps,
    @JsonPropertyDescription(
            "The node's pods that an action has left alone, counted by reason, as of the action's latest decision.")
        @Size(max = 64)
        List<SkippedPods> skippedPods,
    @JsonPropertyDescription("The ReplicaSets whose replacement pods do not work yet.")
        @Size(max = SerfHealingStatus.MAX_PENDING_REPLACEMENTS)
        List<PendingReplacement> pendingReplacements,
    @JsonPropertyDescription(
            "How the healing ended. Recovered: the node came back, and all steps are undone. NodeGone: the Node was deleted or replaced. Released: the policy no longer covers the node, and all steps are undone.")
        @Nullable HealingOutcome outcome,
    @JsonPropertyDescription("When the healing ended.") @Nullable Instant completionTime,
    @JsonPropertyDescription(
            "Ready: all steps have succeeded and their replacement pods work, or the healing has ended. Otherwise the message says what the healing waits for."
                + HasConditions.PROGRESS)
        @Size(max = 16)
        List<Condition> conditions)
    implements HasConditions {

  public static final int MAX_PENDING_REPLACEMENTS = 32;

  public SerfHealingStatus {
    steps = ImmutableCopies.of(steps);
    skippedPods = ImmutableCopies.of(skippedPods);
    pendingReplacements = ImmutableCopies.of(pendingReplacements);
    conditions = ImmutableCopies.of(conditions);
  }

  public static SerfHealingStatus empty() {
    return SerfHealingStatusBuilder.builder().build();
  }

  /** A ReplicaSet that lacks a working replacement for a pod of the node. */
  @JsonIgnoreProperties(ignoreUnknown = true)
  public record PendingReplacement(
      @JsonPropertyDescription("The namespace of the ReplicaSet.") @Required String namespace,
      @JsonPropertyDescription("The name of the ReplicaSet.") @Required String replicaSet,
      @JsonPropertyDescription(
              "The new pod and what keeps it from working, such as the scheduler's reason.")
          @Required
          String message) {}

  /** The pods that one action has left alone for one reason. */
  @JsonIgnoreProperties(ignoreUnknown = true)
  public record SkippedPods(
      @JsonPropertyDescription("The action: markPodsNotReady, replacePods or evict.") @Required
          String action,
      @JsonPropertyDescription("The reason in one word, such as EmptyDir.") @Required String reason,
      @JsonPropertyDescription("The number of pods.") @Required int count,
      @JsonPropertyDescription("Up to three of the pods, as namespace/name.")
          @Size(max = MAX_EXAMPLES)
          List<String> examples,
      @JsonPropertyDescription(
              "The reason as a sentence, with the setting that would change it, if any.")
          @Required
          String message) {
    public static final int MAX_EXAMPLES = 3;

    public SkippedPods {
      examples = ImmutableCopies.of(examples);
    }
  }

  /** The progress of one step. */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  @JsonIgnoreProperties(ignoreUnknown = true)
  public record StepStatus(
      @JsonPropertyDescription("The step in a few words.") @Required String name,
      @JsonPropertyDescription(
              "Pending: not started yet. Running: in progress until it succeeds or its timeout is over. Done: succeeded. AlreadyPresent: its effect existed before, and stays. Failed: not done in time. Reverting: being undone. Reverted: undone. DryRun: not done, because the policy only observes.")
          @Required
          StepPhase phase,
      @JsonPropertyDescription("The result of the step, or what it waits for.")
          @Nullable String message,
      @JsonPropertyDescription("When the step started.") @Nullable Instant startTime,
      @JsonPropertyDescription("When the operator started to undo the step.")
          @Nullable Instant undoTime,
      @JsonPropertyDescription(
              "When a step that has failed is tried again, if the node is still down.")
          @Nullable Instant retryTime,
      @JsonPropertyDescription(
              "Whether the result of an attempt has been recorded since the step, or its undoing, last started.")
          @JsonInclude(JsonInclude.Include.NON_DEFAULT)
          boolean attempted) {
    /**
     * Returns a step that has just entered this phase, and has neither an attempt nor a message.
     */
    public static StepStatus of(String name, StepPhase phase, @Nullable Instant startTime) {
      return new StepStatus(name, phase, null, startTime, null, null, false);
    }

    /** Returns this step with the result of an attempt, whose detail may be empty. */
    public StepStatus afterAttempt(StepPhase newPhase, String detail) {
      return new StepStatus(
          name, newPhase, detail.isEmpty() ? null : detail, startTime, undoTime, null, true);
    }

    /** Returns this step with the time of its next attempt. */
    public StepStatus retriedAt(Instant time) {
      return new StepStatus(name, phase, message, startTime, undoTime, time, attempted);
    }

    /** When the step's latest operation started: its undoing, or else its execution. */
    public @Nullable Instant operationStartTime() {
      return undoTime == null ? startTime : undoTime;
    }
  }
}
