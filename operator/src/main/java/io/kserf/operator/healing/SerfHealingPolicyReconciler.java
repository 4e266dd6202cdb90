package io.kserf.operator.healing;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.javaoperatorsdk.operator.api.config.informer.Informer;
import io.javaoperatorsdk.operator.api.config.informer.InformerEventSourceConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.Constants;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.ControllerConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.ErrorStatusUpdateControl;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.ResourceCache;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.javaoperatorsdk.operator.processing.event.Event;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.AbstractEventSource;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import io.javaoperatorsdk.operator.processing.event.source.EventSourceStartPriority;
import io.javaoperatorsdk.operator.processing.event.source.ResourceEventAware;
import io.javaoperatorsdk.operator.processing.event.source.informer.InformerEventSource;
import io.javaoperatorsdk.operator.processing.retry.GradualRetry;
import io.kserf.api.v1alpha1.common.NamespacedClusterRef;
import io.kserf.api.v1alpha1.healing.SerfHealing;
import io.kserf.api.v1alpha1.healing.SerfHealingPolicy;
import io.kserf.api.v1alpha1.healing.SerfHealingPolicySpec;
import io.kserf.api.v1alpha1.healing.SerfHealingPolicySpecBuilder;
import io.kserf.api.v1alpha1.healing.SerfHealingPolicyStatus;
import io.kserf.api.v1alpha1.healing.SerfHealingSpec.ObjectRef;
import io.kserf.operator.agents.AgentEventSource;
import io.kserf.operator.apiserver.ApiServerErrors;
import io.kserf.operator.apiserver.RequestTimeout;
import io.kserf.operator.apiserver.UrgentRequests;
import io.kserf.operator.cluster.workload.ClusterNode;
import io.kserf.operator.conditions.Problem;
import io.kserf.operator.config.OperatorSettings;
import io.kserf.operator.healing.connections.ConnectionResets;
import io.kserf.operator.healing.diagnosis.AgentProbes;
import io.kserf.operator.healing.diagnosis.NodeExemption;
import io.kserf.operator.healing.diagnosis.NodeLeaseTracker;
import io.kserf.operator.healing.diagnosis.NodeMonitor;
import io.kserf.operator.healing.steps.StepExecutors;
import io.kserf.operator.healing.traffic.NodeConditionReporter;
import io.kserf.operator.healing.traffic.PodReadiness;
import io.kserf.operator.healing.traffic.PodReadinessMarker;
import io.kserf.operator.kubernetes.ResourceNames;
import io.kserf.operator.kubernetes.StatusPatcher;
import io.kserf.operator.leadership.Leadership;
import io.kserf.operator.watches.EventSources;
import io.kserf.operator.watches.NodeWatch;
import io.kserf.operator.watches.SerfClusterLookup;
import io.kserf.operator.watches.TrimmedItemStore;
import jakarta.inject.Singleton;
import java.net.HttpURLConnection;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.stream.Gatherers;
import org.jspecify.annotations.Nullable;

/**
 * Runs a {@link PolicyController} for each SerfHealingPolicy, creates the SerfHealings that the
 * controller requests, and writes the policy's status. The reconciler never waits for a write to a
 * node or a pod.
 */
@Singleton
@GradualRetry(maxAttempts = -1, initialInterval = 1_000, maxInterval = 5_000)
@ControllerConfiguration(
    name = "serfhealingpolicy",
    informer = @Informer(namespaces = Constants.WATCH_ALL_NAMESPACES),
    fieldManager = ResourceNames.MANAGER,
    // An annotation pauses a policy. The operator's own status writes trigger no reconcile.
    generationAwareEventProcessing = false)
public final class SerfHealingPolicyReconciler implements Reconciler<SerfHealingPolicy> {
  private static final Duration RETRY_WHEN_NOT_READY = Duration.ofSeconds(2);
  private static final int CONCURRENT_LEASE_READS = 16;

  private final Set<String> namespaces;
  private final AgentEventSource agents;
  private final NodeWatch nodeWatch;
  private final Verdicts verdicts;
  private final Leadership leadership;
  private final Clock clock;
  private final StatusPatcher<SerfHealingPolicy, SerfHealingPolicyStatus> statusPatcher;
  private final HealingEventRecorder eventRecorder;
  private final StepExecutors executors;
  private @Nullable Policies policies;

  public SerfHealingPolicyReconciler(
      OperatorSettings settings,
      AgentEventSource agents,
      NodeWatch nodeWatch,
      Verdicts verdicts,
      Leadership leadership) {
    this.leadership = leadership;
    this.namespaces = settings.namespaces();
    this.agents = agents;
    this.nodeWatch = nodeWatch;
    this.verdicts = verdicts;
    executors = new StepExecutors(settings.agentImage());
    clock = verdicts.clock();
    statusPatcher = new StatusPatcher<>(SerfHealingPolicy::new, clock).urgent();
    eventRecorder = new HealingEventRecorder(settings.instance());
  }

  @Override
  public UpdateControl<SerfHealingPolicy> reconcile(
      SerfHealingPolicy policy, Context<SerfHealingPolicy> context) {
    var cluster = policy.getSpec().clusterRef();
    if (!namespaces.isEmpty() && !namespaces.contains(cluster.namespace())) {
      return UpdateControl.noUpdate(); // Another operator manages that SerfCluster.
    }
    var healings = policies().healings.list().toList();
    // The SDK empties its caches when the operator stops, and that of the policies first.
    if (EventSources.isDeleted(policy, context)) {
      return UpdateControl.noUpdate();
    }
    var state = policies().stateOf(policy);
    var problem =
        state
            .checks()
            .problem(policy)
            .or(
                () ->
                    agents.find(cluster.namespace(), cluster.name()).isPresent()
                        ? Optional.empty()
                        : Optional.of(
                            Problem.temporary(
                                "Connecting", "the operator is connecting to the agents")));
    if (!leadership.leads()) {
      return UpdateControl.<SerfHealingPolicy>noUpdate()
          .rescheduleAfter(
              problem.isPresent() ? RETRY_WHEN_NOT_READY : standBy(policy, state, healings));
    }
    if (problem.isPresent()) {
      // Without its SerfCluster, a policy covers no node, so its healings are undone.
      boolean isClusterGone = problem.get().reason().equals(SerfClusterLookup.NOT_FOUND);
      verdicts.publish(
          policy,
          isClusterGone
              ? Optional.of(Map.of())
              : problem.get().isPermanent()
                  ? verdictsToRecover(policy, state, healings)
                  : Optional.empty(),
          healings);
      if (isClusterGone) {
        policies().removeConditionsWithout(policy);
      }
      if (problem.get().isPermanent() && state.resets().readiness().isPresent()) {
        state.updateResets(policy, List.of(), nodeWatch.list());
      }
      return statusPatcher.write(
          policy,
          new PolicyStatusFactory(policy, clock.instant()).notReady(problem.get()),
          RETRY_WHEN_NOT_READY,
          context);
    }
    policies().leases.startWatch();
    eventRecorder.metrics().register(policy.getSpec().steps());
    state.probes().use(policy.getSpec().evidence());

    var nodes = nodeWatch.list();
    var result = state.controller().run(policy, nodes, healings);
    verdicts.publish(policy, Optional.of(result.verdicts()), healings);
    state.updateResets(policy, result.findings().nodes(), nodes);
    boolean isWriting = policies().conditions.report(policy, result.findings().nodes());
    policies().conditions.removeOthers(policies().all.list().toList(), nodes);
    for (var healing : result.toCreate()) {
      create(healing, context.getClient());
      state.controller().onCreated(healing);
    }
    state.deleteExpired(result.toDelete(), context.getClient());
    if (EventSources.isDeleted(policy, context)) {
      policies().onResourceDeleted(policy);
      return UpdateControl.noUpdate();
    }

    var status =
        new PolicyStatusFactory(policy, clock.instant())
            .fencing(state.fences().check(policy, result.findings().nodes()))
            .connectionResets(state.resets().readiness())
            .of(
                result,
                state.checks().stepProblems(policy),
                writeProblems(policy, state, result, context.getClient()),
                state.checks().missingForEndpoints(policy),
                state.announceDrains(policy, result, context.getClient()),
                state.controller().podReadiness().markedNodes());
    var control =
        statusPatcher.write(
            policy, status, isWriting ? Duration.ofMillis(500) : result.nextIn(), context);
    eventRecorder.recordChanges(policy, status, result, context.getClient());
    return control;
  }

  private Duration standBy(
      SerfHealingPolicy policy, PolicyState state, List<SerfHealing> healings) {
    policies().leases.startWatch();
    state.probes().use(policy.getSpec().evidence());
    return state
        .controller()
        .standBy(policy, nodeWatch.list(), healings, leadership.nodeOfOtherLeader());
  }

  /**
   * A policy that cannot be applied still observes its healings, so that nodes that are back are
   * released.
   */
  private Optional<Map<String, HealingPlanner.Diagnosed>> verdictsToRecover(
      SerfHealingPolicy policy, PolicyState state, List<SerfHealing> healings) {
    if (PolicyController.activeByNode(policy, healings).isEmpty()
        || agents.find(state.cluster().namespace(), state.cluster().name()).isEmpty()) {
      return Optional.empty();
    }
    var observing = new SerfHealingPolicy();
    observing.setMetadata(policy.getMetadata());
    observing.setSpec(
        SerfHealingPolicySpecBuilder.builder(policy.getSpec())
            .mode(SerfHealingPolicySpec.Mode.OBSERVE)
            .steps(List.of())
            .build());
    policies().leases.startWatch();
    return Optional.of(state.controller().run(observing, nodeWatch.list(), healings).verdicts());
  }

  private static void create(SerfHealing healing, KubernetesClient client) {
    try {
      UrgentRequests.send(() -> client.resource(healing).create());
    } catch (KubernetesClientException e) {
      if (e.getCode() != HttpURLConnection.HTTP_CONFLICT) { // An earlier request has succeeded.
        throw e;
      }
    }
  }

  /**
   * Returns one line for each node whose pods or condition could not be written, and records an
   * Event for each new line.
   */
  private List<String> writeProblems(
      SerfHealingPolicy policy,
      PolicyState state,
      PolicyController.Result result,
      KubernetesClient client) {
    var lines = new ArrayList<String>();
    var podProblems = state.controller().podReadiness().problems();
    for (var node : result.findings().nodes()) {
      BiConsumer<String, String> report =
          (reason, why) -> {
            lines.add("node %s: %s".formatted(node.name(), why));
            if (state.writeProblems().add(lines.getLast())) {
              eventRecorder.record(policy, ObjectRef.to(node.node()), reason, true, why, client);
            }
          };
      Optional.ofNullable(podProblems.get(node.name()))
          .ifPresent(why -> report.accept("PodsNotMarked", why));
      policies()
          .conditions
          .problem(policy, node.name())
          .ifPresent(why -> report.accept("ConditionNotWritten", why));
    }
    state.writeProblems().retainAll(Set.copyOf(lines));
    return lines;
  }

  @Override
  public ErrorStatusUpdateControl<SerfHealingPolicy> updateErrorStatus(
      SerfHealingPolicy policy, Context<SerfHealingPolicy> context, Exception failure) {
    if (ApiServerErrors.isUnreachable(failure)) {
      policies().leases.resetObservation();
    }
    return ErrorStatusUpdateControl.defaultErrorProcessing();
  }

  @Override
  public List<EventSource<?, SerfHealingPolicy>> prepareEventSources(
      EventSourceContext<SerfHealingPolicy> context) {
    policies = new Policies(context);
    // The policies read these watches, so the watches start first.
    var nodes = nodeWatch.eventSource(SerfHealingPolicyReconciler::isRelevant, context);
    policies.healings.setEventSourcePriority(EventSourceStartPriority.RESOURCE_STATE_LOADER);
    return List.of(nodes, policies.healings, policies.leases, policies);
  }

  /**
   * Returns the store for the {@link NodeWatch}. It keeps only the fields of a Node that healing
   * reads.
   */
  public static TrimmedItemStore<Node> nodeStore() {
    var conditions = new HashSet<>(NodeExemption.conditions());
    conditions.add(NodeConditionReporter.TYPE);
    return TrimmedItemStore.ofNodes(NodeExemption.annotations(), conditions);
  }

  private Policies policies() {
    return Objects.requireNonNull(policies, "event sources are prepared before anything else");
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

  /** The watches that all policies share, and the state of each policy until it is deleted. */
  private final class Policies extends AbstractEventSource<PolicyState, SerfHealingPolicy>
      implements ResourceEventAware<SerfHealingPolicy>, NodeMonitor.Leases {
    final ResourceCache<SerfHealingPolicy> all;
    final InformerEventSource<SerfHealing, SerfHealingPolicy> healings;
    final NodeLeaseTracker leases;
    final NodeConditionReporter conditions;
    private final KubernetesClient client;
    private final PodReadinessMarker marker;
    private final Map<String, PolicyState> byUid = new ConcurrentHashMap<>();

    Policies(EventSourceContext<SerfHealingPolicy> context) {
      super(PolicyState.class, "policies");
      all = context.getPrimaryCache();
      client = context.getClient();
      healings =
          new InformerEventSource<>(
              InformerEventSourceConfiguration.from(SerfHealing.class, SerfHealingPolicy.class)
                  .withName("healings")
                  .withWatchAllNamespaces()
                  .withSecondaryToPrimaryMapper(
                      healing -> Set.of(new ResourceID(healing.getSpec().policy().name())))
                  .withItemStore(TrimmedItemStore.withoutManagedFields())
                  .build(),
              context);
      leases = new NodeLeaseTracker(client, clock);
      var patientClient = RequestTimeout.withTimeout(client, RequestTimeout.LONGEST);
      conditions = new NodeConditionReporter(patientClient, clock);
      marker = new PodReadinessMarker(patientClient, this::isControlPlane, clock);
    }

    PolicyState stateOf(SerfHealingPolicy policy) {
      var cluster = policy.getSpec().clusterRef();
      return byUid.compute(
          policy.getMetadata().getUid(),
          (uid, known) -> {
            if (known != null && known.cluster().equals(cluster)) {
              return known;
            }
            if (known != null) {
              known.close();
            }
            Runnable changed = () -> trigger(policy);
            var probes =
                new AgentProbes(uid, () -> agents.find(cluster.namespace(), cluster.name()));
            var podReadiness = new PodReadiness(marker, clock, changed);
            var controller =
                new PolicyController(
                    new NodeMonitor(probes, this, leases, clock, changed), podReadiness);
            return new PolicyState(
                cluster,
                controller,
                probes,
                new PolicyChecks(client, clock, changed),
                new FencePreflight(executors, client, leadership, clock, changed),
                new ConnectionResets(
                    client,
                    clock,
                    changed,
                    (current, node, count) ->
                        eventRecorder.recordResets(current, node, count, client)),
                new BackgroundValue<>(clock, changed),
                new BackgroundValue<>(clock, () -> {}),
                new HashSet<>());
          });
    }

    private boolean isControlPlane(String name) {
      return nodeWatch
          .get(name)
          .filter(node -> ClusterNode.isControlPlane(node.getMetadata().getLabels()))
          .isPresent();
    }

    private void trigger(SerfHealingPolicy policy) {
      if (isRunning()) {
        getEventHandler().handleEvent(new Event(ResourceID.fromResource(policy)));
      }
    }

    @Override
    public void start() {
      super.start();
      verdicts.start(all::list);
      agents.onChange(
          cluster -> {
            var ref =
                new NamespacedClusterRef(cluster.getNamespace().orElseThrow(), cluster.getName());
            if (isRunning()) {
              all.list(policy -> policy.getSpec().clusterRef().equals(ref)).forEach(this::trigger);
            }
          });
      // A policy may have been deleted while no operator was running.
      conditions.removeOthers(all.list().toList(), nodeWatch.list());
    }

    void removeConditionsWithout(SerfHealingPolicy policy) {
      conditions.removeOthers(
          all.list(other -> !other.getMetadata().getUid().equals(policy.getMetadata().getUid()))
              .toList(),
          nodeWatch.list());
    }

    @Override
    public void onResourceDeleted(SerfHealingPolicy policy) {
      Optional.ofNullable(byUid.remove(policy.getMetadata().getUid()))
          .ifPresent(PolicyState::close);
      if (isRunning()) {
        verdicts.publish(policy, Optional.empty(), healings.list().toList());
        if (leadership.leads()) {
          removeConditionsWithout(policy);
        }
      }
    }

    @Override
    public Collection<Lease> read(List<String> names) {
      var resources = client.leases().inNamespace(ResourceNames.NODE_LEASES);
      return names.stream()
          .gather(
              Gatherers.mapConcurrent(
                  CONCURRENT_LEASE_READS,
                  name -> Optional.ofNullable(UrgentRequests.send(resources.withName(name)::get))))
          .flatMap(Optional::stream)
          .toList();
    }

    @Override
    public Collection<Lease> readAll() {
      return client.leases().inNamespace(ResourceNames.NODE_LEASES).list().getItems();
    }

    @Override
    public Set<PolicyState> getSecondaryResources(SerfHealingPolicy policy) {
      return Set.of();
    }
  }
}
