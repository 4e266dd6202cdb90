package io.kserf.operator.healing.policy;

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
import io.kserf.api.v1alpha1.healing.SerfHealing;
import io.kserf.api.v1alpha1.healing.SerfHealingPolicy;
import io.kserf.api.v1alpha1.healing.SerfHealingPolicyStatus;
import io.kserf.healing.actions.policy.PolicyController;
import io.kserf.healing.actions.policy.PolicySet;
import io.kserf.healing.actions.steps.Environment;
import io.kserf.healing.actions.steps.Verdicts;
import io.kserf.healing.diagnosis.NodeHealth;
import io.kserf.healing.evidence.MonotonicClock;
import io.kserf.healing.evidence.ReportedCondition;
import io.kserf.healing.permission.Action;
import io.kserf.healing.permission.NodeExemption;
import io.kserf.healing.permission.Permissions;
import io.kserf.operator.agents.AgentEventSource;
import io.kserf.operator.cluster.privileged.PrivilegedPods;
import io.kserf.operator.common.leadership.Leadership;
import io.kserf.operator.common.resources.ClusterNode;
import io.kserf.operator.common.resources.ResourceNames;
import io.kserf.operator.healing.fence.FenceExecutor;
import io.kserf.operator.healing.policy.connections.ConnectionResets;
import io.kserf.operator.healing.steps.HealingEventRecorder;
import io.kserf.operator.healing.steps.VerdictSource;
import io.kserf.operator.kubernetes.BackgroundValue;
import io.kserf.operator.kubernetes.OperatorSettings;
import io.kserf.operator.kubernetes.TriggeringEventSource;
import io.kserf.operator.kubernetes.apiserver.RequestTimeout;
import io.kserf.operator.kubernetes.watches.NodeWatch;
import io.kserf.operator.kubernetes.watches.TrimmedItemStore;
import java.time.Clock;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the {@link PolicySet} on one thread, with the objects of the watches. Each effect runs on a
 * thread of its own, so a request that hangs delays no diagnosis. Thread-safe.
 */
public final class PolicyLoop implements VerdictSource {
  private static final Logger LOG = LoggerFactory.getLogger(PolicyLoop.class);

  private final OperatorSettings settings;
  private final AgentEventSource agents;
  private final PrivilegedPods privilegedPods;
  private final NodeWatch nodeWatch;
  private final Leadership leadership;
  private final Clock clock;
  private final Permissions permissions;
  private final Environment environment;
  private final AtomicBoolean isPassRequested = new AtomicBoolean();
  private final List<Consumer<ResourceID>> verdictListeners = new CopyOnWriteArrayList<>();
  private final Map<String, PolicyEffects> effectsByUid = new ConcurrentHashMap<>();
  private final PolicyThread thread;

  private volatile PolicySet.Pass lastPass = PolicySet.Pass.NONE;
  private volatile boolean ledInLastPass;

  private volatile Runnable pass = () -> {};

  public PolicyLoop(
      OperatorSettings settings,
      AgentEventSource agents,
      PrivilegedPods privilegedPods,
      NodeWatch nodeWatch,
      Leadership leadership,
      Clock systemClock) {
    this.settings = settings;
    this.agents = agents;
    this.privilegedPods = privilegedPods;
    this.nodeWatch = nodeWatch;
    this.leadership = leadership;
    clock = new MonotonicClock(systemClock, System::nanoTime);
    permissions = new Permissions(leadership, clock);
    environment = new Environment(permissions, clock, new Random(), LOG);
    thread = new PolicyThread(clock, LOG);
  }

  /**
   * Returns the store for the {@link NodeWatch}. It keeps only the fields of a Node that healing
   * reads.
   */
  public static TrimmedItemStore<Node> nodeStore() {
    var conditions = new HashSet<>(NodeExemption.conditions());
    conditions.add(ReportedCondition.REACHABLE);
    conditions.add(ReportedCondition.DEGRADED);
    return TrimmedItemStore.ofNodes(NodeExemption.annotations(), conditions);
  }

  /** Returns the clock that all of healing uses. */
  public Clock clock() {
    return clock;
  }

  @Override
  public boolean manages(NamespacedClusterRef cluster) {
    return settings.namespaces().isEmpty() || settings.namespaces().contains(cluster.namespace());
  }

  @Override
  public Verdicts verdicts() {
    return lastPass.verdicts();
  }

  @Override
  public Environment environment() {
    return environment;
  }

  Permissions permissions() {
    return permissions;
  }

  PolicyThread thread() {
    return thread;
  }

  @Override
  public void onVerdictChange(Consumer<ResourceID> listener) {
    verdictListeners.add(listener);
  }

  /**
   * Passes the policy's status to the writer, on the caller's thread, if this operator leads. If
   * the last pass is outdated, a new one is requested instead, which triggers another
   * reconciliation.
   */
  void report(SerfHealingPolicy policy, Consumer<SerfHealingPolicyStatus> writer) {
    if (!permissions.allows(new Action.Reconcile()) || !manages(policy.getSpec().clusterRef())) {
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

  /** Like {@link PolicyThread#perform}, followed by a pass. */
  <T> void perform(
      String title, Supplier<T> request, Function<String, T> onFailure, Consumer<T> then) {
    thread.perform(title, request, onFailure, then.andThen(_ -> requestPass()));
  }

  /**
   * Returns a listener that requests a pass after each change, and logs each failure under this
   * title.
   */
  BackgroundValue.Listener listenerFor(String title) {
    return new BackgroundValue.Listener() {
      @Override
      public void onChange() {
        requestPass();
      }

      @Override
      public void onFailure(String reason) {
        thread.logFailure(title, reason);
      }
    };
  }

  /** Returns the watches, and the event source that runs the passes and triggers the policies. */
  List<EventSource<?, SerfHealingPolicy>> eventSources(
      EventSourceContext<SerfHealingPolicy> context) {
    var passes = new Passes(context);
    // Passes read these watches, so the watches start first.
    passes.healings.setEventSourcePriority(EventSourceStartPriority.RESOURCE_STATE_LOADER);
    passes.leases.setEventSourcePriority(EventSourceStartPriority.RESOURCE_STATE_LOADER);
    return List.of(
        nodeWatch.eventSource(PolicyLoop::isRelevant, _ -> requestPass(), context.getClient()),
        passes.healings,
        passes.leases,
        passes);
  }

  /**
   * Whether a user may have changed the node, or a condition has changed. Heartbeats are not
   * relevant.
   */
  private static boolean isRelevant(Node node, Node previous) {
    return !node.getMetadata().getLabels().equals(previous.getMetadata().getLabels())
        || !node.getMetadata().getAnnotations().equals(previous.getMetadata().getAnnotations())
        || !node.getSpec().equals(previous.getSpec())
        || !NodeExemption.of(node, Duration.ZERO).equals(NodeExemption.of(previous, Duration.ZERO))
        || !conditionsOf(node).equals(conditionsOf(previous));
  }

  /** Leaves out SerfReachable, which the operator itself writes to every node. */
  private static List<String> conditionsOf(Node node) {
    return node.getStatus().getConditions().stream()
        .filter(it -> !ReportedCondition.REACHABLE.equals(it.getType()))
        .map(it -> it.getType() + "=" + it.getStatus())
        .toList();
  }

  /** Only the {@link PolicyThread} uses the state of this class. */
  private final class Passes extends TriggeringEventSource<PolicySet.Pass, SerfHealingPolicy>
      implements ResourceEventAware<SerfHealingPolicy>, PolicySet.Effects {
    final InformerEventSource<SerfHealing, SerfHealingPolicy> healings;
    final NodeLeaseWatch leases;
    private final ControllerEventSource<SerfHealingPolicy> policies;
    private final CanaryCleanup canaryCleanup;
    private final PolicySet policySet = new PolicySet(this, leadership, clock, LOG);
    private final NodeConditionWriter conditions;
    private final PolicyEffects.Shared shared;
    private Future<?> nextPass = CompletableFuture.completedFuture(null);

    Passes(EventSourceContext<SerfHealingPolicy> context) {
      super(PolicySet.Pass.class, "passes");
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
      leases = new NodeLeaseWatch(client, policySet.leases(), thread);
      conditions = new NodeConditionWriter(patientClient, clock);
      canaryCleanup =
          new CanaryCleanup(
              client,
              settings.namespaces(),
              clock,
              listenerFor("deleting the canaries of a moved policy"));
      var events = new HealingEventRecorder(settings.instance());
      shared =
          new PolicyEffects.Shared(
              PolicyLoop.this,
              client,
              agents,
              leases,
              new PodReadinessMarker(
                  patientClient,
                  this::isControlPlane,
                  reason -> thread.logFailure("writing EndpointSlices", reason),
                  clock),
              new FenceExecutor(
                  settings.agentImage(), settings.version(), () -> nodeWatch.snapshot().values()),
              events,
              new ConnectionResets(
                  agents,
                  privilegedPods,
                  client,
                  permissions,
                  clock,
                  PolicyLoop.this::requestPass,
                  this::onReset));
    }

    private void onReset(SerfHealingPolicy policy, NodeHealth node, int connections) {
      var text = shared.events().recordResets(policy, node, connections, shared.client());
      thread.logAction(
          "connections reset",
          "node %s: %s; %s".formatted(node.name(), text, node.finding().evidence()));
    }

    private Set<ResourceID> onHealingChange() {
      requestPass();
      return Set.of();
    }

    private boolean isControlPlane(String name) {
      return nodeWatch.get(name).filter(ClusterNode::isControlPlane).isPresent();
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
      thread.execute(policySet::close);
      thread.execute(shared.resets()::close);
      thread.close();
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
      nextPass = thread.schedule(PolicyLoop.this::requestPass, pause);
    }

    private static boolean isComplete(ManagedInformerEventSource<?, ?, ?> source) {
      return source.isRunning()
          && source.informerHealthIndicators().values().stream()
              .allMatch(InformerHealthIndicator::hasSynced);
    }

    private void runPass(
        List<SerfHealingPolicy> watchedPolicies, List<SerfHealing> watchedHealings) {
      boolean leads = permissions.allows(new Action.Reconcile());
      var earlier = verdicts();
      agents.trust(
          watchedPolicies.stream()
              .map(policy -> policy.getSpec().clusterRef())
              .collect(Collectors.toSet()));
      lastPass = policySet.run(watchedPolicies, nodeWatch.snapshot(), watchedHealings);
      ledInLastPass = leads;
      watchedHealings.stream()
          .filter(healing -> verdicts().differ(earlier, healing))
          .map(ResourceID::fromResource)
          .forEach(healing -> verdictListeners.forEach(listener -> listener.accept(healing)));
      if (leads) {
        watchedPolicies.stream().map(ResourceID::fromResource).forEach(this::reconcile);
        shared.resets().startRounds(watchedPolicies);
        canaryCleanup.startIfDue(watchedPolicies);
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
      return PolicyLoop.this.manages(policy.getSpec().clusterRef());
    }

    @Override
    public PolicyController.Effects open(SerfHealingPolicy policy) {
      var uid = policy.getMetadata().getUid();
      var effects = new PolicyEffects(policy, shared, () -> effectsByUid.remove(uid));
      effectsByUid.put(uid, effects);
      return effects;
    }

    @Override
    public void write(Node node, ReportedCondition value, Consumer<Optional<String>> then) {
      thread.perform(
          "writing a node condition", () -> conditions.write(node, value), Optional::of, then);
    }
  }
}
