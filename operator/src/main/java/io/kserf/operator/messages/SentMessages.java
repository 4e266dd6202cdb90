package io.kserf.operator.messages;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.javaoperatorsdk.operator.processing.event.source.ResourceEventAware;
import io.kserf.operator.agents.AgentSession;
import io.kserf.operator.agents.QueryProgress;
import io.kserf.operator.agents.RunningQuery;
import io.kserf.operator.handler.Delivery;
import io.kserf.operator.kubernetes.TriggeringEventSource;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Remembers the sent messages of one kind until their final status is written, so that an API
 * server outage does not make the operator send a message twice. When a resource is deleted, the
 * operator stops following its message.
 */
final class SentMessages<P extends HasMetadata> extends TriggeringEventSource<SentMessages.Sent, P>
    implements ResourceEventAware<P> {
  private final Map<String, Sent> byUid = new ConcurrentHashMap<>();

  /**
   * A message that was sent.
   *
   * @param receipt the receipt of the agent that gossips the message; empty if it is not gossiped
   * @param query collects the responses of members; empty if they send none
   * @param delivery the delivery to pods and scripts
   */
  record Sent(
      Instant sentAt,
      Optional<AgentSession.Receipt> receipt,
      Optional<RunningQuery> query,
      Delivery delivery) {
    Progress progress(Instant now) {
      return new Progress(
          sentAt, receipt, query.map(RunningQuery::progress), delivery.progress(now));
    }

    void close() {
      query.ifPresent(RunningQuery::close);
      delivery.close();
    }
  }

  /** The responses to a {@link Sent} message so far. */
  record Progress(
      Instant sentAt,
      Optional<AgentSession.Receipt> receipt,
      Optional<QueryProgress> members,
      Delivery.Progress handlers) {
    boolean areMembersIn(QueryProgress.State state) {
      return members.filter(progress -> progress.state() == state).isPresent();
    }
  }

  SentMessages() {
    super(Sent.class, "sent-messages");
  }

  Optional<Sent> of(P resource) {
    return Optional.ofNullable(byUid.get(resource.getMetadata().getUid()));
  }

  void add(P resource, Sent sent) {
    byUid.put(resource.getMetadata().getUid(), sent);
  }

  /** Stops following a message: its outcome is in the status, or is no longer needed. */
  void end(P resource) {
    Optional.ofNullable(byUid.remove(resource.getMetadata().getUid())).ifPresent(Sent::close);
  }

  @Override
  public void onResourceDeleted(P resource) {
    end(resource);
  }

  @Override
  public void stop() {
    super.stop();
    byUid.values().forEach(Sent::close);
    byUid.clear();
  }
}
