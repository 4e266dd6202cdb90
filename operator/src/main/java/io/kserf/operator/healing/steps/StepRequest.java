package io.kserf.operator.healing.steps;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.kserf.api.v1alpha1.healing.HealingStep;
import io.kserf.api.v1alpha1.healing.SerfHealing;
import io.kserf.operator.apiserver.UrgentRequests;
import io.kserf.operator.kubernetes.Digest;
import io.kserf.operator.leadership.Leadership;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A step to execute on a node, or to undo.
 *
 * @param index of the step in its healing
 * @param method the index of the current method if the step is a fence, else 0
 * @param startTime when the step or its method started, as the status contains it
 * @param observedAt when the evidence that it is based on was collected
 * @param leadership of the operator that runs the step
 * @param clock that both times come from
 */
public record StepRequest(
    SerfHealing healing,
    int index,
    int method,
    Instant startTime,
    Instant observedAt,
    Leadership leadership,
    InstantSource clock) {
  /** The node may be back by then. */
  public static final Duration OUTDATED_AFTER = Duration.ofSeconds(5);

  /** The outcome of a step that {@link #isOutdated}: it was not tried, so it has not failed. */
  public static final StepOutcome OUTDATED =
      new StepOutcome.Postponed(
          "the API server answers slowly: the evidence is collected again first");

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

  /** The action of the step, or of the current method of a fence. */
  HealingStep.Action action() {
    return step().action() instanceof HealingStep.Fence fence
        ? fence.methods().get(method).action()
        : step().action();
  }

  /**
   * This request for each method of a fence up to {@code last}, or just this request for other
   * steps.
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
   * Whether the evidence is too old to do the step now, or another operator may have taken over. To
   * be checked right before each write, as requests before it may have taken long. Undoing needs no
   * evidence.
   */
  public boolean isOutdated() {
    return observedAt.plus(OUTDATED_AFTER).isBefore(clock.instant()) || !leadership.isExclusive();
  }

  /**
   * Identifies this execution of the step. It stays the same if another operator continues the
   * step; the next execution has another key.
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
