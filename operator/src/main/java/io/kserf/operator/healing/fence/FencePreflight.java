package io.kserf.operator.healing.fence;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.kserf.api.v1alpha1.healing.Fence;
import io.kserf.api.v1alpha1.healing.HealingStep;
import io.kserf.api.v1alpha1.healing.SerfFenceStatus.PowerAction;
import io.kserf.api.v1alpha1.healing.SerfHealingPolicy;
import io.kserf.api.v1alpha1.healing.SerfHealingSpec;
import io.kserf.healing.actions.fence.Plugs;
import io.kserf.healing.actions.fence.PowerResult;
import io.kserf.healing.actions.fence.PreflightSummary;
import io.kserf.healing.actions.fence.VerifiedSecrets;
import io.kserf.healing.actions.steps.HookRequest;
import io.kserf.healing.diagnosis.NodeHealth;
import io.kserf.healing.evidence.Evidence;
import io.kserf.healing.evidence.Timings;
import io.kserf.healing.permission.Action;
import io.kserf.healing.permission.Permissions;
import io.kserf.operator.common.resources.ResourceNames;
import io.kserf.operator.common.util.Instants;
import io.kserf.operator.kubernetes.BackgroundValue;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Metrics;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Regularly reads the power state of every healthy node of one policy, with each {@code redfish}
 * and {@code fenceAgent} method, so that a wrong password or a BMC of another machine is found
 * before a node fails. The checks run in the background. {@link #check} is for one thread at a
 * time.
 */
public final class FencePreflight implements AutoCloseable {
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

  private static final String FOUND_OFF =
      "the method reports the machine as off although the node is running, so its Secret may name another machine";

  private static final Duration JOB_POLL = Duration.ofSeconds(2);

  private final FenceExecutor executor;
  private final KubernetesClient client;
  private final Permissions permissions;
  private final Clock clock;
  private final BackgroundValue.Listener listener;
  private final Semaphore permits = new Semaphore(4, true);
  private final AtomicInteger failing = new AtomicInteger();
  private final Map<Key, Check> checks = new ConcurrentHashMap<>();
  private volatile @Nullable Gauge gauge;

  /** One method for one Node. */
  private record Key(SerfHealingSpec.ObjectRef node, Fence.Device device) {}

  /**
   * @param secretVersion the resourceVersion of the Secret that was checked
   */
  private record Result(
      PowerResult power, String secretVersion, Instant readAt, Instant expiresAt) {
    boolean hasPassed() {
      return power.kind() == PowerResult.Kind.ON;
    }
  }

  private final class Check implements BackgroundValue.Listener {
    final BackgroundValue<Result> value = new BackgroundValue<>(clock, this);
    volatile @Nullable Result last;
    volatile boolean isCancelled;

    /** In a large cluster the results arrive for minutes, so only the last one triggers a pass. */
    @Override
    public void onChange() {
      if (!permits.hasQueuedThreads()) {
        listener.onChange();
      }
    }

    @Override
    public void onFailure(String reason) {
      listener.onFailure(reason);
    }
  }

  public FencePreflight(
      FenceExecutor executor,
      KubernetesClient client,
      Permissions permissions,
      Clock clock,
      BackgroundValue.Listener listener) {
    this.executor = executor;
    this.client = client;
    this.permissions = permissions;
    this.clock = clock;
    this.listener = listener;
  }

  /**
   * Starts the checks that are due. Returns empty if the policy selects no node, or has no method
   * that can be checked.
   */
  public Optional<PreflightSummary> check(SerfHealingPolicy policy, List<NodeHealth> nodes) {
    var healthy =
        nodes.stream().filter(node -> node.member() == Evidence.MemberState.ALIVE).toList();
    boolean mayRunJobs = permissions.allows(new Action.ChangeCluster(policy.getSpec()));
    var keys = keysOf(policy, healthy, mayRunJobs);
    checks.forEach((key, check) -> check.isCancelled |= !keys.contains(key));
    checks.keySet().retainAll(keys);
    var failures = new ArrayList<String>();
    // The status is the memory, because the node may fail together with this operator.
    var verified = new TreeMap<String, String>();
    for (var digest : policy.statusOrEmpty().verifiedSecrets()) {
      verified.put(VerifiedSecrets.prefixOf(digest), digest);
    }
    verified
        .keySet()
        .retainAll(
            keysOf(policy, nodes, true).stream()
                .map(FencePreflight::prefixOf)
                .collect(Collectors.toSet()));

    var refusals = refusalsOf(keys);
    int pending = 0;
    for (var key : keys) {
      if (refusals.get(key) instanceof String reason) {
        failures.add("node %s: %s".formatted(key.node().name(), reason));
        continue;
      }
      var check = checks.computeIfAbsent(key, _ -> new Check());

      var result =
          check
              .value
              .get(
                  key,
                  () -> refresh(policy, key.node().name(), key.device(), check),
                  this::lifetime)
              .orElse(null);
      if (result == null) {
        pending++;
      } else if (result.hasPassed()) {
        verified.put(prefixOf(key), result.power().secret());
      } else {
        failures.add(describeFailure(key.node().name(), result.power()));
        if (result.power().kind() == PowerResult.Kind.OFF
            && Instants.ageOf(result.readAt(), clock.instant())
                    .compareTo(Timings.WRONG_SECRET_DELAY)
                > 0) {
          verified.remove(prefixOf(key));
        }
      }
    }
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
        : Optional.of(
            new PreflightSummary(
                healthy.size(), pending, failures, List.copyOf(verified.values())));
  }

  /** These results are not cached, because Nodes join and get their providerID at any time. */
  private Map<Key, String> refusalsOf(Set<Key> keys) {
    var refusals = new HashMap<Key, String>();
    Plugs plugs = null;
    for (var key : keys) {
      if (key.device() instanceof Fence.FenceAgent agent && agent.plugFrom() != null) {
        plugs = Objects.requireNonNullElseGet(plugs, executor::plugs);
        if (plugs.of(key.node().uid(), agent.plugFrom()) instanceof Plugs.Refused(var reason)) {
          refusals.put(key, reason);
        }
      }
    }
    return refusals;
  }

  private static String describeFailure(String node, PowerResult power) {
    return "node %s: %s"
        .formatted(node, power.kind() == PowerResult.Kind.OFF ? FOUND_OFF : power.message());
  }

  private static Set<Key> keysOf(
      SerfHealingPolicy policy, List<NodeHealth> nodes, boolean mayRunJobs) {
    var keys = new LinkedHashSet<Key>();
    for (var choice :
        fenceStepOf(policy).map(HealingStep::fence).map(Fence::methods).orElse(List.of())) {
      if (choice.method() instanceof Fence.Device device
          && (mayRunJobs || device instanceof Fence.Redfish)) {
        nodes.forEach(node -> keys.add(new Key(SerfHealingSpec.ObjectRef.to(node.node()), device)));
      }
    }
    return keys;
  }

  private static Optional<HealingStep> fenceStepOf(SerfHealingPolicy policy) {
    return policy.getSpec().steps().stream().filter(step -> step.fence() != null).findFirst();
  }

  private static String prefixOf(Key key) {
    return VerifiedSecrets.prefix(key.node().uid(), key.device());
  }

  private Duration lifetime(Result result) {
    return result.hasPassed() ? Duration.between(clock.instant(), result.expiresAt()) : SECRET_POLL;
  }

  private Result refresh(SerfHealingPolicy policy, String node, Fence.Device device, Check check) {
    permits.acquireUninterruptibly();
    try {
      if (check.isCancelled || !permissions.allows(new Action.Reconcile())) {
        throw new CancellationException();
      }
      var namespace = policy.getSpec().clusterRef().namespace();
      var version = FenceExecutor.secretVersion(device, namespace, node, client);
      var result = check.last;
      if (result == null
          || !result.secretVersion().equals(version)
          || !clock.instant().isBefore(result.expiresAt())) {
        result = readPowerState(policy, node, device, version);
        check.last = result;
        if (!result.hasPassed()) {
          listener.onFailure(describeFailure(node, result.power()));
        }
      }
      return result;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new CancellationException();
    } finally {
      permits.release();
    }
  }

  private Result readPowerState(
      SerfHealingPolicy policy, String name, Fence.Device device, String secretVersion)
      throws InterruptedException {

    // The watch does not keep the Node's systemUUID.
    var node =
        Optional.ofNullable(client.nodes().withName(name).get())
            .orElseThrow(CancellationException::new);
    var start = clock.instant();
    var request =
        HookRequest.ofPreflight(
            policy, fenceStepOf(policy).orElseThrow(), name, device.toString(), start);
    var cluster = policy.getSpec().clusterRef();
    var power = executor.power(device, PowerAction.READ, node, cluster, request, client);
    while (power.kind() == PowerResult.Kind.RUNNING
        && clock.instant().isBefore(start.plus(request.timeout()))) {
      Thread.sleep(JOB_POLL);
      power = executor.power(device, PowerAction.READ, node, cluster, request, client);
    }
    var interval =
        switch (power.kind()) {
          case ON -> device instanceof Fence.FenceAgent ? AGENT_INTERVAL : INTERVAL;
          case SILENT, WITHHELD -> RETRY_INTERVAL;
          case OFF, RUNNING, REFUSED, FAILED -> INTERVAL;
        };
    return new Result(power, secretVersion, clock.instant(), clock.instant().plus(interval));
  }

  @Override
  public void close() {
    checks.values().forEach(check -> check.isCancelled = true);
    if (gauge != null) {
      Metrics.globalRegistry.remove(gauge);
    }
  }
}
