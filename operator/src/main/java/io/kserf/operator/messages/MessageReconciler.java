package io.kserf.operator.messages;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.CustomResource;
import io.kserf.api.v1alpha1.common.HasConditions;
import io.kserf.api.v1alpha1.messages.MessageSpec;
import io.kserf.healing.actions.steps.Environment;
import io.kserf.operator.agents.AgentEventSource;
import io.kserf.operator.common.resources.Problem;
import io.kserf.operator.common.resources.ResourceNames;
import io.kserf.operator.handler.HandlerRegistry;
import io.kserf.operator.kubernetes.tenants.TenantController;
import io.kserf.operator.kubernetes.watches.Fields;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * The life cycle of a SerfEvent or SerfQuery: once it has a final status, it leaves the operator's
 * memory. It returns only to be deleted after its time to live.
 *
 * <p>A backup tool drops the status and assigns a new UID. So the first status is followed by the
 * annotation {@value #ORIGINAL}, and an object with its name and another UID is never sent. That
 * also holds if the message was unfinished in the backup, because it may have been sent afterwards.
 *
 * @param <P> the kind
 * @param <S> its status
 */
abstract class MessageReconciler<
        P extends CustomResource<? extends MessageSpec, S>, S extends HasConditions>
    extends TenantController<P, S> {
  static final String ORIGINAL = "kserf.io/original";

  private static final Duration PROGRESS_INTERVAL = Duration.ofMillis(500);
  private static final Duration FREQUENT_RETRIES_FOR = Duration.ofMinutes(1);
  private static final Duration FIRST_RETRY_INTERVAL = Duration.ofSeconds(1);
  private static final Duration LATER_RETRY_INTERVAL = Duration.ofSeconds(4);

  /**
   * While other messages wait for its place, a gossiped message waits this long for pods. Otherwise
   * a tenant's pod that hangs would hold up the messages of the SerfCluster's namespace.
   */
  private static final Duration PATIENCE_AT_LIMIT = Duration.ofSeconds(10);

  final MessageSender<P, S> sender;

  MessageReconciler(
      Class<P> type,
      int limit,
      AgentEventSource agents,
      HandlerRegistry registry,
      Environment environment) {
    super(
        type, limit, Fields.of("metadata.annotations." + ORIGINAL, "spec", "status"), environment);
    sender = new MessageSender<>(this, agents, registry, client, clock);
  }

  abstract StatusTransitions<S> transitions(P message);

  /** Why a valid message has to wait for another, if it does. */
  Optional<Problem> blockerOf(P message) {
    return Optional.empty();
  }

  /** Sends an unfinished message if it can, and writes its new status. */
  void advance(P message) {
    sender.advance(message);
  }

  @Override
  protected Duration reconcile(P message) {
    if (transitions(message).isOver()) {
      if (!expiry(message).isAfter(clock.instant())) {
        client.resource(message).lockResourceVersion().delete();
      } else {
        writeStatus(message, message.getStatus());
      }
      return LATER_RETRY_INTERVAL;
    }
    if (hasBacklog(message.getMetadata().getNamespace())) {
      sender
          .sent(message)
          .filter(sent -> sent.receipt().isPresent())
          .filter(sent -> clock.instant().isAfter(sent.sendTime().plus(PATIENCE_AT_LIMIT)))
          .ifPresent(sent -> sent.delivery().abandon());
    }
    if (isRestored(message)) {
      writeStatus(message, transitions(message).skipped());
    } else {
      advance(message);
    }
    if (sender.sent(message).isPresent()) {
      return PROGRESS_INTERVAL;
    }
    // The retry interval grows, because each check costs API server requests.
    return clock.instant().isBefore(MessageSender.createdAt(message).plus(FREQUENT_RETRIES_FOR))
        ? FIRST_RETRY_INTERVAL
        : LATER_RETRY_INTERVAL;
  }

  @Override
  protected P writeStatus(P message, S status) {
    var written = super.writeStatus(message, status);
    return !isAnnotated(written) ? annotate(written, ORIGINAL, nameAndUid(written)) : written;
  }

  private static String nameAndUid(HasMetadata message) {
    return ResourceNames.nameOf(message) + "/" + message.getMetadata().getUid();
  }

  /** A copy with another name is a new message, and gets a new annotation. */
  private static boolean isAnnotated(HasMetadata message) {
    return ResourceNames.annotation(message, ORIGINAL)
        .startsWith(ResourceNames.nameOf(message) + "/");
  }

  private static boolean isRestored(HasMetadata message) {
    return isAnnotated(message)
        && !ResourceNames.annotation(message, ORIGINAL).equals(nameAndUid(message));
  }

  @Override
  protected Instant dueAt(P message) {
    return transitions(message).isOver() && isAnnotated(message) ? expiry(message) : Instant.EPOCH;
  }

  private Instant expiry(P message) {
    return transitions(message).expiry(message.getSpec().ttlAfterFinished()).orElse(Instant.MAX);
  }

  @Override
  protected S statusOverLimit(P message, Problem problem) {
    var transitions = transitions(message);
    return transitions.isOver() ? message.getStatus() : transitions.waiting(problem);
  }

  @Override
  protected boolean needsOnlyHousekeeping(P message) {
    return transitions(message).isOver() || isRestored(message);
  }

  @Override
  protected void forget(P message) {
    sender.end(message);
  }
}
