package io.kserf.healing.simulation;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.coordination.v1.LeaseBuilder;
import io.kserf.api.v1alpha1.healing.Fence;
import io.kserf.api.v1alpha1.healing.SerfFence;
import io.kserf.api.v1alpha1.healing.SerfFenceStatus;
import io.kserf.api.v1alpha1.healing.StepPhase;
import io.kserf.healing.actions.fence.AbandonedLeases;
import io.kserf.healing.actions.fence.FenceClient;
import io.kserf.healing.actions.fence.FenceClient.Observation;
import io.kserf.healing.actions.fence.FenceController;
import io.kserf.healing.actions.fence.Fences;
import io.kserf.healing.actions.fence.PowerResult;
import io.kserf.healing.actions.steps.HookRequest;
import io.kserf.healing.actions.steps.NodeMarks;
import io.kserf.healing.actions.steps.StepOutcome;
import io.kserf.healing.actions.steps.StepRequest;
import io.kserf.healing.permission.Quorum;
import io.kserf.healing.permission.Verdict.Diagnosed;
import io.kserf.healing.simulation.ControlPlane.Kind;
import io.kserf.operator.common.resources.ResourceNames;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Runs the production {@link FenceController} for one fence. The policies of this world use neither
 * Jobs nor hooks.
 */
final class SimulatedFenceWorker extends SimulatedWorker<SerfFence> implements FenceClient {
  private static final Duration AFTER_ERROR = Duration.ofSeconds(1);

  private final SimulatedCluster cluster;
  private final SimulatedMachine machine;
  private List<SerfFence> watched = List.of();

  SimulatedFenceWorker(SimulatedOperator operator, SerfFence fence) {
    super(operator, fence, AFTER_ERROR);
    cluster = operator.cluster;
    machine = cluster.machineWithUid(fence.getSpec().node().uid());
  }

  @Override
  Map<String, SerfFence> store() {
    return controlPlane.fences;
  }

  @Override
  SerfFence write(SerfFence stored, Consumer<SerfFence> edit) {
    return controlPlane.write(stored, edit);
  }

  @Override
  Duration reconcile() {
    watched = operator.watched(Kind.HEALING, SerfFence.class);
    if (watched.stream().noneMatch(this::isThisObject)) {
      return Duration.ofDays(1);
    }
    var pause = FenceController.run(object, this, operator.environment, true);
    if (pause.isEmpty()) {
      edit(_ -> true, it -> it.getMetadata().setDeletionTimestamp(cluster.now().toString()));
    }
    return pause.orElse(AFTER_ERROR);
  }

  @Override
  public Optional<Diagnosed> verdict() {
    return operator.lastPass.verdicts().of(object);
  }

  @Override
  public List<SerfFence> watchedFences() {
    return watched;
  }

  @Override
  public Observation observe() {
    return read(this::observation);
  }

  private Observation observation() {
    var healing =
        Optional.ofNullable(controlPlane.healings.get(object.getSpec().healing().name()))
            .filter(it -> it.getMetadata().getUid().equals(object.getSpec().healing().uid()));
    return new Observation(
        controlPlane.node(machine.name).filter(it -> it.getMetadata().getUid().equals(machine.uid)),
        controlPlane.leases(machine.name::equals).stream()
            .findFirst()
            .map(it -> it.getSpec().getRenewTime().toInstant()),
        healing.filter(Fences::mayRequest).isPresent(),
        List.of(Integer.toString(machine.bmc.secretVersion)));
  }

  @Override
  public Quorum checkQuorum() {
    return read(this::quorum);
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
    return new Quorum(members.size(), (int) ready, List.of());
  }

  @Override
  public List<SerfFence> listFences() {
    return read(() -> List.copyOf(controlPlane.fences.values()));
  }

  @Override
  public SerfFence writeStatus(SerfFence fence, SerfFenceStatus status) {
    return edit(
        it -> Objects.equals(it.getStatus(), fence.getStatus()), it -> it.setStatus(status));
  }

  @Override
  public SerfFence setFinalizer(SerfFence fence, boolean isPresent) {
    return edit(
        it -> ResourceNames.versionOf(it) == ResourceNames.versionOf(fence),
        it -> {
          it.getMetadata().setFinalizers(isPresent ? List.of(SerfFence.FINALIZER) : List.of());
          it.getMetadata().getLabels().putAll(Fences.labelsOf(fence));
        });
  }

  @Override
  public PowerResult power(PowerRequest request) {
    pause(machine.bmc.responseTime());
    var oracle = operator.oracle.power;
    var result =
        machine.bmc.answer(
            request, () -> oracle.onRequest(operator, machine, object, request.action()));
    oracle.onAnswer(object, result);
    return result;
  }

  @Override
  public StepOutcome runHook(Fence.Hook hook, HookRequest request) {
    throw new IllegalStateException("this world has no hooks");
  }

  @Override
  public void cancelJobs(HookRequest request) {
    throw new IllegalStateException("this world has no Jobs");
  }

  /** A process on each machine holds a Lease, and renews it when the kubelet renews its own. */
  @Override
  public StepOutcome releaseLeases(Instant failureTime, BooleanSupplier mayAct) {
    var renewTime = read(() -> machine.lastRenewal);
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
    if (!mayAct.getAsBoolean()) {
      return StepRequest.OUTDATED;
    }
    var abandoned = new AbandonedLeases(machine.name, List.of(), failureTime);
    abandoned.examine(lease);
    if (abandoned.result(_ -> false).findAny().isPresent()
        && renewTime.equals(machine.lastRenewal)) {
      operator.oracle.power.onRelease(machine, "its Lease");
    }
    return StepOutcome.completed(StepPhase.DONE);
  }

  /** Kubernetes removes deleted pods from their Services. */
  @Override
  public StepOutcome releasePods(Instant proofTime, BooleanSupplier mayAct) {
    var pods = read(() -> controlPlane.podsOn(machine));
    if (!mayAct.getAsBoolean()) {
      return StepRequest.OUTDATED;
    }
    pods.forEach(pod -> pod.setByKubernetes(false));
    return StepOutcome.completed(StepPhase.DONE);
  }

  @Override
  public Optional<String> writeMarks(Node node, NodeMarks marks) {
    return tryWriteMarks(node, marks) ? Optional.empty() : Optional.of("refused");
  }
}
