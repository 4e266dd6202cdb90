package io.kserf.operator.healing;

import io.fabric8.kubernetes.api.model.Node;
import io.javaoperatorsdk.operator.api.config.informer.InformerEventSourceConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.health.InformerHealthIndicator;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import io.javaoperatorsdk.operator.processing.event.source.EventSourceStartPriority;
import io.javaoperatorsdk.operator.processing.event.source.ResourceEventAware;
import io.javaoperatorsdk.operator.processing.event.source.controller.ControllerEventSource;
import io.javaoperatorsdk.operator.processing.event.source.informer.InformerEventSource;
import io.javaoperatorsdk.operator.processing.event.source.informer.ManagedInformerEventSource;
import io.kserf.api.v1alpha1.common.NamespacedClusterRef;
import io.kserf.api.v1alpha1.healing.SerfFence;
import io.kserf.api.v1alpha1.healing.SerfHealing;
import io.kserf.api.v1alpha1.healing.SerfHealingPolicy;
import io.kserf.api.v1alpha1.healing.SerfHealingPolicyStatus;
import io.kserf.operator.agents.AgentEventSource;
import io.kserf.operator.healing.connections.ConnectionResets;
import io.kserf.operator.healing.diagnosis.GrayFailure;
import io.kserf.operator.healing.diagnosis.NodeExemption;
import io.kserf.operator.healing.diagnosis.NodeHealth;
import io.kserf.operator.healing.fence.FenceEvidence;
import io.kserf.operator.healing.fence.FenceExecutor;
import io.kserf.operator.healing.traffic.NodeConditionWriter;
import io.kserf.operator.healing.traffic.NodeConditions;
import io.kserf.operator.healing.traffic.PodReadinessMarker;
import io.kserf.operator.kubernetes.OperatorSettings;
import io.kserf.operator.kubernetes.ResourceNames;
import io.kserf.operator.kubernetes.TriggeringEventSource;
import io.kserf.operator.kubernetes.apiserver.RequestTimeout;
import io.kserf.operator.kubernetes.leadership.Leadership;
import io.kserf.operator.kubernetes.watches.ClusterNode;
import io.kserf.operator.kubernetes.watches.NodeWatch;
import io.kserf.operator.kubernetes.watches.TrimmedItemStore;
import java.time.Clock;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the {@link HealingCore} on one thread, with the objects of the watches. Each effect runs on
 * a thread of its own, so a request that hangs delays no diagnosis. Thread-safe.
 */
public final class HealingRunner {
  private static final Logger LOG = LoggerFactory.getLogger(HealingRunner.class);

  private final OperatorSettings settings;
  private final AgentEventSource agents;
  private final NodeWatch nodeWatch;
  private final Leadership leadership;
  private final Clock clock;
  private final AtomicBoolean isPassRequested = new AtomicBoolean();
  private final List<Consumer<ResourceID>> verdictListeners = new CopyOnWriteArrayList<>();
  private final Map<String, PolicyEffects> effectsByUid = new ConcurrentHashMap<>();
  private final ScheduledThreadPoolExecutor thread =
      new ScheduledThreadPoolExecutor(
          1,
          Thread.ofPlatform().name("healing").daemon().factory(),
          new ThreadPoolExecutor.DiscardPolicy());

  private volatile HealingCore.Pass lastPass = HealingCore.Pass.NONE;
  private volatile boolean ledInLastPass;

  private volatile Runnable pass = () -> {};

  public HealingRunner(
      OperatorSettings settings,
      AgentEventSource agents,
      NodeWatch nodeWatch,
      Leadership leadership,
      Clock systemClock) {
    this.settings = settings;
    this.agents = agents;
    this.nodeWatch = nodeWatch;
    this.leadership = leadership;
    clock = new MonotonicClock(systemClock, System::nanoTime);
    thread.setRemoveOnCancelPolicy(true);
  }

  /**
   * Returns the store for the {@link NodeWatch}. It keeps only the fields of a Node that healing
   * reads.
   */
  public static TrimmedItemStore<Node> nodeStore() {
    var conditions = new HashSet<>(NodeExemption.conditions());
    conditions.add(NodeConditions.TYPE);
    conditions.add(NodeHealth.DEGRADED_CONDITION);
    return TrimmedItemStore.ofNodes(NodeExemption.annotations(), conditions);
  }

  /** Returns the clock that all of healing uses. */
  public Clock clock() {
    return clock;
  }

  /** Whether this operator manages the healings and fences of a SerfCluster. */
  public boolean manages(NamespacedClusterRef cluster) {
    return settings.namespaces().isEmpty() || settings.namespaces().contains(cluster.namespace());
  }

  Verdicts verdicts() {
    return lastPass.verdicts();
  }

  /** Returns the latest evidence about the node of a fence; empty if its policy has none. */
  public Optional<FenceEvidence> evidenceFor(SerfFence fence) {
    return verdicts().of(fence);
  }

  /** Adds a listener for healings whose verdict has changed. It must not block. */
  public void onVerdictChange(Consumer<ResourceID> listener) {
    verdictListeners.add(listener);
  }

  /**
   * Passes the policy's status to the writer, on the caller's thread, if this operator leads. If
   * the last pass is outdated, a new one is requested instead, which triggers another
   * reconciliation.
   */
  void report(SerfHealingPolicy policy, Consumer<SerfHealingPolicyStatus> writer) {
    if (!leadership.leads() || !manages(policy.getSpec().clusterRef())) {
      return;
    }
    var last = lastPass;
    var uid = policy.getMetadata().getUid();
    if (ledInLastPass
        && last.reports().get(uid) instanceof PolicyController.Report report
        && report.policy().getSpec().equals(policy.getSpec())
        && effectsByUid.get(uid) instanceof PolicyEffects effects) {
      effects.report(policy, report, last.conditionProblems(), writer);
    } else {
      requestPass();
    }
  }

  /** Several requests that arrive before the pass starts cause one pass. */
  void requestPass() {
    if (!isPassRequested.getAndSet(true)) {
      thread.execute(
          () -> {
            isPassRequested.set(false);
            pass.run();
          });
    }
  }

  /**
   * Runs a request on a new thread, and then passes its result to the core, followed by a pass.
   *
   * @param onFailure returns the result for an exception
   */
  <T> void perform(Supplier<T> request, Function<Throwable, T> onFailure, Consumer<T> then) {
    performQuietly(request, onFailure, then.andThen(_ -> requestPass()));
  }

  private <T> void performQuietly(
      Supplier<T> request, Function<Throwable, T> onFailure, Consumer<T> then) {
    var _ =
        CompletableFuture.supplyAsync(request, Thread::startVirtualThread)
            .exceptionally(e -> onFailure.apply(Objects.requireNonNullElse(e.getCause(), e)))
            .thenAcceptAsync(then, thread);
  }

  /** Returns the watches, and the event source that runs the passes and triggers the policies. */
  List<EventSource<?, SerfHealingPolicy>> eventSources(
      EventSourceContext<SerfHealingPolicy> context) {
    var loop = new Loop(context);
    // Passes read these watches, so the watches start first.
    loop.healings.setEventSourcePriority(EventSourceStartPriority.RESOURCE_STATE_LOADER);
    loop.leases.setEventSourcePriority(EventSourceStartPriority.RESOURCE_STATE_LOADER);
    return List.of(
        nodeWatch.eventSource(HealingRunner::isRelevant, _ -> requestPass(), context.getClient()),
        loop.healings,
        loop.leases,
        loop);
  }

  /**
   * Whether a user may have changed the node, or its readiness has changed. Heartbeats are not
   * relevant.
   */
  private static boolean isRelevant(Node node, Node previous) {
    return !node.getMetadata().getLabels().equals(previous.getMetadata().getLabels())
        || !node.getMetadata().getAnnotations().equals(previous.getMetadata().getAnnotations())
        || !node.getSpec().equals(previous.getSpec())
        || !NodeExemption.of(node, Duration.ZERO).equals(NodeExemption.of(previous, Duration.ZERO))
        || ClusterNode.isReady(node) != ClusterNode.isReady(previous);
  }

  /** Only the core's thread uses the state of this class. */
  private final class Loop extends TriggeringEventSource<HealingCore.Pass, SerfHealingPolicy>
      implements ResourceEventAware<SerfHealingPolicy>, HealingCore.Effects {
    final InformerEventSource<SerfHealing, SerfHealingPolicy> healings;
    final NodeLeaseWatch leases;
    private final ControllerEventSource<SerfHealingPolicy> policies;
    private final HealingCore core = new HealingCore(this, leadership, clock);
    private final NodeConditionWriter conditions;
    private final PolicyEffects.Shared shared;
    private Future<?> nextPass = CompletableFuture.completedFuture(null);

    Loop(EventSourceContext<SerfHealingPolicy> context) {
      super(HealingCore.Pass.class, "passes");
      policies = (ControllerEventSource<SerfHealingPolicy>) context.getPrimaryCache();
      healings =
          new InformerEventSource<>(
              InformerEventSourceConfiguration.from(SerfHealing.class, SerfHealingPolicy.class)
                  .withName("healings")
                  .withWatchAllNamespaces()
                  .withSecondaryToPrimaryMapper(_ -> onHealingChange())
                  .withItemStore(TrimmedItemStore.withoutManagedFields())
                  .build(),
              context);
      var client = context.getClient();
      var patientClient = RequestTimeout.withTimeout(client, RequestTimeout.LONGEST);
      leases = new NodeLeaseWatch(client, core.leases(), thread);
      conditions = new NodeConditionWriter(patientClient, clock);
      var events = new HealingEventRecorder(settings.instance());
      shared =
          new PolicyEffects.Shared(
              HealingRunner.this,
              client,
              agents,
              leadership,
              leases,
              new PodReadinessMarker(patientClient, this::isControlPlane, clock),
              new FenceExecutor(settings.agentImage()),
              events,
              new ConnectionResets(
                  agents,
                  client,
                  clock,
                  HealingRunner.this::requestPass,
                  (policy, node, count) -> events.recordResets(policy, node, count, client)));
    }

    private Set<ResourceID> onHealingChange() {
      requestPass();
      return Set.of();
    }

    private boolean isControlPlane(String name) {
      return nodeWatch
          .get(name)
          .filter(node -> ClusterNode.isControlPlane(node.getMetadata().getLabels()))
          .isPresent();
    }

    @Override
    public void start() {
      super.start();
      agents.onChange(_ -> requestPass());
      pass = this::runPass;
      requestPass();
    }

    @Override
    public void stop() {
      super.stop();
      thread.execute(core::close);
      thread.execute(shared.resets()::close);
      thread.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
      thread.shutdown();
    }

    private void runPass() {
      var pause = Leadership.RECHECK_INTERVAL;
      try {
        boolean wereComplete = isComplete(policies) && isComplete(healings);
        var watchedHealings = healings.list().toList();
        var watchedPolicies =
            policies.list().sorted(Comparator.comparing(ResourceNames::nameOf)).toList();
        // A cache is empty until its first list has succeeded, and again when the operator stops.
        // Either may happen between the two checks.
        if (wereComplete && isComplete(policies) && isComplete(healings)) {
          runPass(watchedPolicies, watchedHealings);
          pause = lastPass.nextIn();
        }
      } catch (RuntimeException e) {
        LOG.error("a pass over the healing policies has failed, and is repeated", e);
      }
      nextPass.cancel(false);
      nextPass =
          thread.schedule(HealingRunner.this::requestPass, pause.toMillis(), TimeUnit.MILLISECONDS);
    }

    private static boolean isComplete(ManagedInformerEventSource<?, ?, ?> source) {
      return source.isRunning()
          && source.informerHealthIndicators().values().stream()
              .allMatch(InformerHealthIndicator::hasSynced);
    }

    private void runPass(
        List<SerfHealingPolicy> watchedPolicies, List<SerfHealing> watchedHealings) {
      boolean leads = leadership.leads();
      var earlier = verdicts();
      agents.trust(
          watchedPolicies.stream()
              .map(policy -> policy.getSpec().clusterRef())
              .collect(Collectors.toSet()));
      lastPass = core.run(watchedPolicies, nodeWatch.snapshot(), watchedHealings);
      ledInLastPass = leads;
      watchedHealings.stream()
          .filter(healing -> verdicts().differ(earlier, healing))
          .map(ResourceID::fromResource)
          .forEach(healing -> verdictListeners.forEach(listener -> listener.accept(healing)));
      if (leads) {
        watchedPolicies.stream().map(ResourceID::fromResource).forEach(this::reconcile);
        shared.resets().startRounds(watchedPolicies);
      }
    }

    @Override
    public void onResourceCreated(SerfHealingPolicy policy) {
      requestPass();
    }

    @Override
    public void onResourceUpdated(SerfHealingPolicy policy, SerfHealingPolicy before) {
      requestPass();
    }

    @Override
    public void onResourceDeleted(SerfHealingPolicy policy) {
      requestPass();
    }

    @Override
    public boolean manages(SerfHealingPolicy policy) {
      return HealingRunner.this.manages(policy.getSpec().clusterRef());
    }

    @Override
    public PolicyController.Effects open(SerfHealingPolicy policy) {
      var uid = policy.getMetadata().getUid();
      var effects = new PolicyEffects(policy, shared, () -> effectsByUid.remove(uid));
      effectsByUid.put(uid, effects);
      return effects;
    }

    @Override
    public void write(Node node, NodeConditions.Report report, Consumer<Optional<String>> then) {
      performQuietly(() -> conditions.write(node, report), e -> Optional.of(e.toString()), then);
    }

    @Override
    public void writeDegraded(
        Node node, Optional<GrayFailure> failure, Consumer<Optional<String>> then) {
      performQuietly(
          () -> conditions.writeDegraded(node, failure), e -> Optional.of(e.toString()), then);
    }
  }
}
