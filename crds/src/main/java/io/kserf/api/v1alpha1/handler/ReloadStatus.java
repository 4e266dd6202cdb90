package io.kserf.api.v1alpha1.handler;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Size;
import io.kserf.api.v1alpha1.common.ImmutableCopies;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Which pods have the latest files, and were told to reload them. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
@JsonIgnoreProperties(ignoreUnknown = true)
public record ReloadStatus(
    @JsonPropertyDescription(
            "The ConfigMaps that this status reflects, as NAME@RESOURCE_VERSION, separated by commas.")
        @Nullable String configMapVersions,
    @JsonPropertyDescription(
            "When the latest known change was made. A changed Secret is known once it has reached a pod.")
        @Nullable Instant changeTime,
    @JsonPropertyDescription(
            "The pods in the states Accepted, Signalled, StartedWithFiles and FilesUnchanged, out of all started pods, such as 4/5.")
        String summary,
    @JsonPropertyDescription("Up to 50 pods. Those that need attention come first.")
        @Size(max = ReloadStatus.MAX_PODS)
        List<PodEntry> pods) {
  public static final int MAX_PODS = 50;

  public ReloadStatus {
    pods = ImmutableCopies.of(pods);
  }

  /** The state of one pod. */
  @JsonInclude(JsonInclude.Include.NON_EMPTY)
  @JsonIgnoreProperties(ignoreUnknown = true)
  public record PodEntry(
      @JsonPropertyDescription("The name of the pod.") String name,
      @JsonPropertyDescription(
              "Failed: the pod has refused, or has not survived going first. Verifying: the pod has gone first. Unknown: its volumes cannot be seen. Pending: it has new files, and was not told yet. WaitingForFiles: its kubelet has not written the latest change. FilesUnchanged: nor has it within two minutes, although the node is ready. Accepted and Signalled: the pod was told, which does not prove that it uses the files. StartedWithFiles: it needs no reload.")
          State state,
      @JsonPropertyDescription("The reason for the state.") @Nullable String message) {}

  /** The states of a pod, in the order of their urgency. */
  public enum State {
    @JsonProperty("Failed")
    FAILED,
    @JsonProperty("Verifying")
    VERIFYING,
    @JsonProperty("Unknown")
    UNKNOWN,
    @JsonProperty("Pending")
    PENDING,
    @JsonProperty("WaitingForFiles")
    WAITING_FOR_FILES,
    @JsonProperty("FilesUnchanged")
    FILES_UNCHANGED,
    @JsonProperty("Accepted")
    ACCEPTED,
    @JsonProperty("Signalled")
    SIGNALLED,
    @JsonProperty("StartedWithFiles")
    STARTED_WITH_FILES
  }
}
