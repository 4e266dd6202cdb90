package io.kserf.healing.simulation;

import io.kserf.api.v1alpha1.healing.Fence;
import io.kserf.api.v1alpha1.healing.HealingStep;
import io.kserf.api.v1alpha1.healing.SerfFence;
import io.kserf.api.v1alpha1.healing.SerfFenceStatus;
import io.kserf.api.v1alpha1.healing.SerfHealingPolicy;
import io.kserf.api.v1alpha1.healing.SerfHealingPolicySpecBuilder;
import io.kserf.api.v1alpha1.healing.SerfHealingPolicyStatusBuilder;
import io.kserf.healing.Healings;
import io.kserf.healing.actions.fence.Fences;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Faults in a simulated cluster. The seed also chooses the control plane and the policies. A run is
 * deterministic.
 */
record HealingScenario(long seed, List<Injection> injections) {
  /** The time before the first fault, in which the operators get to know the cluster. */
  static final Duration WARM_UP = Duration.ofSeconds(20);

  private static final Duration COOL_DOWN = Duration.ofSeconds(20);

  /** How long an administrator or a BMC may take to turn a machine off. */
  static final Duration PERSON_DELAY = Duration.ofSeconds(10);

  private static final String TAINT_AND_EVICT =
      "[{taint: {}}, {event: {name: node-lost}}, {after: 30s, evict: {}}]";
  private static final String CORDON_AND_EVICT = "[{cordon: {}}, {after: 20s, evict: {}}]";
  private static final String BMC = "methods: [{redfish: {secretRef: {name: bmc}}}]";
  private static final String SAMPLE_FENCE =
      "[{taint: {}}, {after: 30s, fence: {%s}, timeout: 1m}]".formatted(BMC);
  private static final String QUICK_FENCE =
      "[{cordon: {}}, {after: 10s, fence: {%s, allowControlPlane: true}, timeout: 1m}]"
          .formatted(BMC);
  private static final String MANUAL_FENCE = "[{taint: {}}, {after: 10s, fence: {}}]";

  /** The last digit of a seed chooses the steps. The short delays only keep the runs short. */
  private static final List<String> STEPS =
      List.of(
          SAMPLE_FENCE,
          QUICK_FENCE,
          "[{cordon: {}}, {after: 20s, taint: {key: kserf.io/down, effect: NoExecute}}]",
          MANUAL_FENCE,
          CORDON_AND_EVICT,
          TAINT_AND_EVICT,
          QUICK_FENCE,
          SAMPLE_FENCE,
          MANUAL_FENCE,
          CORDON_AND_EVICT);

  static SerfHealingPolicy policyOf(long seed) {
    return Healings.policy(
        "{steps: %s, evidence: {rebootTimeout: 90s}}"
            .formatted(STEPS.get((int) (seed % STEPS.size()))));
  }

  private static Optional<HealingStep> fenceOf(SerfHealingPolicy policy) {
    return policy.getSpec().steps().stream().filter(step -> step.fence() != null).findFirst();
  }

  /**
   * This policy covers two zones. It shares its marks and its fence with the first, and undoes them
   * sooner.
   */
  private static SerfHealingPolicy secondPolicy(SerfHealingPolicy first) {
    var policy =
        Healings.policy(
            """
          nodeSelector: {matchExpressions: [{key: topology.kubernetes.io/zone, operator: NotIn, values: [zone-0]}]}
          evidence: {rebootTimeout: 90s}
          recovery: {stableFor: 10s}
          steps: [{cordon: {}}, {taint: {}}]
          """);
    var steps = Stream.concat(policy.getSpec().steps().stream(), fenceOf(first).stream()).toList();
    policy.setSpec(SerfHealingPolicySpecBuilder.builder(policy.getSpec()).steps(steps).build());
    return policy;
  }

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
    // With the cluster's own seed, the fault would always choose the machines of the operators.
    long faultSeed = new SplittableRandom(seed).nextLong();
    return new HealingScenario(seed, List.of(new Injection(fault, Duration.ZERO, faultSeed)));
  }

  /** Two to four faults that start within two minutes, and up to two more if the policy fences. */
  static HealingScenario random(long seed) {
    var random = new SplittableRandom(seed);
    var injections =
        new ArrayList<>(
            draw(fault -> fault.compareTo(Fault.RACK) < 0, random.nextInt(2, 5), random));
    if (fenceOf(policyOf(seed)).isPresent()) {
      injections.addAll(draw(Fault::isAboutPower, random.nextInt(3), random));
    }
    return new HealingScenario(seed, injections);
  }

  private static List<Injection> draw(Predicate<Fault> kind, int count, SplittableRandom random) {
    var faults = Stream.of(Fault.values()).filter(kind).toList();
    return Stream.generate(
            () ->
                new Injection(
                    faults.get(random.nextInt(faults.size())),
                    Duration.ofMillis(random.nextLong(120_000)),
                    random.nextLong()))
        .limit(count)
        .toList();
  }

  HealingScenario withOnly(List<Fault> faults) {
    return new HealingScenario(
        seed, injections.stream().filter(it -> faults.contains(it.fault())).toList());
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
    cluster.every(Duration.ofSeconds(10), () -> verifySecrets(cluster));
    return oracle;
  }

  /** Stands in for the preflight check, which reads the BMCs of the running nodes. */
  private static void verifySecrets(SimulatedCluster cluster) {
    for (var policy : List.copyOf(cluster.controlPlane.policies.values())) {
      var known = policy.statusOrEmpty();
      var verified = new TreeSet<>(known.verifiedSecrets());
      for (var choice :
          fenceOf(policy).map(HealingStep::fence).map(Fence::methods).orElse(List.of())) {
        cluster.machines.values().stream()
            .filter(it -> it.isOn() && it.bmc.works())
            .forEach(it -> verified.add(it.bmc.digest(choice.redfish())));
      }
      if (verified.size() > known.verifiedSecrets().size()) {
        var status =
            SerfHealingPolicyStatusBuilder.builder(known)
                .verifiedSecrets(List.copyOf(verified))
                .build();
        cluster.controlPlane.write(policy, it -> it.setStatus(status));
      }
    }
  }

  /**
   * An administrator carries out the fences that have no method, and keeps each machine off until
   * it is released. Any machine that stays off is turned on in the end.
   */
  private static void administer(SimulatedCluster cluster) {
    var awaitingRelease = new HashSet<SimulatedMachine>();
    for (var fence : List.copyOf(cluster.controlPlane.fences.values())) {
      var status = fence.statusOrEmpty();
      var machine = cluster.machineWithUid(fence.getSpec().node().uid());
      var confirmation = Fences.confirmationOf(fence, status.leaseRenewTime());
      boolean isConfirmed =
          confirmation.equals(fence.getMetadata().getAnnotations().get(SerfFence.OFF_ANNOTATION));
      if (status.phase() == SerfFenceStatus.Phase.REQUESTED
          && status.waitingFor() == SerfFenceStatus.WaitingFor.USER
          && !status.blocked()
          && !isConfirmed
          && machine.apiServer.isEmpty()
          && cluster.operators.stream().anyMatch(it -> it.election.leads())) {
        machine.isFencedByUser = true;
        machine.fence();
        cluster.controlPlane.write(
            fence,
            it -> it.getMetadata().getAnnotations().put(SerfFence.OFF_ANNOTATION, confirmation));
      }
      if (isConfirmed && status.releaseTime() == null && !fence.isTakenOver()) {
        awaitingRelease.add(machine);
      }
    }
    for (var machine : cluster.machines.values()) {
      int patience = machine.isFencedByUser && !awaitingRelease.contains(machine) ? 40 : 240;
      if (machine.fencedAt.filter(at -> cluster.since(at).toSeconds() > patience).isPresent()) {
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
    var policy = policyOf(seed);
    var oracle =
        install(cluster, seed % 3 == 0 ? List.of(policy, secondPolicy(policy)) : List.of(policy));
    injections.forEach(
        it -> cluster.in(WARM_UP.plus(it.at()), () -> it.fault().inject(cluster, it.seed())));
    onStart.accept(cluster, oracle);
    var result = runToEnd(cluster, oracle);
    List.copyOf(cluster.unfinishedPasses).forEach(SimulatedPass::abandon);
    return result;
  }

  /** Runs until all faults have ended and the cluster has settled. */
  static HealingOracle.Result runToEnd(SimulatedCluster cluster, HealingOracle oracle) {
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
