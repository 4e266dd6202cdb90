package io.kserf.operator.healing;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.kserf.api.v1alpha1.healing.Fence;
import io.kserf.api.v1alpha1.healing.SerfHealingPolicy;
import io.kserf.api.v1alpha1.healing.SerfHealingPolicySpec;
import io.kserf.api.v1alpha1.healing.SerfHealingSpec;
import io.kserf.api.v1alpha1.healing.StepState;
import io.kserf.operator.conditions.Durations;
import io.kserf.operator.healing.diagnosis.NodeExemption;
import io.kserf.operator.healing.diagnosis.NodeHealth;
import io.kserf.operator.healing.diagnosis.NodeSnapshot;
import io.kserf.operator.healing.steps.StepExecutors;
import io.kserf.operator.healing.steps.StepOutcome;
import io.kserf.operator.healing.steps.StepRequest;
import io.kserf.operator.kubernetes.ResourceNames;
import io.kserf.operator.leadership.Leadership;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Metrics;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Regularly reads the power state of every healthy node of one policy, with each {@code redfish}
 * and {@code agent} method, so that a wrong password or a BMC of another machine is found before a
 * node fails. The checks run in the background. {@link #check} is for one thread at a time.
 */
final class FencePreflight implements AutoCloseable {
  private static final Duration INTERVAL = Duration.ofMinutes(10);

  /** The interval for a fence agent that works, because each of its checks runs a Job. */
  private static final Duration AGENT_INTERVAL = Duration.ofHours(1);

  /**
   * How often the Secret of a failed check is read. The check itself is repeated early only if the
   * Secret has changed, because BMCs lock an account after a few wrong passwords.
   */
  private static final Duration SECRET_POLL = Duration.ofSeconds(10);

  /** The interval after a failure that may pass by itself, such as a BMC that does not answer. */
  private static final Duration RETRY_INTERVAL = Duration.ofMinutes(1);

  /** A machine that is found off may just have failed, which gossip reports within this time. */
  private static final Duration GOSSIP_DELAY = Duration.ofSeconds(15);

  private static final Duration JOB_POLL = Duration.ofSeconds(2);

  private final StepExecutors executors;
  private final KubernetesClient client;
  private final Leadership leadership;
  private final Clock clock;
  private final Runnable changed;
  private final Semaphore permits = new Semaphore(4, true);
  private final AtomicInteger failing = new AtomicInteger();
  private final Map<Key, Check> checks = new ConcurrentHashMap<>();
  private volatile @Nullable Gauge gauge;

  /** One method of one fence, for one Node. */
  private record Key(SerfHealingSpec.ObjectRef node, int step, int index, Fence.Method method) {}

  /**
   * @param failure why the check has failed; null if it has passed
   * @param secretVersion the resourceVersion of the Secret that was checked
   * @param foundOffAt when the method reported the machine as off; null if it did not
   */
  private record Result(
      @Nullable String failure,
      String secretVersion,
      Instant expiresAt,
      @Nullable Instant foundOffAt) {}

  /**
   * The state of all checks.
   *
   * @param failures one line for each failed check
   * @param unfenceable see {@code status.unfenceableNodes}
   */
  record Summary(int nodes, int pending, List<String> failures, List<String> unfenceable) {}

  private final class Check {
    final BackgroundValue<Result> value = new BackgroundValue<>(clock, this::onResult);
    volatile @Nullable Result last;
    volatile boolean isCancelled;

    /** In a large cluster the results arrive for minutes, so only the last one triggers a pass. */
    private void onResult() {
      if (!permits.hasQueuedThreads()) {
        changed.run();
      }
    }
  }

  /**
   * @param changed is called, on any thread, when there are new results
   */
  FencePreflight(
      StepExecutors executors,
      KubernetesClient client,
      Leadership leadership,
      Clock clock,
      Runnable changed) {
    this.executors = executors;
    this.client = client;
    this.leadership = leadership;
    this.clock = clock;
    this.changed = changed;
  }

  /**
   * Starts the checks that are due. Returns empty if the policy selects no node, or has no method
   * that can be checked.
   */
  Optional<Summary> check(SerfHealingPolicy policy, List<NodeHealth> nodes) {
    var healthy =
        nodes.stream().filter(node -> node.member() == NodeSnapshot.MemberState.ALIVE).toList();
    // A policy that only observes, or is paused, creates no Jobs.
    boolean mayRunJobs =
        policy.getSpec().mode() == SerfHealingPolicySpec.Mode.ENFORCE
            && !NodeExemption.isPaused(policy);
    var keys = keysOf(policy, healthy, mayRunJobs);
    checks.forEach((key, check) -> check.isCancelled |= !keys.contains(key));
    checks.keySet().retainAll(keys);
    var failures = new ArrayList<String>();
    var foundOff = new HashSet<String>();
    var passed =
        keys.stream().map(key -> key.node().name()).collect(Collectors.toCollection(HashSet::new));
    int pending = 0;
    for (var key : keys) {
      var name = key.node().name();
      var check = checks.computeIfAbsent(key, _ -> new Check());
      var result =
          check.value.get(key, () -> refresh(policy, key, check), this::lifetime).orElse(null);
      if (result == null) {
        pending++;
        passed.remove(name);
      } else if (result.failure() != null) {
        failures.add("node %s: %s".formatted(name, result.failure()));
        passed.remove(name);
        if (result.foundOffAt() != null
            && clock.instant().isAfter(result.foundOffAt().plus(GOSSIP_DELAY))) {
          foundOff.add(name);
        }
      }
    }
    // A fence agent that is not checked now may be the method that found the machine off.
    if (!mayRunJobs && !keys.equals(keysOf(policy, healthy, true))) {
      passed.clear();
    }
    // The status is the memory, because the node may fail together with this operator.
    var remembered = Set.copyOf(PolicyStatusFactory.statusOf(policy).unfenceableNodes());
    var unfenceable =
        nodes.stream()
            .map(NodeHealth::name)
            .filter(
                name ->
                    foundOff.contains(name)
                        || (remembered.contains(name) && !passed.contains(name)))
            .toList();
    failing.set(failures.size());
    if (gauge == null && !keys.isEmpty()) {
      gauge =
          Gauge.builder("serf.operator.fence.preflight.failures", failing::get)
              .description(
                  "Preflight checks of fence methods that have failed, for all nodes together")
              .tag("policy", ResourceNames.nameOf(policy))
              .register(Metrics.globalRegistry);
    }
    return keys.isEmpty() && keysOf(policy, nodes, mayRunJobs).isEmpty()
        ? Optional.empty()
        : Optional.of(new Summary(healthy.size(), pending, failures, unfenceable));
  }

  private static Set<Key> keysOf(
      SerfHealingPolicy policy, List<NodeHealth> nodes, boolean mayRunJobs) {
    var keys = new LinkedHashSet<Key>();
    var steps = policy.getSpec().steps();
    for (int step = 0; step < steps.size(); step++) {
      var methods =
          steps.get(step).fence() instanceof Fence fence
              ? fence.methods()
              : List.<Fence.Choice>of();
      for (int index = 0; index < methods.size(); index++) {
        var method = methods.get(index).method();
        if (method instanceof Fence.Redfish || (method instanceof Fence.Agent && mayRunJobs)) {
          for (var node : nodes) {
            keys.add(new Key(SerfHealingSpec.ObjectRef.to(node.node()), step, index, method));
          }
        }
      }
    }
    return keys;
  }

  private Duration lifetime(Result result) {
    return result.failure() == null
        ? Duration.between(clock.instant(), result.expiresAt())
        : SECRET_POLL;
  }

  private Result refresh(SerfHealingPolicy policy, Key key, Check check) {
    permits.acquireUninterruptibly();
    try {
      if (check.isCancelled || !leadership.leads()) {
        throw new CancellationException();
      }
      var version = secretVersion(policy, key);
      var result = check.last;
      if (result == null
          || !result.secretVersion().equals(version)
          || !clock.instant().isBefore(result.expiresAt())) {
        result = readPowerState(policy, key, version);
        check.last = result;
      }
      return result;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new CancellationException();
    } finally {
      permits.release();
    }
  }

  private String secretVersion(SerfHealingPolicy policy, Key key) {
    var ref =
        key.method() instanceof Fence.Agent agent
            ? agent.secretRef()
            : ((Fence.Redfish) key.method()).secretRef();
    var secret =
        client
            .secrets()
            .inNamespace(policy.getSpec().clusterRef().namespace())
            .withName(ref.nameFor(key.node().name()))
            .get();
    return secret == null ? "" : secret.getMetadata().getResourceVersion();
  }

  private Result readPowerState(SerfHealingPolicy policy, Key key, String secretVersion)
      throws InterruptedException {
    var start = clock.instant();
    var example = PolicyController.healingOf(policy, "preflight", key.node(), start);
    example.getMetadata().setUid(key.node().uid());
    var request =
        new StepRequest(example, key.step(), key.index(), start, clock::instant, leadership, clock);
    var deadline = start.plus(Durations.parse(request.step().timeout()));
    var outcome = executors.checkPower(request, client);
    while (outcome instanceof StepOutcome.Running && clock.instant().isBefore(deadline)) {
      Thread.sleep(JOB_POLL);
      outcome = executors.checkPower(request, client);
    }
    boolean isOn =
        outcome instanceof StepOutcome.Completed(var state, _) && state == StepState.DONE;
    var next =
        clock
            .instant()
            .plus(key.method() instanceof Fence.Agent && isOn ? AGENT_INTERVAL : INTERVAL);
    return switch (outcome) {
      case StepOutcome.Completed(var state, var detail) ->
          new Result(
              state == StepState.DONE ? null : detail,
              secretVersion,
              next,
              state == StepState.ALREADY_PRESENT ? clock.instant() : null);
      case StepOutcome.Running(var what) ->
          new Result(what + " within the step's timeout", secretVersion, next, null);
      case StepOutcome.Retry(var why) ->
          new Result(why, secretVersion, clock.instant().plus(RETRY_INTERVAL), null);
      case StepOutcome.Postponed _ -> throw new CancellationException();
    };
  }

  @Override
  public void close() {
    checks.values().forEach(check -> check.isCancelled = true);
    if (gauge != null) {
      Metrics.globalRegistry.remove(gauge);
    }
  }
}
