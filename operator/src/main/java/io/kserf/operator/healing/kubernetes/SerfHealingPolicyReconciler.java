package io.kserf.operator.healing.kubernetes;

import io.fabric8.kubernetes.api.model.Node;
import io.javaoperatorsdk.operator.api.config.informer.Informer;
import io.javaoperatorsdk.operator.api.reconciler.Constants;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.ControllerConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.ErrorStatusUpdateControl;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import io.javaoperatorsdk.operator.processing.event.source.inbound.SimpleInboundEventSource;
import io.javaoperatorsdk.operator.processing.retry.GradualRetry;
import io.kserf.api.v1alpha1.NamespacedClusterRef;
import io.kserf.api.v1alpha1.ObservedMember;
import io.kserf.api.v1alpha1.ObservedMemberStatus;
import io.kserf.api.v1alpha1.SerfHealingPolicy;
import io.kserf.api.v1alpha1.SerfHealingPolicySpec.Mode;
import io.kserf.api.v1alpha1.SerfHealingPolicyStatus;
import io.kserf.api.v1alpha1.SerfHealingPolicyStatus.ActiveHealing;
import io.kserf.api.v1alpha1.SerfHealingPolicyStatus.PastHealing;
import io.kserf.api.v1alpha1.SerfHealingPolicyStatusBuilder;
import io.kserf.api.v1alpha1.StepState;
import io.kserf.operator.ApiServerErrors;
import io.kserf.operator.EventRecorder;
import io.kserf.operator.OperatorSettings;
import io.kserf.operator.Problem;
import io.kserf.operator.ResourceNames;
import io.kserf.operator.StatusPatcher;
import io.kserf.operator.agentclient.AgentConnections;
import io.kserf.operator.agentclient.AgentEventSource;
import io.kserf.operator.cluster.EventSources;
import io.kserf.operator.cluster.SerfClusterLookup;
import io.kserf.operator.healing.ClusterSnapshot;
import io.kserf.operator.healing.Healing;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Applies SerfHealingPolicies. Each decision is written to the policy's status before it is
 * executed, and its outcome afterwards; the next operator continues from there. Before each step
 * all evidence is collected again. When a policy is deleted, its steps are undone.
 */
@Singleton
@GradualRetry(maxAttempts = -1, initialInterval = 2_000, maxInterval = 15_000)
@ControllerConfiguration(
    name = "serfhealingpolicy",
    informer = @Informer(namespaces = Constants.WATCH_ALL_NAMESPACES),
    fieldManager = ResourceNames.MANAGER,
    // An annotation pauses a policy. The operator's own status writes trigger no reconcile.
    generationAwareEventProcessing = false,
    // A Cleaner's finalizer would be on every policy, also on one that has done nothing.
    triggerReconcilerOnAllEvents = true)
public final class SerfHealingPolicyReconciler implements Reconciler<SerfHealingPolicy> {
  private static final Duration RETRY_WHEN_NOT_READY = Duration.ofSeconds(5);
  private static final Duration RETRY_SOON = Duration.ofMillis(500);

  /** Timeout for one answer of a webhook. */
  private static final Duration WEBHOOK_TIMEOUT = Duration.ofSeconds(10);

  private final Set<String> namespaces;
  private final AgentEventSource agents;
  private final InstantSource systemClock;
  private final MonotonicClock clock;
  private final StatusPatcher<SerfHealingPolicy, SerfHealingPolicyStatus> statusPatcher;
  private final HealingPermissions permissions;
  private final KubernetesHealingContext.Services services;
  private final PreflightCheck preflightCheck;
  private final BackgroundRequests<String, List<String>> nodeChanges = new BackgroundRequests<>();

  /** One for each policy. */
  private final Map<ResourceID, SnapshotCollector> snapshotCollectors = new ConcurrentHashMap<>();

  // Both are set before the first call of reconcile.
  private @Nullable NodeLeaseTracker leases;
  private @Nullable RecreatedPolicyEventSource recreatedPolicies;

  public SerfHealingPolicyReconciler(
      OperatorSettings settings, AgentEventSource agents, Clock systemClock) {
    this.namespaces = settings.namespaces();
    this.agents = agents;
    this.systemClock = systemClock;
    this.clock = new MonotonicClock(systemClock, System::nanoTime);
    this.statusPatcher = new StatusPatcher<>(SerfHealingPolicy::new, clock);
    this.permissions = new HealingPermissions(clock);
    var podRequests = new PodRequests();
    this.services =
        new KubernetesHealingContext.Services(
            statusPatcher,
            new HealingEventRecorder(new EventRecorder(settings.instance()), clock),
            new WebhookClient(WEBHOOK_TIMEOUT, clock),
            new ControlPlaneGuard(clock),
            new BackgroundRequests<>(),
            new BackgroundRequests<>(),
            podRequests,
            new PodReadinessMarker(podRequests, clock),
            new NodeConditionReporter(clock),
            new BackgroundRequests<>(),
            clock);
    this.preflightCheck = new PreflightCheck(clock);
  }

  @Override
  public UpdateControl<SerfHealingPolicy> reconcile(
      SerfHealingPolicy policy, Context<SerfHealingPolicy> context) {
    if (!namespaces.isEmpty() && !namespaces.contains(policy.getSpec().clusterRef().namespace())) {
      return UpdateControl.noUpdate(); // Another operator manages that SerfCluster.
    }
    if (context.isPrimaryResourceDeleted() || policy.isMarkedForDeletion()) {
      return undoSteps(policy, context);
    }
    var problem = PolicyValidator.findProblem(policy, agents, permissions, context);
    if (problem.isPresent()) {
      return problem.get().reason().equals(SerfClusterLookup.NOT_FOUND)
          ? releaseNodes(policy, problem.get(), context)
          : notReady(policy, problem.get(), context);
    }
    var agents = agentsOf(policy);
    if (agents.isEmpty()) {
      // The SerfCluster was deleted a moment ago: the next reconcile reports that.
      return UpdateControl.<SerfHealingPolicy>noUpdate().rescheduleAfter(RETRY_SOON);
    }
    leases().startWatch();
    var status = withDrainedNodes(policy, context);
    var stepProblems = preflightCheck.problems(policy, context.getClient());
    if (stepProblems.isPresent()) {
      status =
          new PolicyStatusFactory(policy, status, clock.instant())
              .withPreflightResult(stepProblems.get());
    }
    var healingContext =
        new KubernetesHealingContext(
            services,
            policy,
            healings -> collectSnapshot(policy, agents.get(), healings, context),
            Optional.empty(),
            context);
    var result = new HealingLoop(policy, status, healingContext, clock).run();
    healingContext.updateFinalizer(result.status());
    return statusPatcher.write(
        healingContext.policy(), result.status(), result.nextRunIn(), context);
  }

  private UpdateControl<SerfHealingPolicy> notReady(
      SerfHealingPolicy policy, Problem problem, Context<SerfHealingPolicy> context) {
    var status =
        new PolicyStatusFactory(policy, statusOf(policy), clock.instant()).notReady(problem);
    return statusPatcher.write(policy, status, RETRY_WHEN_NOT_READY, context);
  }

  /** The policy's SerfCluster does not exist, so its steps are undone. */
  private UpdateControl<SerfHealingPolicy> releaseNodes(
      SerfHealingPolicy policy, Problem problem, Context<SerfHealingPolicy> context) {
    var healingContext =
        new KubernetesHealingContext(
            services, policy, this::snapshotWithNothingSelected, Optional.of(problem), context);
    var result = new HealingLoop(policy, statusOf(policy), healingContext, clock).run();
    healingContext.updateFinalizer(result.status());
    return statusPatcher.write(
        healingContext.policy(),
        healingContext.withProblem(result.status()),
        result.status().active().isEmpty() ? RETRY_WHEN_NOT_READY : result.nextRunIn(),
        context);
  }

  private static boolean hasCordoned(ActiveHealing healing) {
    return healing.steps().stream()
        .anyMatch(step -> step.state() == StepState.DONE && step.step().cordon() != null);
  }

  /** Follows changes by other clients, and records for which nodes the cluster was notified. */
  private SerfHealingPolicyStatus withDrainedNodes(
      SerfHealingPolicy policy, Context<SerfHealingPolicy> context) {
    var status = statusOf(policy);
    return nodeChanges
        .result(policy.getMetadata().getUid(), () -> followNodeChanges(policy, context))
        .map(
            drained -> SerfHealingPolicyStatusBuilder.builder(status).drainedNodes(drained).build())
        .orElse(status);
  }

  /**
   * Follows what other clients have done to the nodes: forgets the policy's cordon of nodes that a
   * user has uncordoned, restores overwritten taints, and notifies the cluster of nodes that were
   * cordoned or uncordoned.
   *
   * @return drained nodes of which the cluster was notified
   */
  private List<String> followNodeChanges(
      SerfHealingPolicy policy, Context<SerfHealingPolicy> context) {
    var client = BackgroundRequests.withLongTimeout(context.getClient());
    var watched = EventSources.of(Node.class, context);
    var status = statusOf(policy);
    status.active().stream()
        .filter(SerfHealingPolicyReconciler::hasCordoned)
        .flatMap(healing -> watched.get(new ResourceID(healing.node())).stream())
        .forEach(node -> new NodeMarkExecutor(client).releaseToUser(policy, node));
    Stream.concat(
            status.active().stream().map(ActiveHealing::node),
            status.history().stream().map(PastHealing::node))
        .distinct()
        .flatMap(node -> watched.get(new ResourceID(node)).stream())
        .forEach(node -> new NodeMarkExecutor(client).restoreTaints(policy, node, clock.instant()));
    if (policy.getSpec().mode() == Mode.OBSERVE || PolicySettingsMapper.isPaused(policy)) {
      return status.drainedNodes();
    }
    var selector = PolicyValidator.selector(policy);
    var nodes =
        HealingEventSources.members(policy, context).stream()
            .filter(member -> member.node() != null && selector.matches(member))
            .flatMap(member -> watched.get(new ResourceID(member.name())).stream())
            .toList();
    return new DrainNotifier(policy, client).sendChanges(status.drainedNodes(), nodes);
  }

  private ClusterSnapshot collectSnapshot(
      SerfHealingPolicy policy,
      AgentConnections agents,
      List<Healing> healings,
      Context<SerfHealingPolicy> context) {
    var members = HealingEventSources.members(policy, context);
    var suspects = agents.suspects();
    agents.verifyAlive(
        members.stream()
            .filter(
                member ->
                    member.status() == ObservedMemberStatus.FAILED
                        || suspects.contains(member.name()))
            .map(ObservedMember::name)
            .toList());
    return snapshotCollectors
        .computeIfAbsent(
            ResourceID.fromResource(policy),
            _ -> new SnapshotCollector(leases(), systemClock, clock))
        .collect(
            PolicyValidator.selector(policy),
            members,
            new AgentNodeReports(policy, agents),
            healings,
            new KubernetesNodeReader(context));
  }

  private Optional<AgentConnections> agentsOf(SerfHealingPolicy policy) {
    return agents.find(
        policy.getSpec().clusterRef().namespace(), policy.getSpec().clusterRef().name());
  }

  /** Undoes the steps of a deleted policy, the last first, regardless of the members' state. */
  private UpdateControl<SerfHealingPolicy> undoSteps(
      SerfHealingPolicy policy, Context<SerfHealingPolicy> context) {
    var healingContext =
        new KubernetesHealingContext(
            services, policy, this::snapshotWithNothingSelected, Optional.empty(), context);
    if (context.isPrimaryResourceDeleted()) {
      var _ = healingContext.updateNodeConditions(List.of());
    } else {
      var result = new HealingLoop(policy, statusOf(policy), healingContext, clock).run();
      if (!result.status().active().isEmpty() || healingContext.reportsLostNodes()) {
        healingContext.saveStatus(result.status());
        return UpdateControl.<SerfHealingPolicy>noUpdate().rescheduleAfter(result.nextRunIn());
      }
      healingContext.updateFinalizer(result.status());
    }
    var id = ResourceID.fromResource(policy);
    services.controlPlane().release(policy, context.getClient());
    preflightCheck.forget(policy);
    snapshotCollectors.remove(id);
    agentsOf(policy).ifPresent(agents -> AgentNodeReports.forget(policy, agents));
    if (context.isPrimaryResourceDeleted()) {
      Objects.requireNonNull(recreatedPolicies).onDeleted(id);
    }
    return UpdateControl.noUpdate();
  }

  private ClusterSnapshot snapshotWithNothingSelected(List<Healing> healings) {
    return new ClusterSnapshot(
        Instant.now(clock).truncatedTo(ChronoUnit.MILLIS),
        List.of(),
        healings.stream().map(Healing::node).collect(Collectors.toSet()),
        Optional.empty(),
        0,
        0,
        Optional.empty());
  }

  @Override
  public ErrorStatusUpdateControl<SerfHealingPolicy> updateErrorStatus(
      SerfHealingPolicy policy, Context<SerfHealingPolicy> context, Exception failure) {
    if (ApiServerErrors.isUnreachable(failure)) {
      leases().resetObservation();
    }
    return ErrorStatusUpdateControl.defaultErrorProcessing();
  }

  @Override
  public List<EventSource<?, SerfHealingPolicy>> prepareEventSources(
      EventSourceContext<SerfHealingPolicy> context) {
    leases = new NodeLeaseTracker(context.getClient(), clock);
    recreatedPolicies = new RecreatedPolicyEventSource(context.getPrimaryCache());
    var suspicions = new SimpleInboundEventSource<SerfHealingPolicy>("suspicions");
    agents.onSuspicion(
        cluster ->
            HealingEventSources.policiesOf(
                    new NamespacedClusterRef(
                        cluster.getNamespace().orElseThrow(), cluster.getName()),
                    context)
                .forEach(suspicions::propagateEvent));
    var sources =
        new ArrayList<EventSource<?, SerfHealingPolicy>>(
            HealingEventSources.members(namespaces, context));
    sources.addAll(
        List.of(suspicions, HealingEventSources.nodes(context), leases(), recreatedPolicies));
    return sources;
  }

  private static SerfHealingPolicyStatus statusOf(SerfHealingPolicy policy) {
    return Objects.requireNonNullElse(policy.getStatus(), SerfHealingPolicyStatus.empty());
  }

  private NodeLeaseTracker leases() {
    return Objects.requireNonNull(leases);
  }
}
