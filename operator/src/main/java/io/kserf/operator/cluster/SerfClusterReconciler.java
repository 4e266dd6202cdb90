package io.kserf.operator.cluster;

import io.fabric8.kubernetes.api.model.apps.DaemonSet;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.ControllerConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.ErrorStatusUpdateControl;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import io.javaoperatorsdk.operator.processing.retry.GradualRetry;
import io.kserf.api.v1alpha1.cluster.SerfCluster;
import io.kserf.api.v1alpha1.cluster.SerfClusterStatus;
import io.kserf.api.v1alpha1.cluster.SerfClusterStatusBuilder;
import io.kserf.operator.agents.AgentConnections;
import io.kserf.operator.agents.AgentEventSource;
import io.kserf.operator.agents.connection.AgentConnection;
import io.kserf.operator.agents.membership.DisagreementTracker;
import io.kserf.operator.cluster.certificates.CertificateRotation;
import io.kserf.operator.cluster.certificates.CertificateRotation.CertificateState;
import io.kserf.operator.cluster.encryption.KeySecretPoller;
import io.kserf.operator.cluster.encryption.KeyringResolver;
import io.kserf.operator.cluster.encryption.KeyringState;
import io.kserf.operator.cluster.members.MemberList;
import io.kserf.operator.cluster.members.MemberSliceStore;
import io.kserf.operator.cluster.members.MembershipEventRecorder;
import io.kserf.operator.cluster.plan.AgentNodes;
import io.kserf.operator.cluster.plan.AgentPlan;
import io.kserf.operator.cluster.plan.EncryptionAcknowledgements;
import io.kserf.operator.cluster.plan.KeyringPlanExecutor;
import io.kserf.operator.cluster.plan.ObservedState;
import io.kserf.operator.cluster.plan.ObservedStateBuilder;
import io.kserf.operator.cluster.privileged.PrivilegedPods;
import io.kserf.operator.cluster.status.ClusterStatusFactory;
import io.kserf.operator.cluster.status.ScriptFailures;
import io.kserf.operator.cluster.status.StatusWriter;
import io.kserf.operator.cluster.workload.AgentCredentials;
import io.kserf.operator.cluster.workload.ClusterWatches;
import io.kserf.operator.cluster.workload.DesiredState;
import io.kserf.operator.cluster.workload.HostPortLookup;
import io.kserf.operator.cluster.workload.OwnedResources;
import io.kserf.operator.cluster.workload.PodTemplateRevision;
import io.kserf.operator.cluster.workload.PortConflict;
import io.kserf.operator.cluster.workload.RejectedWrites;
import io.kserf.operator.cluster.workload.RpcTokenProvider;
import io.kserf.operator.common.leadership.Leadership;
import io.kserf.operator.common.resources.ResourceNames;
import io.kserf.operator.kubernetes.EventRecorder;
import io.kserf.operator.kubernetes.OperatorSettings;
import io.kserf.operator.kubernetes.SecretCache;
import io.kserf.operator.kubernetes.StatusPatcher;
import io.kserf.operator.kubernetes.apiserver.ApiServerErrors;
import io.kserf.operator.kubernetes.watches.EventSources;
import io.kserf.operator.kubernetes.watches.NodeWatch;
import jakarta.inject.Singleton;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Keeps the agents of a SerfCluster running and joined, and reports their view in its status. It
 * runs when the SerfCluster, an owned object, a node or an agent's report changes, and at every
 * resync.
 */
@Singleton
@GradualRetry(maxAttempts = -1, initialInterval = 2_000, maxInterval = 15_000)
@ControllerConfiguration(
    name = "serfcluster",
    fieldManager = ResourceNames.MANAGER,
    // Annotations start rotations, so metadata changes must trigger a reconciliation. The
    // operator's own status writes do not.
    generationAwareEventProcessing = false)
public final class SerfClusterReconciler implements Reconciler<SerfCluster> {
  private static final Duration RETRY_SOON = Duration.ofSeconds(2);

  private final OperatorSettings settings;
  private final AgentEventSource agents;
  private final PrivilegedPods privilegedPods;
  private final NodeWatch nodes;
  private final Leadership leadership;
  private final SecretCache secrets;
  private final AtomicBoolean hasStoodBy = new AtomicBoolean();
  private final Clock clock;
  private final StatusPatcher<SerfCluster, SerfClusterStatus> statusPatcher;
  private final SecureRandom random = new SecureRandom();
  private final KeyringResolver keyringResolver = new KeyringResolver(random);
  private final RpcTokenProvider rpcTokenProvider;
  private final CertificateRotation certificateRotation;
  private final OwnedResources owned;
  private final RejectedWrites rejectedWrites = new RejectedWrites(System::nanoTime);
  private final HostPortLookup hostPorts = new HostPortLookup();
  private final ClusterSnapshots.Source snapshotSource = new ClusterSnapshots.Source();
  private final ClusterWatches clusterWatches = new ClusterWatches();
  private final StatusWriter statusWriter;
  private final KeyringPlanExecutor keyringPlanExecutor;

  private final ScriptFailures scriptFailures;
  private final SpectatorReconciler spectatorReconciler;

  public SerfClusterReconciler(
      OperatorSettings settings,
      AgentEventSource agents,
      PrivilegedPods privilegedPods,
      NodeWatch nodes,
      Leadership leadership,
      Clock clock) {
    this.settings = settings;
    this.leadership = leadership;
    this.agents = agents;
    this.privilegedPods = privilegedPods;
    this.nodes = nodes;
    this.clock = clock;
    this.statusPatcher = new StatusPatcher<>(SerfCluster::new, clock);
    var events = new EventRecorder(settings.instance());
    this.statusWriter = new StatusWriter(statusPatcher, new MembershipEventRecorder(events), clock);
    this.keyringPlanExecutor = new KeyringPlanExecutor(events);
    this.scriptFailures = new ScriptFailures(events);

    this.spectatorReconciler = new SpectatorReconciler(statusWriter, clock);
    this.secrets = new SecretCache(clock, settings.resync());
    this.rpcTokenProvider = new RpcTokenProvider(secrets, random);
    this.certificateRotation = new CertificateRotation(secrets, random, clock);
    this.owned = new OwnedResources(secrets, clock);
  }

  @Override
  public UpdateControl<SerfCluster> reconcile(SerfCluster cluster, Context<SerfCluster> context) {
    var snapshots = snapshotSource.of(cluster);
    if (EventSources.isDeleted(cluster, context)) {
      snapshotSource.onResourceDeleted(cluster);
    }
    var external = cluster.getSpec().spectate();
    if (external != null) {
      return leadership.leads()
          ? spectatorReconciler.reconcile(cluster, external, snapshots.slices, context)
          : UpdateControl.<SerfCluster>noUpdate().rescheduleAfter(Leadership.RECHECK_INTERVAL);
    }
    var connections = agents.of(cluster);
    var watches = clusterWatches.of(cluster, context.getClient());
    if (EventSources.isDeleted(cluster, context)) {
      agents.onResourceDeleted(cluster);
      clusterWatches.onResourceDeleted(cluster);
      return UpdateControl.noUpdate();
    }
    privilegedPods.update(cluster, agentsDaemonSet(cluster, watches), context.getClient());
    if (EventSources.isDeleted(cluster, context)) {
      privilegedPods.onResourceDeleted(cluster);
    }
    if (!leadership.leads()) {
      return standBy(cluster, snapshots, watches, connections, context);
    }
    if (hasStoodBy.getAndSet(false)) {
      secrets.clear(); // The previous leader may have changed the cached Secrets.
    }
    if (!cluster.getSpec().suspend()) {
      certificateRotation.request(cluster, context.getClient());
    }
    var resources = read(cluster, snapshots, watches, connections, context);
    connect(resources, connections);
    var certificates =
        cluster.getSpec().suspend()
            ? resources.certificates()
            : certificateRotation.advance(cluster, resources.certificates(), connections);
    var observed = observe(resources, snapshots, certificates, connections, context);
    connections.setUnsettled(observed.agents().unsettled());
    var plan = AgentPlan.from(observed);
    var memberList = observed.mergeMembers();
    var keyPlans =
        KeyringPlanExecutor.plans(observed, memberList, !plan.rollout().isComplete(), settings);
    var status = ClusterStatusFactory.of(observed, plan, keyPlans, memberList);
    if (cluster.getSpec().suspend()) {
      connections.keyringClient().setNextOperation(Optional.empty());
    } else {
      if (rejectedWrites.tryApply(
          cluster, () -> applySecrets(observed, keyPlans, memberList, connections, context))) {
        rejectedWrites.tryApply(cluster, () -> applyWorkload(observed, plan, watches, context));
      } else {
        status = withPreviousKeys(status, cluster);
      }
      var commands = new ArrayList<>(plan.commands());
      commands.addAll(KeyringPlanExecutor.commands(observed, keyPlans));
      connections.commands().submit(commands);
    }
    scriptFailures.record(cluster, observed.scriptProblems(), context.getClient());
    return statusWriter.write(
        cluster,
        snapshots.slices,
        memberList,
        status,
        nextReconcileIn(observed, plan, keyPlans),
        context);
  }

  /** Keeps the connections to the agents, so that healing can observe. Writes nothing. */
  private UpdateControl<SerfCluster> standBy(
      SerfCluster cluster,
      ClusterSnapshots snapshots,
      ClusterWatches.OfCluster watches,
      AgentConnections connections,
      Context<SerfCluster> context) {
    try {
      connect(read(cluster, snapshots, watches, connections, context), connections);
    } finally {
      hasStoodBy.set(true);
    }
    // The leader may not have written the credentials yet, and no watch reports when it has.
    boolean isConnected = connections.reports().answering() > 0;
    return UpdateControl.<SerfCluster>noUpdate()
        .rescheduleAfter(isConnected ? settings.resync() : RETRY_SOON);
  }

  /**
   * Reports a missing permission, which can make a reconciliation fail before it writes the status.
   */
  @Override
  public ErrorStatusUpdateControl<SerfCluster> updateErrorStatus(
      SerfCluster cluster, Context<SerfCluster> context, Exception failure) {
    if (!leadership.leads()) {
      return ErrorStatusUpdateControl.defaultErrorProcessing();
    }
    var now = clock.instant().truncatedTo(ChronoUnit.SECONDS);
    ApiServerErrors.missingPermission(failure)
        .map(problem -> ClusterStatusFactory.failed(cluster, problem, now))
        .ifPresent(status -> statusPatcher.write(cluster, status, settings.resync(), context));
    return ErrorStatusUpdateControl.defaultErrorProcessing();
  }

  /**
   * The delay until the next reconciliation. No watch reports timeouts, or that a user has fixed a
   * problem.
   */
  private Duration nextReconcileIn(
      ObservedState observed, AgentPlan plan, KeyringPlanExecutor.Plans keyPlans) {
    boolean isWaiting =
        observed.isConnecting()
            || observed.isSpecNew()
            || observed.credentials().problem().isPresent()
            || !observed.conflictingObjects().isEmpty()
            || rejectedWrites.lastProblem(observed.cluster()).isPresent()
            || observed.rejectedWrite().isPresent()
            || plan.rollout().update().isPresent()
            || keyPlans.migration().isPresent()
            || !observed.certificates().certificates().isSettled();
    var soon = isWaiting ? RETRY_SOON : DisagreementTracker.SPREAD_TIME;
    return (isWaiting || observed.hasNewDisputes()) && soon.compareTo(settings.resync()) < 0
        ? soon
        : settings.resync();
  }

  /** A cluster's objects in the API server. */
  private record Resources(
      SerfCluster cluster,
      ClusterWatches.OfCluster watches,
      Instant now,
      AgentNodes nodes,
      Optional<DaemonSet> daemonSet,
      KeyringState keys,
      AgentCredentials credentials,
      CertificateState certificates) {}

  private Resources read(
      SerfCluster cluster,
      ClusterSnapshots snapshots,
      ClusterWatches.OfCluster watches,
      AgentConnections connections,
      Context<SerfCluster> context) {
    var now = Instant.now(clock).truncatedTo(ChronoUnit.SECONDS);
    var pods = watches.pods();
    // Gossip does not report an agent that restarts before any member has missed it.
    for (var node : snapshots.startedAgents(pods)) {
      connections.to(node).ifPresent(AgentConnection::expectStart);
    }
    var daemonSet = agentsDaemonSet(cluster, watches);
    var keys =
        keyringResolver.resolve(
            cluster,
            connections.keyringClient().observation(),
            daemonSet.isPresent(),
            context.getClient(),
            now);
    return new Resources(
        cluster,
        watches,
        now,
        snapshots.nodes(cluster, nodes.snapshot(), pods),
        daemonSet,
        keys,
        rpcTokenProvider.credentials(cluster, keys, context.getClient()),
        certificateRotation.read(cluster, context.getClient()));
  }

  private static Optional<DaemonSet> agentsDaemonSet(
      SerfCluster cluster, ClusterWatches.OfCluster watches) {
    return watches
        .get(DaemonSet.class, ResourceNames.agents(cluster))
        .filter(set -> ResourceNames.isOwnedBy(cluster, set));
  }

  /** Connects to the current agents with the current credentials. */
  private static void connect(Resources resources, AgentConnections connections) {
    connections.setControlPlaneNodes(resources.nodes().controlPlane());
    var certificates = resources.certificates().certificates();
    var serverName = CertificateRotation.serverName(resources.cluster());
    connections.update(
        resources.nodes().endpoints(),
        resources.nodes().metadata().zones(),
        certificates.credentials(resources.credentials().token(), serverName));
  }

  /** Writes nothing. */
  private ObservedState observe(
      Resources resources,
      ClusterSnapshots snapshots,
      CertificateState certificates,
      AgentConnections connections,
      Context<SerfCluster> context) {
    var cluster = resources.cluster();
    var knownMembers = snapshots.slices.read(context);
    var inventory = snapshots.inventory(resources.nodes(), connections.reports());
    return ObservedStateBuilder.builder()
        .cluster(cluster)
        .now(resources.now())
        .watchedSince(connections.openedAt())
        .agents(inventory)
        .template(PodTemplateRevision.of(resources.daemonSet()))
        .disputed(connections.disagreements().lasting(inventory.view().disputed(), clock.instant()))
        .commandFailures(connections.commands().failures())
        .scriptProblems(ScriptFailures.of(connections.scriptProblems()))
        .blockedPaths(connections.blockedPaths())
        .credentials(resources.credentials())
        .keys(resources.keys())
        .encryptionAcknowledgements(
            EncryptionAcknowledgements.of(
                resources.keys(), resources.nodes().pods().values(), connections.commands()))
        .keyringObservation(connections.keyringClient().observation())
        .certificates(certificates)
        .conflictingObjects(owned.conflictingObjects(cluster, resources.watches(), context))
        .rejectedWrite(
            rejectedWrites.lastProblem(cluster).or(() -> privilegedPods.reloaderRefusal(cluster)))
        .portConflict(
            PortConflict.of(cluster, context.getPrimaryCache().list(), snapshots.allNodes()))
        .hostPortConflicts(
            hostPorts.conflicts(
                inventory.brokenPods(),
                node -> HostPortLookup.podsOn(node, context.getClient()),
                resources.now()))
        .seeds(resources.nodes().seeds().choose(cluster, knownMembers))
        .knownMembers(knownMembers)
        .build();
  }

  /** Writes certificates and keys to their Secrets before any agent gets them. */
  private void applySecrets(
      ObservedState observed,
      KeyringPlanExecutor.Plans keyPlans,
      MemberList memberList,
      AgentConnections connections,
      Context<SerfCluster> context) {
    certificateRotation.write(observed.cluster(), observed.certificates(), context.getClient());
    keyringPlanExecutor.apply(
        observed, keyPlans, memberList, connections.keyringClient(), context.getClient());
  }

  /**
   * Keeps the previous keys in the status. The new keys were not written, and would count as lost
   * if the status named them.
   */
  private static SerfClusterStatus withPreviousKeys(SerfClusterStatus status, SerfCluster cluster) {
    var previous = Objects.requireNonNullElse(cluster.getStatus(), SerfClusterStatus.empty());
    return SerfClusterStatusBuilder.builder(status)
        .keys(previous.keys())
        .encryption(previous.encryption())
        .build();
  }

  private void applyWorkload(
      ObservedState observed,
      AgentPlan plan,
      ClusterWatches.OfCluster watches,
      Context<SerfCluster> context) {
    if (observed.credentials().problem().isPresent()) {
      return;
    }
    var cluster = observed.cluster();
    var certificates = observed.certificates().certificates();
    var desired =
        new DesiredState(
            cluster, settings.agentImage(), observed.credentials(), certificates, observed.seeds());
    owned.apply(desired, observed.conflictingObjects(), watches, context);
    var pods = context.getClient().pods().inNamespace(cluster.getMetadata().getNamespace());
    plan.rollout().podsToDelete().forEach(pod -> pods.withName(pod).delete());
  }

  @Override
  public List<EventSource<?, SerfCluster>> prepareEventSources(
      EventSourceContext<SerfCluster> context) {
    var sources = new ArrayList<EventSource<?, SerfCluster>>();
    sources.add(clusterWatches);
    sources.addAll(MemberSliceStore.sources(context));
    sources.add(EventSources.nodeSource(nodes, context));
    sources.add(KeySecretPoller.source(context));
    sources.add(spectatorReconciler.eventSource());
    sources.add(snapshotSource);
    sources.add(agents);
    sources.add(privilegedPods);
    return sources;
  }
}
