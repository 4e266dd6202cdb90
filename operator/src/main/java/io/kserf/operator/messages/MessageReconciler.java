package io.kserf.operator.messages;

import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.javaoperatorsdk.operator.api.config.informer.FieldSelector;
import io.javaoperatorsdk.operator.api.config.informer.FieldSelectorBuilder;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import io.kserf.api.v1alpha1.common.HasConditions;
import io.kserf.api.v1alpha1.messages.MessagePhase;
import io.kserf.api.v1alpha1.messages.MessageSpec;
import io.kserf.healing.actions.steps.Environment;
import io.kserf.operator.agents.AgentEventSource;
import io.kserf.operator.common.resources.Problem;
import io.kserf.operator.common.resources.ProblemException;
import io.kserf.operator.common.resources.TenantLimits;
import io.kserf.operator.common.util.Durations;
import io.kserf.operator.common.util.Enums;
import io.kserf.operator.handler.HandlerRegistry;
import io.kserf.operator.kubernetes.apiserver.ApiServerErrors;
import io.kserf.operator.kubernetes.tenants.TenantReconciler;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The life cycle of a SerfEvent or SerfQuery. Once it has a final status, it no longer matches the
 * selector of the watch, and so leaves the operator's memory.
 *
 * @param <P> the kind
 * @param <S> its status
 */
abstract class MessageReconciler<
        P extends CustomResource<? extends MessageSpec, S>, S extends HasConditions>
    extends TenantReconciler<P, S> {
  /** The reason if the API server refuses the annotations, without which nothing is sent. */
  static final String CANNOT_ANNOTATE = "CannotAnnotate";

  private static final Duration FREQUENT_RETRIES_FOR = Duration.ofMinutes(1);
  private static final Duration FIRST_RETRY_INTERVAL = Duration.ofSeconds(1);
  private static final Duration LATER_RETRY_INTERVAL = Duration.ofSeconds(4);

  /**
   * While other messages wait for its place, a gossiped message waits this long for pods. Otherwise
   * a tenant's pod that hangs would hold up the messages of the SerfCluster's namespace.
   */
  private static final Duration PATIENCE_AT_LIMIT = Duration.ofSeconds(10);

  final MessageSender<P, S> sender;
  private final FinishedMessages<P, S> finishedMessages;

  MessageReconciler(
      Class<P> type,
      Supplier<P> newObject,
      int limit,
      AgentEventSource agents,
      HandlerRegistry registry,
      Environment environment) {
    super(new Kind<>(type, newObject, limit, MessageAnnotations.ALL, unfinished()), environment);
    sender = new MessageSender<>(this, agents, registry, environment);
    finishedMessages = new FinishedMessages<>(type, this, environment);
  }

  private static FieldSelector unfinished() {
    var selector = new FieldSelectorBuilder();
    for (var phase : MessagePhase.values()) {
      if (phase.isFinal()) {
        selector.withoutField("status.phase", Enums.nameOf(phase));
      }
    }
    return selector.build();
  }

  abstract StatusTransitions<S> transitions(P message);

  /** Why a message has to wait for another, before it is sent or before its status is written. */
  Optional<Problem> blockerOf(P message) {
    return Optional.empty();
  }

  @Override
  protected Duration advance(P message) {
    if (transitions(message).isOver()) {
      return LATER_RETRY_INTERVAL; // The watch is about to remove it.
    }
    if (MessageAnnotations.isRestored(message)) {
      writeStatus(message, transitions(message).skipped());
    } else {
      abandonIfInTheWay(message);
      sender.advance(message);
    }
    var next = nextCheckOf(message);
    var untilDeadline = Duration.between(clock.instant(), MessageSender.deadlineOf(message));
    return untilDeadline.isPositive() && untilDeadline.compareTo(next) < 0 ? untilDeadline : next;
  }

  private void abandonIfInTheWay(P message) {
    var sent = sender.sent(message).orElse(null);
    if (sent != null
        && sent.receipt().isPresent()
        && hasBacklog(message.getMetadata().getNamespace())
        && clock.instant().isAfter(sent.sendTime().plus(PATIENCE_AT_LIMIT))) {
      sent.delivery().abandon();
    }
  }

  /**
   * Each check costs requests, so old messages and those in a long queue are checked less often.
   */
  private Duration nextCheckOf(P message) {
    var now = clock.instant();
    var sent = sender.sent(message);
    if (sent.isPresent() && sent.get().isRecent(now)) {
      return FIRST_RETRY_INTERVAL;
    }
    boolean isRecent =
        sent.isPresent()
            || now.isBefore(MessageSender.createdAt(message).plus(FREQUENT_RETRIES_FOR));
    long position =
        withinLimitUpTo(ResourceID.fromResource(message)).stream()
            .filter(other -> sender.sent(other).isPresent() == sent.isPresent())
            .count();
    return (isRecent ? FIRST_RETRY_INTERVAL : LATER_RETRY_INTERVAL)
        .plus(TenantLimits.PACE.multipliedBy(position));
  }

  /**
   * Writes the {@link MessageAnnotations}, and returns the updated message.
   *
   * @throws ProblemException if the API server refuses them
   */
  P recordAttempts(P message, int attempts, String agent) {
    try {
      return annotate(message, MessageAnnotations.of(message, attempts, agent));
    } catch (KubernetesClientException e) {
      throw ProblemException.temporary(
          CANNOT_ANNOTATE, ApiServerErrors.problemOrRethrow(e, message.getKind()).message());
    }
  }

  /** A message is annotated before its first status, which changes its resource version. */
  @Override
  protected P writeStatus(P message, S status) {
    try {
      return super.writeStatus(
          MessageAnnotations.isAnnotated(message) ? message : recordAttempts(message, 0, ""),
          status);
    } catch (ProblemException _) {
      return super.writeStatus(message, status); // The status reports the refusal.
    }
  }

  @Override
  protected long sequenceOf(P message) {
    return MessageAnnotations.createdVersion(message);
  }

  @Override
  protected S statusOverLimit(P message, Problem problem) {
    var transitions = transitions(message);
    return transitions.isOver() ? message.getStatus() : transitions.waiting(problem);
  }

  @Override
  protected void forget(P message) {
    sender.end(message);
    if (message.getSpec().ttlAfterFinished() instanceof String timeToLive) {
      finishedMessages.schedule(clock.instant().plus(Durations.parse(timeToLive)));
    }
  }

  @Override
  protected List<EventSource<?, P>> eventSources() {
    return List.of(finishedMessages);
  }
}
