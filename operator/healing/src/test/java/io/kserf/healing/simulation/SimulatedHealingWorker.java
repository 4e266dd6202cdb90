package io.kserf.healing.simulation;

import io.fabric8.kubernetes.api.model.Node;
import io.kserf.api.v1alpha1.healing.HealingStep;
import io.kserf.api.v1alpha1.healing.SerfFence;
import io.kserf.api.v1alpha1.healing.SerfHealing;
import io.kserf.api.v1alpha1.healing.SerfHealingPolicy;
import io.kserf.api.v1alpha1.healing.SerfHealingStatus;
import io.kserf.api.v1alpha1.healing.StepPhase;
import io.kserf.healing.actions.steps.FenceStep;
import io.kserf.healing.actions.steps.HealingClient;
import io.kserf.healing.actions.steps.HealingController;
import io.kserf.healing.actions.steps.NodeMarks;
import io.kserf.healing.actions.steps.StepOutcome;
import io.kserf.healing.actions.steps.StepRequest;
import io.kserf.healing.actions.steps.StepSequence.Operation;
import io.kserf.healing.actions.steps.Verdicts;
import io.kserf.healing.simulation.ControlPlane.Kind;
import io.kserf.operator.common.resources.ResourceNames;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Runs the production {@link HealingController} for one healing. Taints, cordons and fences follow
 * the production rules. The other steps have no effect on the simulated cluster.
 */
final class SimulatedHealingWorker extends SimulatedWorker<SerfHealing> implements HealingClient {
  private static final Duration AFTER_ERROR = Duration.ofSeconds(2);
  private static final StepOutcome REFUSED = new StepOutcome.Retry("refused");

  SimulatedHealingWorker(SimulatedOperator operator, SerfHealing healing) {
    super(operator, healing, AFTER_ERROR);
  }

  @Override
  Map<String, SerfHealing> store() {
    return controlPlane.healings;
  }

  @Override
  SerfHealing write(SerfHealing stored, Consumer<SerfHealing> edit) {
    return controlPlane.write(stored, edit);
  }

  @Override
  Duration reconcile() {
    // The real reconciler does not watch healings that are archived.
    if (object.getFinalizers().isEmpty() || stored().isEmpty()) {
      return Duration.ofDays(1);
    }
    var pause = HealingController.run(object, this, operator.environment, true);
    if (pause.isEmpty()) {
      edit(
          it -> ResourceNames.versionOf(it) == ResourceNames.versionOf(object),
          it -> {
            it.getFinalizers().clear();
            it.getMetadata().getLabels().put(SerfHealing.FINISHED_LABEL, "true");
          });
    }
    return pause.orElse(AFTER_ERROR);
  }

  @Override
  public Verdicts verdicts() {
    return operator.lastPass.verdicts();
  }

  @Override
  public Optional<Node> readNode(String name) {
    return read(() -> controlPlane.node(name));
  }

  @Override
  public Optional<SerfHealingPolicy> readPolicy(String name) {
    return read(() -> Optional.ofNullable(controlPlane.policies.get(name)));
  }

  @Override
  public List<SerfHealing> listHealings() {
    return read(() -> List.copyOf(controlPlane.healings.values()));
  }

  @Override
  public SerfHealing writeStatus(SerfHealing healing, SerfHealingStatus status) {
    return edit(
        it -> Objects.equals(it.getStatus(), healing.getStatus()), it -> it.setStatus(status));
  }

  /** In this world, no other client changes a taint or a cordon. */
  @Override
  public void followNodeChanges(SerfHealing healing, Node node) {}

  @Override
  public StepOutcome attempt(Operation operation, StepRequest request) {
    boolean executes = operation == Operation.EXECUTE || operation == Operation.RETRY;
    var answer = tryRead(() -> controlPlane.node(request.node()));
    operator.oracle.actions.onRequest(request);
    if (answer.isEmpty()) {
      return executes ? REFUSED : new StepOutcome.Postponed("no answer");
    }
    var node =
        answer.get().filter(it -> it.getMetadata().getUid().equals(object.getSpec().node().uid()));
    if (executes) {
      return node.isEmpty() || request.isOutdated()
          ? StepRequest.OUTDATED
          : execute(request, node.get());
    }
    if (node.isEmpty() || !isMark(request.step())) {
      return StepOutcome.completed(StepPhase.REVERTED);
    }
    var change = NodeMarks.of(node.get()).undo(request, Optional::empty);
    return tryWriteMarks(node.get(), change.marks())
        ? change.outcome()
        : new StepOutcome.Postponed("refused");
  }

  private static boolean isMark(HealingStep step) {
    return step.cordon() != null || step.taint() != null;
  }

  private StepOutcome execute(StepRequest request, Node node) {
    if (request.step().fence() != null) {
      return followFence(request);
    }
    var machine = operator.cluster.machineWithUid(node.getMetadata().getUid());
    operator.oracle.actions.onStep(operator, machine, request.healing(), request.index());
    if (!isMark(request.step())) {
      return StepOutcome.completed(StepPhase.DONE);
    }
    var change = NodeMarks.of(node).execute(request);
    return tryWriteMarks(node, change.marks()) ? change.outcome() : REFUSED;
  }

  private StepOutcome followFence(StepRequest request) {
    var all = tryRead(() -> List.copyOf(controlPlane.fences.values()));
    if (all.isEmpty()) {
      return REFUSED;
    }
    var fences =
        all.get().stream().filter(it -> it.getSpec().node().name().equals(request.node())).toList();
    var outcome = FenceStep.outcomeOf(request, fences);
    if (outcome.isPresent()) {
      return outcome.get();
    }
    var fence = FenceStep.newFence(request, fences);
    return tryWrite(Kind.HEALING, () -> createIfAbsent(fence))
        .map(FenceStep::waitFor)
        .orElse(REFUSED);
  }

  private SerfFence createIfAbsent(SerfFence fence) {
    var existing = controlPlane.fences.get(ResourceNames.nameOf(fence));
    return existing != null ? existing : controlPlane.write(fence, _ -> {});
  }
}
