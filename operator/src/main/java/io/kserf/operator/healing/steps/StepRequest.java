package io.kserf.operator.healing.steps;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.kserf.api.v1alpha1.healing.Fence;
import io.kserf.api.v1alpha1.healing.HealingStep;
import io.kserf.api.v1alpha1.healing.SerfHealing;
import io.kserf.api.v1alpha1.healing.StepState;
import io.kserf.operator.apiserver.UrgentRequests;
import io.kserf.operator.healing.diagnosis.NodeMonitor;
import io.kserf.operator.kubernetes.Digest;
import io.kserf.operator.kubernetes.Secrets;
import io.kserf.operator.leadership.Leadership;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A request to execute or undo a step on a node.
 *
 * @param index the index of the step in its healing
 * @param method the index of the current method if the step is a fence, otherwise 0
 * @param startTime when the step or its method started, as recorded in the status
 * @param observedAt supplies when the latest evidence that allows the step was collected
 * @param leadership the leadership of the operator that runs the step
 * @param clock the source of both times
 */
public record StepRequest(
    SerfHealing healing,
    int index,
    int method,
    Instant startTime,
    Supplier<Instant> observedAt,
    Leadership leadership,
    InstantSource clock) {
  /**
   * The outcome of a request that {@link #isOutdated}. The step was not tried, so it has not
   * failed.
   */
  public static final StepOutcome OUTDATED =
      new StepOutcome.Postponed(
          "the API server is slow, so the evidence is collected again before the step runs");

  public String node() {
    return healing.getSpec().node().name();
  }

  public HealingStep step() {
    return healing.getSpec().steps().get(index);
  }

  /** The namespace of the step's Jobs, Secrets and SerfEvents. */
  String namespace() {
    return healing.getSpec().clusterRef().namespace();
  }

  /** Returns the method of the last fence before this step that has succeeded. */
  Optional<Fence.Method> provenFenceMethod() {
    for (int i = index - 1; i >= 0; i--) {
      var progress = healing.getStatus().steps().get(i);
      if (healing.getSpec().steps().get(i).fence() instanceof Fence fence
          && progress.state() == StepState.DONE
          && progress.method() instanceof Integer used) {
        return Optional.of(fence.methods().get(used).method());
      }
    }
    return Optional.empty();
  }

  /** Reads a Secret in {@link #namespace}; empty if it does not exist. */
  Optional<Map<String, String>> readSecret(String name, KubernetesClient client) {
    return Optional.ofNullable(
            UrgentRequests.send(client.secrets().inNamespace(namespace()).withName(name)::get))
        .map(Secrets::texts);
  }

  StepOutcome missingSecret(String name) {
    return new StepOutcome.Completed(
        StepState.FAILED, "Secret %s does not exist in namespace %s".formatted(name, namespace()));
  }

  /**
   * Returns this request for each method of a fence up to {@code last}. For other steps it returns
   * only this request.
   */
  Stream<StepRequest> methodsUpTo(int last) {
    return IntStream.rangeClosed(0, last)
        .mapToObj(
            other ->
                new StepRequest(healing, index, other, startTime, observedAt, leadership, clock));
  }

  /** Reads the healing's Node; empty if it was deleted, or if another Node has its name. */
  Optional<Node> readNode(KubernetesClient client) {
    return Optional.ofNullable(UrgentRequests.send(() -> client.nodes().withName(node()).get()))
        .filter(found -> found.getMetadata().getUid().equals(healing.getSpec().node().uid()));
  }

  /**
   * Whether the evidence is too old to execute the step, or another operator may have taken over.
   * Check this immediately before each write, because earlier requests may have been slow. Undoing
   * a step needs no evidence.
   */
  public boolean isOutdated() {
    return !NodeMonitor.isRecent(observedAt.get(), clock.instant()) || !leadership.isExclusive();
  }

  /**
   * Identifies this execution of the step. The key stays the same if another operator continues the
   * step, and changes when the step is executed again.
   */
  String key() {
    return Digest.of(healing.getMetadata().getUid(), index + " " + method, startTime.toString());
  }

  /** The variables that describe the node to Jobs and in payloads. */
  Map<String, String> variables() {
    return new TreeMap<>(
        Map.of(
            "KSERF_NODE",
            node(),
            "KSERF_MEMBER",
            node(),
            "KSERF_ADDRESS",
            healing.getSpec().address()));
  }

  /** Replaces {@code $(KSERF_NODE)} and the other variables, as in a pod's arguments. */
  String expandVariables(String text) {
    var expanded = text;
    for (var variable : variables().entrySet()) {
      expanded = expanded.replace("$(" + variable.getKey() + ")", variable.getValue());
    }
    return expanded;
  }
}
