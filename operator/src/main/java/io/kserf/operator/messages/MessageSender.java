package io.kserf.operator.messages;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.kserf.api.v1alpha1.cluster.SerfCluster;
import io.kserf.api.v1alpha1.common.EventFilter;
import io.kserf.api.v1alpha1.common.HasConditions;
import io.kserf.api.v1alpha1.messages.MessagePhase;
import io.kserf.api.v1alpha1.messages.MessageSpec;
import io.kserf.api.v1alpha1.messages.SerfEventSpec;
import io.kserf.api.v1alpha1.messages.SerfEventStatus;
import io.kserf.api.v1alpha1.messages.SerfQuerySpec;
import io.kserf.operator.agents.AgentConnections;
import io.kserf.operator.agents.AgentEventSource;
import io.kserf.operator.agents.AgentSession;
import io.kserf.operator.agents.NoReachableAgentException;
import io.kserf.operator.agents.QueryProgress;
import io.kserf.operator.agents.RunningQuery;
import io.kserf.operator.agents.membership.ClusterView;
import io.kserf.operator.agents.membership.MemberMatcher;
import io.kserf.operator.common.agents.AgentReports;
import io.kserf.operator.common.resources.Problem;
import io.kserf.operator.common.resources.ProblemException;
import io.kserf.operator.common.resources.ResourceNames;
import io.kserf.operator.common.util.Durations;
import io.kserf.operator.handler.ClusterHandlers;
import io.kserf.operator.handler.Delivery;
import io.kserf.operator.handler.HandlerRegistry;
import io.kserf.operator.kubernetes.apiserver.ApiServerErrors;
import io.kserf.operator.kubernetes.tenants.TenantReconciler;
import io.kserf.operator.kubernetes.watches.SerfClusterLookup;
import io.kserf.rpc.RpcException;
import io.kserf.rpc.RpcQuery;
import io.kserf.rpc.protocol.HandlerSync;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends the SerfEvents or the SerfQueries, and follows each message until its outcome is known.
 *
 * <ol>
 *   <li>The message is <i>claimed</i>: the attempt is recorded in its {@link MessageAnnotations}.
 *       If another operator has claimed it meanwhile, this fails, and nothing is sent. An event is
 *       claimed while it waits for its turn.
 *   <li>If the message is in the namespace of its SerfCluster, an agent gossips it. A message of
 *       another namespace is never gossiped, so no member, script or pod outside that namespace can
 *       see it or mistake it for a message of the cluster.
 *   <li>A {@link Delivery} hands the message to the agents whose pods or scripts handle it, and
 *       collects the results. An agent that also gets the gossiped copy delivers the message once.
 *   <li>The outcome is written to the status. Progress is written only if the message takes long.
 * </ol>
 *
 * <p>After a crash, the next operator continues the delivery of an event if the status says that it
 * was sent. It sends any other unfinished message again, and counts the repeat. The agent that has
 * gossiped an event recognizes the repeat by its UID, and only returns the first Lamport time.
 *
 * @param <P> the kind
 * @param <S> its status
 */
final class MessageSender<
    P extends CustomResource<? extends MessageSpec, S>, S extends HasConditions> {
  private static final Logger LOG = LoggerFactory.getLogger(MessageSender.class);

  /** How long pods have to answer a query without {@code spec.timeout}. */
  private static final Duration POD_QUERY_TIMEOUT = Duration.ofSeconds(10);

  /** The events with which the operator announces the state of nodes. */
  private static final Set<String> RESERVED_EVENTS = Set.of("drain", "undrain");

  private final AgentEventSource agents;
  private final HandlerRegistry registry;
  private final MessageReconciler<P, S> reconciler;
  private final KubernetesClient client;
  private final SerfClusterLookup clusters;
  private final Clock clock;

  /** By UID, why a message had to wait at its last check. */
  private final Map<String, Problem> lastBlockers = new ConcurrentHashMap<>();

  /** The UIDs of the messages whose last recorded attempt this operator has yet to make. */
  private final Set<String> claimed = ConcurrentHashMap.newKeySet();

  /** By UID. A message stays until its final status is written, so that it is not sent twice. */
  private final Map<String, SentMessage> sent = new ConcurrentHashMap<>();

  /** A message that can be sent when its turn comes. */
  private record Valid(
      byte[] payload, MemberMatcher matcher, SerfCluster cluster, AgentConnections agents) {}

  /** A validated message, together with everything that is needed to send it. */
  private record Outgoing(
      HandlerSync.Message message,
      Delivery.Plan plan,
      AgentConnections agents,
      ClusterHandlers handlers) {}

  /** The message can never be sent. After any other {@link ProblemException}, it is retried. */
  private static final class Unsendable extends ProblemException {
    private static final long serialVersionUID = 1L;

    Unsendable(String reason, String message) {
      this(Problem.permanent(reason, message));
    }

    Unsendable(Problem problem) {
      super(problem);
    }
  }

  MessageSender(
      MessageReconciler<P, S> reconciler,
      AgentEventSource agents,
      HandlerRegistry registry,
      TenantReconciler.Environment environment) {
    this.reconciler = reconciler;
    this.agents = agents;
    this.registry = registry;
    client = environment.client();
    clusters = environment.clusters();
    clock = environment.clock();
  }

  Optional<SentMessage> sent(P resource) {
    return Optional.ofNullable(sent.get(resource.getMetadata().getUid()));
  }

  int attemptsOf(P resource) {
    int recorded = MessageAnnotations.attempts(resource);
    return isClaimed(resource) ? recorded - 1 : recorded;
  }

  /** {@code kubectl replace} removes the annotations, and with them the claim. */
  private boolean isClaimed(P resource) {
    return claimed.contains(resource.getMetadata().getUid())
        && MessageAnnotations.attempts(resource) > 0;
  }

  /** Stops following a message: its outcome is in the status, or is no longer needed. */
  void end(P resource) {
    lastBlockers.remove(resource.getMetadata().getUid());
    claimed.remove(resource.getMetadata().getUid());
    Optional.ofNullable(sent.remove(resource.getMetadata().getUid())).ifPresent(SentMessage::close);
  }

  /** The time at which an unsent message fails. */
  static Instant deadlineOf(CustomResource<? extends MessageSpec, ?> resource) {
    return createdAt(resource).plus(Durations.parse(resource.getSpec().expireAfter()));
  }

  static Instant createdAt(HasMetadata resource) {
    return Instant.parse(resource.getMetadata().getCreationTimestamp());
  }

  /** Sends an unfinished message if it is unsent and can be sent, and writes its new status. */
  void advance(P resource) {
    var following = sent(resource);
    if (following.isPresent()) {
      writeProgress(resource, following.get());
      return;
    }
    var transitions = transitions(resource);
    try {
      requireBeforeDeadline(resource);
      var exhausted = transitions.outOfAttempts();
      if (exhausted.isPresent()) {
        throw new Unsendable(exhausted.get());
      }
      sendInTurn(resource, validate(resource));
    } catch (Unsendable e) {
      reconciler.writeStatus(resource, transitions.failed(e.problem()));
    } catch (ProblemException e) {
      reconciler.writeStatus(resource, transitions.waiting(e.problem()));
    } catch (RpcException e) {
      reconciler.writeStatus(
          resource,
          transitions.waiting(Problem.temporary(NoReachableAgentException.REASON, messageOf(e))));
    }
  }

  private void requireBeforeDeadline(P resource) {
    if (!clock.instant().isBefore(deadlineOf(resource))) {
      boolean wasQueued = lastBlockers.containsKey(resource.getMetadata().getUid());
      var why =
          transitions(resource)
              .lastProblem()
              .orElse(
                  wasQueued ? "it was queued behind earlier events" : "no operator was running");
      throw new Unsendable(
          "DeadlineExceeded",
          "the deadline of %s has passed: create another %s after the cause is fixed (%s)"
              .formatted(resource.getSpec().expireAfter(), resource.getKind(), why));
    }
  }

  /** Reads and checks everything, and sends nothing. */
  private Valid validate(P resource) {
    var spec = resource.getSpec();
    var ref = spec.clusterRef().from(resource);

    var matcher = matcherOf(resource);
    if (!isGossiped(resource)
        && spec instanceof SerfEventSpec
        && RESERVED_EVENTS.contains(spec.name())) {
      throw new Unsendable(
          "ReservedName",
          "only the namespace of the SerfCluster may send the event %s: choose another spec.name"
              .formatted(spec.name()));
    }
    byte[] payload;
    SerfCluster cluster;
    try {
      payload = payloadOf(resource);
      cluster =
          clusters.requireWithAgents(
              resource,
              spec.clusterRef(),
              "send the message: recreate it with another spec.clusterRef");
    } catch (KubernetesClientException e) {
      throw new ProblemException(ApiServerErrors.problemOrRethrow(e, resource.getKind()));
    }
    var connections =
        agents
            .find(ref.namespace(), ref.name())
            .filter(found -> found.reports().answering() > 0)
            .orElseThrow(
                () ->
                    new NoReachableAgentException(
                        "no agent of SerfCluster %s answers: the %s is sent as soon as one does"
                            .formatted(ref.name(), noun(resource))));
    return new Valid(payload, matcher, cluster, connections);
  }

  private boolean isGossiped(P resource) {
    return Payload.isGossiped(resource.getSpec(), resource.getMetadata().getNamespace());
  }

  /**
   * A queued message gets a status only if the queue has not moved since its last check. Otherwise
   * the statuses of a long queue would slow that queue down.
   */
  private void sendInTurn(P resource, Valid valid) {
    var blocker = reconciler.blockerOf(resource).orElse(null);
    if (blocker == null) {
      send(resource, chooseReceivers(resource, valid));
      return;
    }
    var previous = lastBlockers.put(resource.getMetadata().getUid(), blocker);
    if (!blocker.reason().equals(EventOrder.QUEUED) || blocker.equals(previous)) {
      throw new ProblemException(blocker);
    }
    if (!isClaimed(resource) && sentBefore(resource).isEmpty()) {
      var sessions = valid.agents().sessions();
      claim(
          resource,
          isGossiped(resource) ? sessions.preferredAgent(MessageAnnotations.agent(resource)) : "");
    }
  }

  private P claim(P resource, String agent) {
    if (isClaimed(resource) && MessageAnnotations.agent(resource).equals(agent)) {
      return resource;
    }
    var updated = reconciler.recordAttempts(resource, attemptsOf(resource) + 1, agent);
    claimed.add(resource.getMetadata().getUid());
    return updated;
  }

  private P startAttempt(P resource, String agent) {
    var updated = claim(resource, agent);
    claimed.remove(resource.getMetadata().getUid());
    return updated;
  }

  private Outgoing chooseReceivers(P resource, Valid valid) {
    var spec = resource.getSpec();
    var ref = spec.clusterRef().from(resource);
    var namespace = resource.getMetadata().getNamespace();
    boolean isGossiped = isGossiped(resource);
    var handlers =
        registry
            .ifLoaded(ref, namespace)
            .orElseThrow(
                () ->
                    ProblemException.temporary(
                        "ReadingHandlers",
                        "the operator is reading the SerfHandlers and their pods"));

    boolean coalesce = spec instanceof SerfEventSpec event && Boolean.TRUE.equals(event.coalesce());
    var message =
        new HandlerSync.Message(
            resource.getMetadata().getUid(),
            spec instanceof SerfQuerySpec,
            isGossiped ? "" : namespace,
            spec.name(),
            valid.payload(),
            0,
            coalesce);
    var reports = valid.agents().reports();
    var plan =
        handlers.plan(
            message,
            spec.memberSelector().matchesAll() ? _ -> true : nodesOf(valid.matcher(), reports),
            scriptNodes(message, valid.cluster(), reports),
            sentBefore(resource).map(SerfEventStatus::sendTime));
    if (!isGossiped && !plan.hasReceivers() && sentBefore(resource).isEmpty()) {
      throw new ProblemException(noHandler(resource, plan));
    }
    return new Outgoing(message, plan, valid.agents(), handlers);
  }

  private MemberMatcher matcherOf(P resource) {
    try {
      return MemberMatcher.of(resource.getSpec().memberSelector());
    } catch (IllegalArgumentException e) {
      throw new Unsendable(
          "Malformed",
          "spec.memberSelector: %s: create another %s"
              .formatted(e.getMessage(), resource.getKind()));
    }
  }

  private byte[] payloadOf(P resource) {
    var spec = resource.getSpec();
    var namespace = resource.getMetadata().getNamespace();
    var payload = Payload.read(spec, namespace, client);
    var tooLarge = Payload.sizeProblem(spec, namespace, payload);
    if (tooLarge.isPresent()) {
      throw new Unsendable(tooLarge.get());
    }
    return payload;
  }

  private static Predicate<String> nodesOf(MemberMatcher matcher, AgentReports reports) {
    var view = ClusterView.merge(reports.views());
    if (view.isUnknown()) {
      throw new NoReachableAgentException("no agent has reported the tags of the members yet");
    }
    return node -> matcher.matches(node, view.tagsOf(node));
  }

  /**
   * The nodes whose scripts have to accept an event. Scripts may skip an event that is coalesced,
   * and their answers to a query arrive as the responses of members.
   */
  private static List<String> scriptNodes(
      HandlerSync.Message message, SerfCluster cluster, AgentReports reports) {
    boolean isHandled =
        message.namespace().isEmpty()
            && !message.isQuery()
            && !message.coalesce()
            && cluster.getSpec().agent().handlers().stream()
                .flatMap(handler -> handler.events().stream())
                .anyMatch(filter -> filter.matches(EventFilter.Type.USER, message.name()));
    return isHandled ? reports.answeringAgents() : List.of();
  }

  private Problem noHandler(P resource, Delivery.Plan plan) {
    var filter =
        "{type: %s, name: %s}"
            .formatted(
                resource.getSpec() instanceof SerfQuerySpec ? "Query" : "User",
                resource.getSpec().name());
    return Problem.temporary(
        StatusTransitions.NO_HANDLER,
        plan.hasHandlers()
            ? "the SerfHandlers for %s select no ready pod on a selected node: their conditions show why"
                .formatted(filter)
            : "no working SerfHandler in this namespace has %s in spec.events: create one, or check the conditions of the existing ones"
                .formatted(filter));
  }

  /** The status of an event whose delivery a previous operator has started. */
  private Optional<SerfEventStatus> sentBefore(P resource) {
    return resource.getStatus() instanceof SerfEventStatus status
            && status.phase() == MessagePhase.DELIVERING
        ? Optional.of(status)
        : Optional.empty();
  }

  private void send(P resource, Outgoing outgoing) {
    var before = sentBefore(resource).orElse(null);
    if (before != null) {
      var sendTime = Objects.requireNonNull(before.sendTime());
      var receipt =
          Optional.ofNullable(before.lamportTime())
              .map(
                  time ->
                      new AgentSession.Receipt(String.valueOf(before.sentBy()), sendTime, time));
      deliver(resource, outgoing, sendTime, receipt, Optional.empty());
    } else if (!outgoing.message().namespace().isEmpty()) {
      var updated = startAttempt(resource, "");
      var sendTime = clock.instant().truncatedTo(ChronoUnit.MILLIS);
      deliver(updated, outgoing, sendTime, Optional.empty(), Optional.empty());
    } else {
      // Only a repeat needs the recorded agent, which may have stopped answering since the claim.
      var previousAgent = attemptsOf(resource) > 0 ? MessageAnnotations.agent(resource) : "";
      try (var session = outgoing.agents().sessions().open(previousAgent)) {
        gossip(resource, outgoing, session);
      }
    }
  }

  private void gossip(P resource, Outgoing outgoing, AgentSession session) {
    var message = outgoing.message();
    var request = queryOf(resource.getSpec(), message.payload());
    var expected = request.map(session::matchingMembers).orElse(Set.of());
    var updated = startAttempt(resource, session.agent());
    try {
      var query =
          request.map(
              asked ->
                  session.ask(
                      asked,
                      expected,
                      () -> reconciler.trigger(ResourceID.fromResource(resource))));
      var receipt =
          query
              .map(RunningQuery::receipt)
              .orElseGet(
                  () ->
                      session.broadcast(
                          message.uid(), message.name(), message.payload(), message.coalesce()));
      session.close(); // The next event needs the connection while this status is being written.
      deliver(updated, outgoing, receipt.sendTime(), Optional.of(receipt), query);
    } catch (RpcException e) {
      LOG.warn("{} {}: {}", updated.getKind(), ResourceNames.pathOf(updated), messageOf(e));
      var status =
          e.refused()
              ? transitions(updated)
                  .failed(
                      Problem.permanent(
                          "Refused",
                          "the agent refused the %s: %s".formatted(noun(updated), messageOf(e))))
              : transitions(updated).unknownOutcome(messageOf(e));
      reconciler.writeStatus(updated, status);
    }
  }

  /** The Serf query that carries a message; empty for an event without a target. */
  private static Optional<RpcQuery> queryOf(MessageSpec spec, byte[] payload) {
    boolean isEvent = spec instanceof SerfEventSpec;
    if (isEvent && spec.memberSelector().matchesAll()) {
      return Optional.empty();
    }
    // Serf's filters also match substrings, but a target must match the whole value.
    var tags = new TreeMap<>(spec.memberSelector().tags());
    tags.replaceAll((_, expression) -> "^(?:" + expression + ")$");
    int relays =
        spec instanceof SerfQuerySpec query
            ? Objects.requireNonNullElse(query.relayFactor(), 0)
            : 0;
    var timeout = timeoutOf(spec).orElse(Duration.ZERO);
    return Optional.of(
        new RpcQuery(
            spec.name(),
            payload,
            spec.memberSelector().names(),
            tags,
            true,
            relays,
            timeout,
            isEvent));
  }

  private static Optional<Duration> timeoutOf(MessageSpec spec) {
    return Optional.ofNullable(spec instanceof SerfQuerySpec query ? query.timeout() : null)
        .map(Durations::parse);
  }

  private void deliver(
      P resource,
      Outgoing outgoing,
      Instant sendTime,
      Optional<AgentSession.Receipt> receipt,
      Optional<RunningQuery> query) {
    var message =
        outgoing
            .message()
            .withLamportTime(receipt.map(AgentSession.Receipt::lamportTime).orElse(0L));
    var deadline =
        resource.getSpec() instanceof SerfQuerySpec spec
            ? sendTime.plus(timeoutOf(spec).orElse(POD_QUERY_TIMEOUT))
            : deadlineOf(resource);
    var id = ResourceID.fromResource(resource);
    var delivery =
        outgoing.handlers().start(message, outgoing.plan(), deadline, () -> reconciler.trigger(id));
    var following = new SentMessage(sendTime, receipt, query, delivery);
    sent.put(message.uid(), following);
    LOG.info(
        "{} {}: {} {} sent {}",
        resource.getKind(),
        ResourceNames.pathOf(resource),
        noun(resource),
        message.name(),
        receipt
            .map(gossiped -> "from " + gossiped.sentBy())
            .orElse("to the pods of its namespace"));
    writeProgress(resource, following);
  }

  private void writeProgress(P resource, SentMessage message) {
    var progress = message.progress(clock.instant());
    if (progress.areMembersIn(QueryProgress.State.LOST)) {
      end(resource);
      var why =
          "the connection to agent %s was lost".formatted(message.receipt().orElseThrow().sentBy());
      reconciler.writeStatus(resource, transitions(resource).unknownOutcome(why));
    } else if (reconciler.blockerOf(resource).isEmpty()
        && progress.isWorthWriting(clock.instant())) {
      reconciler.writeStatus(resource, transitions(resource).progress(progress));
    }
  }

  private StatusTransitions<S> transitions(P resource) {
    return reconciler.transitions(resource);
  }

  private String noun(P resource) {
    return resource.getSpec() instanceof SerfQuerySpec ? "query" : "event";
  }

  private static String messageOf(RuntimeException e) {
    return Objects.requireNonNullElse(e.getMessage(), "no answer");
  }
}
