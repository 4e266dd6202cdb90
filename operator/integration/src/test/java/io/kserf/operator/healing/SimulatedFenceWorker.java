package io.kserf.operator.healing;

import io.fabric8.kubernetes.api.model.coordination.v1.LeaseBuilder;
import io.kserf.api.v1alpha1.healing.SerfFence;
import io.kserf.api.v1alpha1.healing.StepPhase;
import io.kserf.operator.healing.ControlPlane.Kind;
import io.kserf.operator.healing.fence.AbandonedLeases;
import io.kserf.operator.healing.fence.FenceController;
import io.kserf.operator.healing.fence.FenceEffect;
import io.kserf.operator.healing.fence.FenceEffect.CancelJobs;
import io.kserf.operator.healing.fence.FenceEffect.CheckQuorum;
import io.kserf.operator.healing.fence.FenceEffect.Delete;
import io.kserf.operator.healing.fence.FenceEffect.ListFences;
import io.kserf.operator.healing.fence.FenceEffect.Observation;
import io.kserf.operator.healing.fence.FenceEffect.Observe;
import io.kserf.operator.healing.fence.FenceEffect.Power;
import io.kserf.operator.healing.fence.FenceEffect.Quorum;
import io.kserf.operator.healing.fence.FenceEffect.ReleaseLeases;
import io.kserf.operator.healing.fence.FenceEffect.ReleasePods;
import io.kserf.operator.healing.fence.FenceEffect.RunHook;
import io.kserf.operator.healing.fence.FenceEffect.SetFinalizer;
import io.kserf.operator.healing.fence.FenceEffect.Wait;
import io.kserf.operator.healing.fence.FenceEffect.WriteMarks;
import io.kserf.operator.healing.fence.FenceEffect.WriteStatus;
import io.kserf.operator.healing.fence.Fences;
import io.kserf.operator.healing.fence.PowerResult;
import io.kserf.operator.healing.steps.StepOutcome;
import io.kserf.operator.healing.steps.StepRequest;
import io.kserf.operator.kubernetes.ResourceNames;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Performs the effects of the production {@link FenceController} for one fence, as {@code
 * SerfFenceReconciler} does. The policies of this world use neither Jobs nor hooks.
 */
final class SimulatedFenceWorker {
  private static final Wait AFTER_ERROR = new Wait(Duration.ofSeconds(1));

  private final SimulatedOperator operator;
  private final SimulatedCluster cluster;
  private final ControlPlane controlPlane;
  private final SimulatedMachine machine;
  private final SimulatedQueue queue;
  private SerfFence fence;

  SimulatedFenceWorker(SimulatedOperator operator, SerfFence fence) {
    this.operator = operator;
    this.fence = fence;
    cluster = operator.cluster;
    controlPlane = cluster.controlPlane;
    machine = cluster.machineWithUid(fence.getSpec().node().uid());
    queue = new SimulatedQueue(operator.process, this::reconcile);
  }

  /** Returns whether the object is newer than this worker's own last write. */
  boolean onWatch(SerfFence watched) {
    boolean isNewer = ResourceNames.versionOf(watched) > ResourceNames.versionOf(fence);
    fence = isNewer ? watched : fence;
    return isNewer;
  }

  void trigger() {
    queue.trigger();
  }

  private void reconcile() {
    var watched = operator.watched(Kind.HEALING, SerfFence.class);
    if (watched.stream().anyMatch(this::isThisFence)) {
      var inputs =
          new FenceController.Inputs(
              () -> operator.lastPass.verdicts().of(fence),
              () -> watched,
              operator.election,
              operator.clock,
              cluster.random);
      perform(FenceController.start(fence, inputs, true));
    }
  }

  private boolean isThisFence(SerfFence other) {
    return other.getMetadata().getUid().equals(fence.getMetadata().getUid());
  }

  private Optional<SerfFence> stored() {
    return Optional.ofNullable(controlPlane.fences.get(ResourceNames.nameOf(fence)))
        .filter(this::isThisFence);
  }

  private void perform(FenceEffect effect) {
    switch (effect) {
      case Wait(var pause) -> queue.finish(pause);
      case Delete() ->
          edit(
              _ -> true,
              it -> it.getMetadata().setDeletionTimestamp(cluster.now().toString()),
              _ -> AFTER_ERROR);
      case Observe(var then) -> read(this::observe, then);
      case CheckQuorum(var then) -> read(this::quorum, then);
      case ListFences(var then) -> read(() -> List.copyOf(controlPlane.fences.values()), then);
      case WriteStatus(var current, var status, var then) ->
          edit(
              it -> Objects.equals(it.getStatus(), current.getStatus()),
              it -> it.setStatus(status),
              then);
      case SetFinalizer change ->
          edit(
              it -> ResourceNames.versionOf(it) == ResourceNames.versionOf(change.fence()),
              it -> {
                it.getMetadata()
                    .setFinalizers(change.isPresent() ? List.of(Fences.FINALIZER) : List.of());
                it.getMetadata().getLabels().putAll(change.labels());
              },
              change.then());
      case Power power ->
          operator.process.after(
              machine.bmc.responseTime(), () -> perform(power.then().apply(askBmc(power))));
      case ReleaseLeases release -> releaseLease(release);
      case ReleasePods(var _, var mayAct, var then) ->
          read(
              () -> machine,
              _ -> then.apply(mayAct.getAsBoolean() ? releasePods() : StepRequest.OUTDATED));
      case WriteMarks(var node, var marks, var then) ->
          operator.write(
              Kind.NODE,
              () -> controlPlane.writeMarks(node, marks),
              answer ->
                  perform(
                      then.apply(
                          answer.orElse(false) ? Optional.empty() : Optional.of("refused"))));
      case RunHook _, CancelJobs _ ->
          throw new IllegalStateException("this world has no Jobs and no hooks");
    }
  }

  private Observation observe() {
    var healing =
        Optional.ofNullable(controlPlane.healings.get(fence.getSpec().healing().name()))
            .filter(it -> it.getMetadata().getUid().equals(fence.getSpec().healing().uid()));
    return new Observation(
        controlPlane.node(machine.name).filter(it -> it.getMetadata().getUid().equals(machine.uid)),
        controlPlane.leases(machine.name::equals).stream()
            .findFirst()
            .map(it -> it.getSpec().getRenewTime().toInstant()),
        healing.filter(Fences::mayRequest).isPresent(),
        List.of(Integer.toString(machine.bmc.secretVersion)));
  }

  /** Kubernetes removes deleted pods from their Services. */
  private StepOutcome releasePods() {
    controlPlane.podsOn(machine).forEach(pod -> pod.setByKubernetes(false));
    return StepOutcome.completed(StepPhase.DONE);
  }

  private Quorum quorum() {
    var members = cluster.machines.values().stream().filter(it -> it.isControlPlane).toList();
    long ready =
        members.stream()
            .filter(it -> it != machine)
            .flatMap(it -> it.apiServer.stream())
            .filter(
                server -> cluster.hasQuorum(server) && cluster.areConnected(operator.host, server))
            .count();
    return new Quorum(members.size(), (int) ready);
  }

  private PowerResult askBmc(Power power) {
    var oracle = operator.oracle.power;
    var result =
        machine.bmc.answer(power, () -> oracle.onRequest(operator, machine, fence, power.action()));
    oracle.onAnswer(fence, result);
    return result;
  }

  /** A process on each machine holds a Lease, and renews it when the kubelet renews its own. */
  private void releaseLease(ReleaseLeases release) {
    read(
        () -> machine.lastRenewal,
        renewTime -> {
          var lease =
              new LeaseBuilder()
                  .withNewMetadata()
                  .withName("election")
                  .endMetadata()
                  .withNewSpec()
                  .withHolderIdentity(machine.name + "_1")
                  .withLeaseDurationSeconds(15)
                  .withRenewTime(renewTime.plus(machine.clockError).atZone(ZoneOffset.UTC))
                  .endSpec()
                  .build();
          if (!release.mayAct().getAsBoolean()) {
            return release.then().apply(StepRequest.OUTDATED);
          }
          var abandoned = new AbandonedLeases(machine.name, List.of(), release.failureTime());
          abandoned.examine(lease);
          if (abandoned.result(_ -> false).findAny().isPresent()
              && renewTime.equals(machine.lastRenewal)) {
            operator.oracle.power.onRelease(machine, "its Lease");
          }
          return release.then().apply(StepOutcome.completed(StepPhase.DONE));
        });
  }

  private <T> void read(Supplier<T> request, Function<T, FenceEffect> then) {
    operator.request(request, answer -> perform(answer.map(then).orElse(AFTER_ERROR)));
  }

  private void edit(
      Predicate<SerfFence> precondition,
      Consumer<SerfFence> edit,
      Function<SerfFence, FenceEffect> then) {
    operator.write(
        Kind.HEALING,
        () -> stored().filter(precondition).map(it -> controlPlane.write(it, edit)),
        answer -> {
          var written = answer.flatMap(Function.identity());
          written.ifPresent(this::onWatch);
          perform(written.map(then).orElse(AFTER_ERROR));
        });
  }
}
