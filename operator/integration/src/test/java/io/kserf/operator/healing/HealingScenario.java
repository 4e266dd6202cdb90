package io.kserf.operator.healing;

import io.kserf.api.v1alpha1.healing.Fence;
import io.kserf.api.v1alpha1.healing.SerfHealing;
import io.kserf.api.v1alpha1.healing.SerfHealingPolicy;
import io.kserf.api.v1alpha1.healing.StepState;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Faults in a simulated cluster. The seed also chooses the control plane and the policies. A run is
 * deterministic.
 */
record HealingScenario(long seed, List<Injection> injections) {
  /** The time before the first fault, in which the operators get to know the cluster. */
  static final Duration WARM_UP = Duration.ofSeconds(20);

  private static final Duration COOL_DOWN = Duration.ofSeconds(20);

  /** How long an administrator needs for a manual fence. */
  static final Duration PERSON_DELAY = Duration.ofSeconds(10);

  /** The short delays only keep the runs short. */
  static final List<SerfHealingPolicy> POLICIES =
      Stream.of(
              "steps: [{taint: {}}, {event: {name: node-lost}}, {after: 30s, evict: {}}]",
              "steps: [{cordon: {}}, {after: 10s, fence: {methods: [{redfish: {secretRef: {name: bmc}}}]}}, {outOfService: {}}]",
              "steps: [{cordon: {}}, {after: 20s, taint: {key: kserf.io/down, effect: NoExecute}}]",
              "steps: [{taint: {}}, {after: 10s, fence: {methods: [{manual: {}}]}}, {outOfService: {}}]",
              "steps: [{cordon: {}}, {after: 20s, evict: {}}]")
          .map(
              steps ->
                  "{%s, evidence: {rebootTimeout: 90s, nodeLease: %s}}"
                      .formatted(steps, steps.contains("NoExecute") ? "Stale" : "Ignore"))
          .map(Healings::policy)
          .toList();

  /** This policy covers two zones. It shares its marks with the first, and undoes them sooner. */
  private static final SerfHealingPolicy SECOND_POLICY =
      Healings.policy(
          """
          nodeSelector: {matchExpressions: [{key: topology.kubernetes.io/zone, operator: NotIn, values: [zone-0]}]}
          evidence: {rebootTimeout: 90s}
          recovery: {stableFor: 10s}
          steps: [{cordon: {}}, {taint: {}}]
          """);

  /**
   * @param at the time after the warm-up
   * @param seed for the choices of this fault, which do not change if another fault is removed
   */
  record Injection(Fault fault, Duration at, long seed) {
    @Override
    public String toString() {
      return "%s at %d s".formatted(fault, at.toSeconds());
    }
  }

  static HealingScenario of(Fault fault, long seed) {
    return new HealingScenario(seed, List.of(new Injection(fault, Duration.ZERO, seed)));
  }

  /** Two to four faults that start within two minutes. */
  static HealingScenario random(long seed) {
    var random = new SplittableRandom(seed);
    var faults = Stream.of(Fault.values()).filter(fault -> fault != Fault.RACK).toList();
    Supplier<Injection> injection =
        () ->
            new Injection(
                faults.get(random.nextInt(faults.size())),
                Duration.ofMillis(random.nextLong(120_000)),
                random.nextLong());
    return new HealingScenario(
        seed, Stream.generate(injection).limit(random.nextInt(2, 5)).toList());
  }

  /** Starts the operators in a cluster, with these policies. The oracle judges the first. */
  static HealingOracle install(SimulatedCluster cluster, List<SerfHealingPolicy> policies) {
    for (var policy : policies) {
      cluster.controlPlane.write(
          policy,
          it -> {
            it.getMetadata().setName("policy-" + cluster.controlPlane.policies.size());
            it.getMetadata().setUid(cluster.controlPlane.newUid());
          });
    }
    var oracle = new HealingOracle(cluster, policies.getFirst().getSpec());
    SimulatedOperator.install(cluster, oracle);
    cluster.every(Duration.ofSeconds(1), () -> administer(cluster));
    return oracle;
  }

  /** An administrator carries out manual fences, and turns fenced machines on again. */
  private static void administer(SimulatedCluster cluster) {
    for (var healing : List.copyOf(cluster.controlPlane.healings.values())) {
      var progress = HealingPlanner.statusOf(healing).steps();
      var machine = cluster.machineWithUid(healing.getSpec().node().uid());
      boolean isAsked =
          progress.size() > 1
              && healing.getSpec().steps().get(1).fence() instanceof Fence fence
              && fence.methods().getFirst().method() instanceof Fence.Manual
              && progress.get(1).state() == StepState.RUNNING
              && cluster
                      .since(Objects.requireNonNull(progress.get(1).startTime()))
                      .abs()
                      .compareTo(PERSON_DELAY)
                  > 0;
      var bootId = cluster.controlPlane.marksOf(machine).bootId();
      if (isAsked
          && cluster.operators.stream().anyMatch(it -> it.election.leads())
          && !bootId.equals(
              healing.getMetadata().getAnnotations().get(SerfHealing.OFF_ANNOTATION))) {
        machine.fence();
        cluster.controlPlane.write(
            healing,
            it -> it.getMetadata().getAnnotations().put(SerfHealing.OFF_ANNOTATION, bootId));
      }
    }
    for (var machine : cluster.machines.values()) {
      boolean isReleased =
          cluster.controlPlane.marksOf(machine).taints().stream()
              .anyMatch(it -> it.getKey().endsWith("out-of-service"));
      if (machine
          .fencedAt
          .filter(at -> cluster.since(at).toSeconds() > (isReleased ? 40 : 240))
          .isPresent()) {
        machine.unfence();
      }
    }
  }

  HealingOracle.Result run() {
    return run((_, _) -> {});
  }

  /**
   * @param onStart may schedule further events, such as a trace for debugging
   */
  HealingOracle.Result run(BiConsumer<SimulatedCluster, HealingOracle> onStart) {
    var usual = SimulatedCluster.Shape.USUAL;
    int size =
        injections.stream().mapToInt(it -> it.fault().clusterSize()).max().orElse(usual.size());
    var cluster =
        new SimulatedCluster(
            seed,
            new SimulatedCluster.Shape(
                size, usual.profile(), usual.leaseDuration(), seed % 2 == 1));
    var policy = POLICIES.get((int) (seed % POLICIES.size()));
    var oracle = install(cluster, seed % 3 == 0 ? List.of(policy, SECOND_POLICY) : List.of(policy));
    injections.forEach(
        it -> cluster.in(WARM_UP.plus(it.at()), () -> it.fault().inject(cluster, it.seed())));
    onStart.accept(cluster, oracle);
    while (cluster.sinceLastFault().compareTo(COOL_DOWN) < 0 || !oracle.isSettled()) {
      cluster.network.time().run(Duration.ofSeconds(1));
    }
    return oracle.result();
  }

  /** Returns a line for each violation in the shortest scenario that breaks the same rule. */
  List<String> explain(HealingOracle.Result result) {
    if (result.violations().isEmpty()) {
      return List.of();
    }
    var rule = result.violations().getFirst().rule();
    for (var removed : injections) {
      var shorter =
          new HealingScenario(seed, injections.stream().filter(it -> !it.equals(removed)).toList());
      var outcome = shorter.injections().isEmpty() ? null : shorter.run();
      if (outcome != null && outcome.breaks(rule)) {
        return shorter.explain(outcome);
      }
    }
    return result.violations().stream()
        .map(it -> "seed %d, %s: %s".formatted(seed, injections, it))
        .toList();
  }
}
