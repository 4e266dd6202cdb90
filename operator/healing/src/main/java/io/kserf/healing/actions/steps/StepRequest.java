package io.kserf.healing.actions.steps;

import io.kserf.api.v1alpha1.healing.HealingStep;
import io.kserf.api.v1alpha1.healing.SerfHealing;
import io.kserf.operator.common.util.Digest;
import io.kserf.operator.common.util.Durations;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;

/**
 * A request to execute or undo a step on a node.
 *
 * @param index the index of the step in its healing
 * @param isNodeBack whether the node shows signs of life
 * @param downFor how long the node has had the healing's diagnosis while Kserf was free to act;
 *     empty if the step must not act on further pods now
 * @param lostNodes the nodes whose pods do not count as working
 * @param startTime when the step started, as recorded in the status
 * @param mayAct asks for the permission to send the next request, on any thread
 */
public record StepRequest(
    SerfHealing healing,
    int index,
    boolean isNodeBack,
    Optional<Duration> downFor,
    Set<String> lostNodes,
    Instant startTime,
    BooleanSupplier mayAct,
    InstantSource clock) {
  /**
   * The outcome of a request that {@link #isOutdated}. The step was not tried, so it has not
   * failed.
   */
  public static final StepOutcome OUTDATED =
      new StepOutcome.Postponed(
          "the API server is slow, so the evidence is collected again before the step runs");

  /** The outcome of an attempt that continues in the background. */
  public static final StepOutcome UNANSWERED =
      new StepOutcome.Running("a request has not been answered yet");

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

  /** Returns the request for the step's Job or webhook. */
  public HookRequest toHook() {
    var spec = healing.getSpec();
    return new HookRequest(
        Digest.of(healing.getMetadata().getUid(), Integer.toString(index)),
        key(),
        spec.policy().name(),
        namespace(),
        node(),
        spec.evidence(),
        variables(),
        startTime,
        Durations.parse(step().timeout()),
        mayAct);
  }

  /**
   * Whether the evidence is too old to execute the step, or another operator may have taken over.
   * Check this immediately before each write, because earlier requests may have been slow. Undoing
   * a step needs no evidence.
   */
  public boolean isOutdated() {
    return !mayAct.getAsBoolean();
  }

  /**
   * Identifies this execution of the step. The key stays the same if another operator continues the
   * step, and changes when the step is executed again.
   */
  public String key() {
    return Digest.of(healing.getMetadata().getUid(), Integer.toString(index), startTime.toString());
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
  public String expandVariables(String text) {
    var expanded = text;
    for (var variable : variables().entrySet()) {
      expanded = expanded.replace("$(" + variable.getKey() + ")", variable.getValue());
    }
    return expanded;
  }
}
