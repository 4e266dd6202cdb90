package io.kserf.operator.healing;

import io.fabric8.kubernetes.api.model.Node;
import io.kserf.api.v1alpha1.healing.SerfFence;
import io.kserf.api.v1alpha1.healing.SerfHealing;
import io.kserf.api.v1alpha1.healing.StepPhase;
import io.kserf.operator.healing.ControlPlane.Kind;
import io.kserf.operator.healing.HealingEffect.Archive;
import io.kserf.operator.healing.HealingEffect.Attempt;
import io.kserf.operator.healing.HealingEffect.FollowNodeChanges;
import io.kserf.operator.healing.HealingEffect.ListHealings;
import io.kserf.operator.healing.HealingEffect.ReadNode;
import io.kserf.operator.healing.HealingEffect.ReadPolicy;
import io.kserf.operator.healing.HealingEffect.Wait;
import io.kserf.operator.healing.HealingEffect.WriteStatus;
import io.kserf.operator.healing.steps.FenceStep;
import io.kserf.operator.healing.steps.NodeMarks;
import io.kserf.operator.healing.steps.StepOutcome;
import io.kserf.operator.healing.steps.StepRequest;
import io.kserf.operator.kubernetes.ResourceNames;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Performs the effects of the production {@link HealingController} for one healing, as {@link
 * SerfHealingReconciler} does. Taints, cordons and fences follow the production rules. The other
 * steps have no effect on the simulated cluster.
 */
final class SimulatedHealingWorker {
  private static final Duration AFTER_ERROR = Duration.ofSeconds(2);
  private static final StepOutcome REFUSED = new StepOutcome.Retry("refused");

  private final SimulatedOperator operator;
  private final ControlPlane controlPlane;
  private SerfHealing healing;
  private final SimulatedQueue queue;

  SimulatedHealingWorker(SimulatedOperator operator, SerfHealing healing) {
    this.operator = operator;
    this.healing = healing;
    controlPlane = operator.cluster.controlPlane;
    queue = new SimulatedQueue(operator.process, this::reconcile);
  }

  /** Returns whether the object is newer than this worker's own last write. */
  boolean onWatch(SerfHealing watched) {
    boolean isNewer = ResourceNames.versionOf(watched) > ResourceNames.versionOf(healing);
    healing = isNewer ? watched : healing;
    return isNewer;
  }

  void trigger() {
    queue.trigger();
  }

  private void reconcile() {
    // The real reconciler does not watch healings that are archived.
    if (!healing.getFinalizers().isEmpty() && stored().isPresent()) {

      perform(
          new HealingController(
                  () -> operator.lastPass.verdicts(),
                  operator.election,
                  operator.clock,
                  operator.cluster.random,
                  true)
              .start(healing));
    } else {
      queue.finish(Duration.ofDays(1));
    }
  }

  private Optional<SerfHealing> stored() {
    return Optional.ofNullable(controlPlane.healings.get(ResourceNames.nameOf(healing)))
        .filter(it -> it.getMetadata().getUid().equals(healing.getMetadata().getUid()));
  }

  private void perform(HealingEffect effect) {
    switch (effect) {
      case Wait(var pause) -> queue.finish(pause);
      case Archive() ->
          edit(
              it ->
                  it.getMetadata()
                      .getResourceVersion()
                      .equals(healing.getMetadata().getResourceVersion()),
              it -> {
                it.getFinalizers().clear();
                it.getMetadata().getLabels().put(SerfHealing.FINISHED_LABEL, "true");
              },
              _ -> new Wait(AFTER_ERROR));
      // In this world, no other client changes a taint or a cordon.
      case FollowNodeChanges(var _, var then) -> perform(then.get());

      case ReadNode(var name, var then) -> read(() -> controlPlane.node(name), then);
      case ReadPolicy(var name, var then) ->
          read(() -> Optional.ofNullable(controlPlane.policies.get(name)), then);
      case ListHealings(var then) -> read(() -> List.copyOf(controlPlane.healings.values()), then);
      case WriteStatus(var current, var status, var then) ->
          edit(
              it -> Objects.equals(it.getStatus(), current.getStatus()),
              it -> it.setStatus(status),
              then);
      case Attempt(var operation, var step, var then) ->
          operator.request(
              () ->
                  controlPlane
                      .node(step.node())
                      .filter(
                          it -> it.getMetadata().getUid().equals(healing.getSpec().node().uid())),
              node -> attempt(operation, step, node, outcome -> perform(then.apply(outcome))));
    }
  }

  private <T> void read(Supplier<T> request, Function<T, HealingEffect> then) {
    operator.request(request, answer -> perform(answer.map(then).orElse(new Wait(AFTER_ERROR))));
  }

  private void edit(
      Predicate<SerfHealing> precondition,
      Consumer<SerfHealing> edit,
      Function<SerfHealing, HealingEffect> then) {
    operator.write(
        Kind.HEALING,
        () -> stored().filter(precondition).map(it -> controlPlane.write(it, edit)),
        answer -> {
          var written = answer.flatMap(Function.identity());
          written.ifPresent(this::onWatch);
          perform(written.map(then).orElse(new Wait(AFTER_ERROR)));
        });
  }

  /**
   * @param read empty if the API server has not answered; contains an empty value if the Node is
   *     gone
   */
  private void attempt(
      HealingPlanner.Operation operation,
      StepRequest request,
      Optional<Optional<Node>> read,
      Consumer<StepOutcome> then) {
    operator.oracle.actions.onRequest(request);
    var step = request.step();
    boolean isMark = step.cordon() != null || step.taint() != null;
    boolean executes = operation == HealingPlanner.Operation.EXECUTE;
    if (read.isEmpty()) {
      then.accept(executes ? REFUSED : new StepOutcome.Postponed("no answer"));
    } else if (!executes && isMark && read.get().isPresent()) {
      var node = read.get().get();
      writeMarks(
          node,
          NodeMarks.of(node).undo(request, Optional::empty),
          new StepOutcome.Postponed("refused"),
          then);
    } else if (!executes) {
      then.accept(StepOutcome.completed(StepPhase.REVERTED));
    } else if (read.get().isEmpty() || request.isOutdated()) {
      then.accept(StepRequest.OUTDATED);
    } else {
      execute(request, isMark, read.get().get(), then);
    }
  }

  private void execute(StepRequest request, boolean isMark, Node node, Consumer<StepOutcome> then) {
    if (request.step().fence() != null) {
      followFence(request, then);
      return;
    }
    var machine = operator.cluster.machineWithUid(node.getMetadata().getUid());
    operator.oracle.actions.onStep(operator, machine, request.healing(), request.index());
    if (isMark) {
      writeMarks(node, NodeMarks.of(node).execute(request), REFUSED, then);
    } else {
      then.accept(StepOutcome.completed(StepPhase.DONE));
    }
  }

  private void followFence(StepRequest request, Consumer<StepOutcome> then) {
    operator.request(
        () ->
            controlPlane.fences.values().stream()
                .filter(it -> it.getSpec().node().name().equals(request.node()))
                .toList(),
        answer ->
            answer.ifPresentOrElse(
                fences ->
                    FenceStep.outcomeOf(request, fences)
                        .ifPresentOrElse(
                            then, () -> create(FenceStep.newFence(request, fences), then)),
                () -> then.accept(REFUSED)));
  }

  private void create(SerfFence fence, Consumer<StepOutcome> then) {
    operator.write(
        Kind.HEALING,
        () ->
            Objects.requireNonNullElseGet(
                controlPlane.fences.get(ResourceNames.nameOf(fence)),
                () -> controlPlane.write(fence, _ -> {})),
        answer -> then.accept(answer.map(FenceStep::waitFor).orElse(REFUSED)));
  }

  private void writeMarks(
      Node node, NodeMarks.Change change, StepOutcome refusal, Consumer<StepOutcome> then) {
    operator.write(
        Kind.NODE,
        () -> controlPlane.writeMarks(node, change.marks()),
        answer -> then.accept(answer.orElse(false) ? change.outcome() : refusal));
  }
}
