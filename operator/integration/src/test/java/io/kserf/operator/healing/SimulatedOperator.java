package io.kserf.operator.healing;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.kserf.api.v1alpha1.healing.SerfHealing;
import io.kserf.api.v1alpha1.healing.SerfHealingPolicy;
import io.kserf.api.v1alpha1.healing.StepState;
import io.kserf.operator.healing.HealingEffect.Archive;
import io.kserf.operator.healing.HealingEffect.Attempt;
import io.kserf.operator.healing.HealingEffect.FollowNodeChanges;
import io.kserf.operator.healing.HealingEffect.ListHealings;
import io.kserf.operator.healing.HealingEffect.ReadNode;
import io.kserf.operator.healing.HealingEffect.ReadPolicy;
import io.kserf.operator.healing.HealingEffect.RemoveConfirmation;
import io.kserf.operator.healing.HealingEffect.Wait;
import io.kserf.operator.healing.HealingEffect.WriteStatus;
import io.kserf.operator.healing.diagnosis.NodeLeaseTracker;
import io.kserf.operator.healing.diagnosis.NodeMonitor;
import io.kserf.operator.healing.steps.StepOutcome;
import io.kserf.operator.healing.steps.StepRequest;
import io.kserf.operator.healing.traffic.PodReadiness;
import io.kserf.operator.healing.traffic.PodReadinessMarker;
import io.kserf.operator.kubernetes.ResourceNames;
import io.kserf.operator.leadership.Leadership;
import io.kserf.swim.runtime.Timers.ScheduledTask;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * One operator process: the production code that diagnoses, marks pods and plans steps, with
 * requests that go over the simulated network. This class performs the effects of {@link
 * HealingController}, and replaces the policy's reconciler and the executors of steps. Steps and
 * marks are applied by the node's name, without a check of its UID.
 */
final class SimulatedOperator implements NodeMonitor.Leases, PodReadiness.Writer {
  /** The tracker of Leases needs a client only for its watch, which is never started. */
  private static final KubernetesClient UNUSED_CLIENT = new KubernetesClientBuilder().build();

  private static final Duration TIMEOUT = Duration.ofSeconds(10);
  private static final Duration AFTER_ERROR = Duration.ofSeconds(2);
  private static final Duration RECONCILIATION_TIME = Duration.ofMillis(10);

  private final SimulatedCluster cluster;
  private final ControlPlane controlPlane;
  private final SerfHealingPolicy policy;
  private final HealingOracle oracle;
  private final SimulatedProcess process;
  private final Clock clock;
  private final NodeLeaseTracker leases;
  private final SimulatedAgents agents;
  private final PolicyController controller;
  private final Verdicts verdicts;
  private final Map<String, HealingWorker> workers = new HashMap<>();
  private List<Node> nodes = List.of();
  private boolean isTriggered;

  /** The API server did not answer in time, or the operator was killed meanwhile. */
  private static final class NoAnswerException extends RuntimeException {
    private static final long serialVersionUID = 1L;
  }

  /** Runs the operator, and a new one after each crash, until the condition holds. */
  static void run(
      SimulatedCluster cluster,
      SerfHealingPolicy policy,
      HealingOracle oracle,
      BooleanSupplier isOver) {
    while (!isOver.getAsBoolean()) {
      if (cluster
          .network
          .time()
          .runUntil(cluster::operatorReachesApiServer, Duration.ofSeconds(1))) {
        var operator = new SimulatedOperator(cluster, policy, oracle);
        while (operator.isAlive() && !isOver.getAsBoolean()) {
          var pause = operator.reconcilePolicy();
          cluster.network.time().run(RECONCILIATION_TIME);
          cluster.network.time().runUntil(() -> operator.isTriggered || !operator.isAlive(), pause);
        }
      }
    }
  }

  private SimulatedOperator(
      SimulatedCluster cluster, SerfHealingPolicy policy, HealingOracle oracle) {
    this.cluster = cluster;
    this.policy = policy;
    this.oracle = oracle;
    controlPlane = cluster.controlPlane;
    process = cluster.operatorHost.process();
    clock =
        new MonotonicClock(
            () -> cluster.now().plus(cluster.operatorClockError), cluster.network.time()::nowNanos);
    Runnable trigger = () -> isTriggered = true;
    leases = new NodeLeaseTracker(UNUSED_CLIENT, clock);
    agents = new SimulatedAgents(cluster, process, trigger);
    controller =
        new PolicyController(
            new NodeMonitor(agents, this, leases, clock, trigger),
            new PodReadiness(this, clock, trigger));
    verdicts = new Verdicts(clock);
    verdicts.start(() -> Stream.of(policy));
    verdicts.onChange(healing -> workerOf(healing.getName()).trigger());
    controlPlane.onChange = trigger;
    controlPlane.onLease = leases::observe;
    controlPlane.leases(_ -> true).forEach(leases::observe);
  }

  private boolean isAlive() {
    return cluster.operatorHost.isRunning() && cluster.operatorHost.process() == process;
  }

  /**
   * Does what {@link SerfHealingPolicyReconciler} does, and returns the pause until the next time.
   */
  private Duration reconcilePolicy() {
    isTriggered = false;
    if (cluster.operatorReachesApiServer()) {
      nodes = controlPlane.nodes();
      agents.followNodes();
    }
    try {
      var healings = List.copyOf(controlPlane.healings.values());
      var result = controller.run(policy, nodes, healings);
      oracle.onFindings(result.findings());
      verdicts.publish(policy, Optional.of(result.verdicts()), healings);
      for (var healing : result.toCreate()) {
        await(
            () ->
                Optional.ofNullable(
                    controlPlane.healings.putIfAbsent(ResourceNames.nameOf(healing), healing)));
        controller.onCreated(healing);
      }
      controlPlane.healings.keySet().forEach(this::workerOf);
      return result.nextIn();
    } catch (NoAnswerException e) {
      leases.resetObservation();
      return AFTER_ERROR;
    }
  }

  private <T> void request(Supplier<T> request, Consumer<Optional<T>> done) {
    process.call(SimulatedCluster.API_SERVER, TIMEOUT, () -> Optional.of(request.get()), done);
  }

  /** Blocks the reconciler of the policy, while time passes for everything else. */
  private <T> T await(Supplier<T> request) {
    var answers = new ArrayList<Optional<T>>();
    request(request, answers::add);
    cluster
        .network
        .time()
        .runUntil(() -> !answers.isEmpty() || !isAlive(), TIMEOUT.multipliedBy(2));
    return answers.stream()
        .flatMap(Optional::stream)
        .findFirst()
        .orElseThrow(NoAnswerException::new);
  }

  @Override
  public Collection<Lease> read(List<String> names) {
    return await(() -> controlPlane.leases(names::contains));
  }

  @Override
  public Collection<Lease> readAll() {
    return await(() -> controlPlane.leases(_ -> true));
  }

  @Override
  public void write(
      String node, PodReadiness.Scope scope, Set<String> lostNodes, Consumer<List<String>> onDone) {
    request(
        () -> {
          if (cluster.machines.get(node) instanceof SimulatedMachine machine) {
            var pods = controlPlane.of(machine).pods();
            var changes = PodReadinessMarker.changes(pods, scope, Set.of());
            for (var pod : changes.toMark()) {
              ControlPlane.setReady(pod, false, PodReadinessMarker.reasonOf(scope));
              oracle.onPodMarked(machine, pod);
            }
            changes.toRelease().forEach(pod -> ControlPlane.setReady(pod, true, ""));
          }
          return List.<String>of();
        },
        problems -> onDone.accept(problems.orElse(List.of("no answer"))));
  }

  private HealingWorker workerOf(String healing) {
    return workers.computeIfAbsent(
        healing,
        name -> new HealingWorker(Objects.requireNonNull(controlPlane.healings.get(name))));
  }

  /** Performs the effects for one healing, as {@link SerfHealingReconciler} does. */
  private final class HealingWorker {
    private final SerfHealing healing;
    private ScheduledTask next = process.after(Duration.ZERO, this::reconcile);
    private boolean isBusy;
    private boolean isDirty;

    HealingWorker(SerfHealing healing) {
      this.healing = healing;
    }

    void trigger() {
      isDirty = true;
      if (!isBusy) {
        reconcileIn(Duration.ZERO);
      }
    }

    private void reconcileIn(Duration pause) {
      isBusy = false;
      next.cancel();
      next = process.after(isDirty ? Duration.ZERO : pause, this::reconcile);
    }

    private void reconcile() {
      isBusy = true;
      isDirty = false;
      perform(
          new HealingController(verdicts, Leadership.SOLE, clock, cluster.random, true)
              .start(healing));
    }

    private void perform(HealingEffect effect) {
      switch (effect) {
        case Wait(var pause) -> reconcileIn(pause);
        case Archive() -> {} // The worker stays busy, so nothing triggers it again.
        // In this world, nobody else changes a Node or confirms a fence.
        case FollowNodeChanges(var _, var then) -> perform(then.get());
        case RemoveConfirmation(var then) -> perform(then.get());
        case ReadNode(var name, var then) ->
            send(
                () ->
                    Optional.ofNullable(cluster.machines.get(name))
                        .map(machine -> controlPlane.of(machine).node),
                then);
        case ReadPolicy(var _, var then) -> send(() -> Optional.of(policy), then);
        case ListHealings(var then) ->
            send(() -> List.copyOf(controlPlane.healings.values()), then);
        case WriteStatus(var _, var status, var then) ->
            send(
                () -> {
                  healing.setStatus(status);
                  controlPlane.onChange.run();
                  return healing;
                },
                then);
        case Attempt(var operation, var step, var then) -> {
          if (operation == HealingPlanner.Operation.EXECUTE && step.isOutdated()) {
            perform(then.apply(StepRequest.OUTDATED));
          } else {
            request(
                () -> apply(operation, step.index()),
                outcome -> perform(then.apply(outcome.orElse(new StepOutcome.Retry("no answer")))));
          }
        }
      }
    }

    private <T> void send(Supplier<T> request, Function<T, HealingEffect> then) {
      request(request, answer -> perform(answer.map(then).orElse(new Wait(AFTER_ERROR))));
    }

    private StepOutcome apply(HealingPlanner.Operation operation, int step) {
      boolean isExecuted = operation == HealingPlanner.Operation.EXECUTE;
      if (operation != HealingPlanner.Operation.CANCEL
          && cluster.machines.get(healing.getSpec().node().name())
              instanceof SimulatedMachine machine) {
        if (isExecuted) {
          oracle.onStep(machine, healing, step);
          controlPlane.of(machine).steps.add(step);
          if (healing.getSpec().steps().get(step).fence() != null) {
            machine.fence();
          }
        } else {
          controlPlane.of(machine).steps.remove(step);
        }
      }
      return StepOutcome.completed(isExecuted ? StepState.DONE : StepState.REVERTED);
    }
  }
}
