package io.kserf.api.v1alpha1.healing;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Size;
import io.kserf.api.v1alpha1.common.Condition;
import io.kserf.api.v1alpha1.common.HasConditions;
import io.kserf.api.v1alpha1.common.ImmutableCopies;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The progress of a fence, from which the next operator continues. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
@JsonIgnoreProperties(ignoreUnknown = true)
@RecordBuilder
public record SerfFenceStatus(
    @JsonPropertyDescription("The generation of the spec that this status is about.")
        @Nullable Long observedGeneration,
    @JsonPropertyDescription(
            "The phase only moves forward, and may skip values. Requested: the machine is untouched. TurningOff: a request may have reached it. Off: it is proven to be off, and is being released. Released: it was released, and the operator does not turn it on. TurningOn: it has to be turned on. On: its node is not back yet. Done: the fence has ended.")
        @Nullable Phase phase,
    @JsonPropertyDescription("When the phase started.") @Nullable Instant phaseTime,
    @JsonPropertyDescription(
            "Evidence: a recent diagnosis and an overdue Lease. Delay: the step's after. Limit: the end of a storm, pause, cordon or other fence. Proof: a method or a cloud controller that reports the machine as off. Release: the hook, or the deletion of pods. Power: a method that reports the machine as on. Node: the node's return. User: an action of yours.")
        @Nullable WaitingFor waitingFor,
    @JsonPropertyDescription("Whether a request of the operator may have turned the machine off.")
        boolean turnedOff,
    @JsonPropertyDescription(
            "Whether a rule forbids turning the machine off, and restarts the delay when it ends.")
        boolean blocked,
    @JsonPropertyDescription("When the delay last started again, because a block had ended.")
        @Nullable Instant delayStartTime,
    @JsonPropertyDescription(
            "Since when too few API servers have been ready to turn this control plane node off.")
        @Nullable Instant quorumLossTime,
    @JsonPropertyDescription(
            "The time since which the node had shown no sign of life when the machine was proven to be off.")
        @Nullable Instant failureTime,
    @JsonPropertyDescription(
            "The renewTime of the node's Lease while the node is away. Another value shows that the machine runs.")
        @Nullable Instant leaseRenewTime,
    @JsonPropertyDescription(
            "With acceptShutdownTaint: a recent time after the last renewal of the node's Lease at which the Node did not have the shutdown taint.")
        @Nullable Instant untaintedTime,
    @JsonPropertyDescription("The node's boot ID when the machine was proven to be off.")
        @Nullable String bootID,
    @JsonPropertyDescription("The state of each method.") @Size(max = 4) List<MethodStatus> methods,
    @JsonPropertyDescription(
            "The index of the method that has proven that the machine is off, from 0. Not set if the proof is the shutdown taint or the confirmation of a user.")
        @Nullable Integer provenBy,
    @JsonPropertyDescription("When beforeRelease started.") @Nullable Instant hookStartTime,
    @JsonPropertyDescription("When beforeRelease ended.") @Nullable Instant hookEndTime,
    @JsonPropertyDescription("The result of beforeRelease, once it has ended.")
        @Nullable String hookMessage,
    @JsonPropertyDescription("Since when the taint or the deletion of a pod has been refused.")
        @Nullable Instant refusalTime,
    @JsonPropertyDescription(
            "What still prevented the release at its timeout, when the machine had to be turned on.")
        @Nullable String releaseFailure,
    @JsonPropertyDescription("When the Leases, pods and volumes had been released.")
        @Nullable Instant releaseTime,
    @JsonPropertyDescription("When the node was first seen to be back.")
        @Nullable Instant returnTime,
    @JsonPropertyDescription(
            "Ready: the fence has ended. Otherwise the message says what the fence waits for."
                + HasConditions.PROGRESS)
        @Size(max = 16)
        List<Condition> conditions)
    implements HasConditions {

  public SerfFenceStatus {
    methods = ImmutableCopies.of(methods);
    conditions = ImmutableCopies.of(conditions);
  }

  /** The phases of a fence, in their order. */
  public enum Phase {
    @JsonProperty("Requested")
    REQUESTED,
    @JsonProperty("TurningOff")
    TURNING_OFF,
    @JsonProperty("Off")
    OFF,
    @JsonProperty("Released")
    RELEASED,
    @JsonProperty("TurningOn")
    TURNING_ON,
    @JsonProperty("On")
    ON,
    @JsonProperty("Done")
    DONE
  }

  /** What a fence waits for. */
  public enum WaitingFor {
    @JsonProperty("Evidence")
    EVIDENCE,
    @JsonProperty("Delay")
    DELAY,
    @JsonProperty("Limit")
    LIMIT,
    @JsonProperty("Proof")
    PROOF,
    @JsonProperty("Release")
    RELEASE,
    @JsonProperty("Power")
    POWER,
    @JsonProperty("Node")
    NODE,
    @JsonProperty("User")
    USER
  }

  /** The power state of a machine. */
  public enum PowerState {
    @JsonProperty("On")
    ON,
    @JsonProperty("Off")
    OFF,
    @JsonProperty("Unknown")
    UNKNOWN
  }

  /** What a method is asked to do. */
  public enum PowerAction {
    @JsonProperty("Read")
    READ,
    @JsonProperty("TurnOff")
    TURN_OFF,
    @JsonProperty("TurnOn")
    TURN_ON
  }

  /** The state of one method. */
  @JsonInclude(JsonInclude.Include.NON_DEFAULT)
  @JsonIgnoreProperties(ignoreUnknown = true)
  @RecordBuilder
  public record MethodStatus(
      @JsonPropertyDescription("The power state that the method reported last.")
          @Nullable PowerState power,
      @JsonPropertyDescription(
              "When the method reported On after another state. The delay starts again at this time.")
          @Nullable Instant onTime,
      @JsonPropertyDescription(
              "The digest of the Secret that has reported the machine as on during this fence.")
          @Nullable String verifiedSecret,
      @JsonPropertyDescription("The action that is in progress.") @Nullable PowerAction running,
      @JsonPropertyDescription(
              "When the running action started, or when the last Job or failed attempt ended.")
          @Nullable Instant attemptTime,
      @JsonPropertyDescription("When the method was last asked to change the power state.")
          @Nullable Instant requestTime,
      @JsonPropertyDescription(
              "The number of requests to turn the machine off that may have reached it.")
          int offRequests,
      @JsonPropertyDescription(
              "The number of attempts in a row that may have failed because of a wrong password.")
          int failures,
      @JsonPropertyDescription(
              "The resourceVersion of the Secret with which these attempts have failed.")
          @Nullable String secretVersion,
      @JsonPropertyDescription("The last problem of the method.") @Nullable String message) {
    /** Whether this method may have turned the machine off. */
    public boolean turnedOff() {
      return offRequests > 0;
    }
  }
}
