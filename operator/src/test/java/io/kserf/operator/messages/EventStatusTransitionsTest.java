package io.kserf.operator.messages;

import static io.kserf.operator.cluster.members.SampleMembers.NOON;
import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.api.v1alpha1.common.ClusterRef;
import io.kserf.api.v1alpha1.messages.HandlerResults;
import io.kserf.api.v1alpha1.messages.MessagePhase;
import io.kserf.api.v1alpha1.messages.SerfEvent;
import io.kserf.api.v1alpha1.messages.SerfEventSpecBuilder;
import io.kserf.api.v1alpha1.messages.SerfEventStatus;
import io.kserf.operator.agents.AgentSession;
import io.kserf.operator.common.resources.Problem;
import io.kserf.operator.handler.Delivery;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class EventStatusTransitionsTest {
  private static final SentMessage.Progress SENT = progress(true, null);

  @Test
  void anEventThatWaitsNamesTheReason() {
    var status =
        after(null).waiting(Problem.temporary("ClusterNotFound", "there is no SerfCluster x"));

    assertThat(status.phase()).isEqualTo(MessagePhase.PENDING);

    assertThat(status.condition("Ready").orElseThrow().message()).contains("SerfCluster x");
  }

  @Test
  void anEventWhoseResponseWasLostIsPendingAgain() {
    var status = after(null).unknownOutcome("no answer within 10 s");

    assertThat(status.phase()).isEqualTo(MessagePhase.PENDING);
    assertThat(status.attempts()).isEqualTo(1);
    assertThat(status.condition("Ready").orElseThrow().reason()).isEqualTo("ResponseLost");
  }

  @Test
  void aSentEventSaysWhenAndFromWhere() {
    var status = after(null).progress(SENT);

    assertThat(status.phase()).isEqualTo(MessagePhase.BROADCAST);
    assertThat(status.sentBy()).isEqualTo("node-1");
    assertThat(status.sendTime()).isEqualTo(NOON);
    assertThat(status.lamportTime()).isEqualTo(7);
    assertThat(status.attempts()).isEqualTo(1);
    assertThat(status.condition("Ready").orElseThrow().isTrue()).isTrue();
    assertThat(after(status).isOver()).isTrue();
  }

  @Test
  void aRefusedEventHasFailedForGood() {
    var status =
        after(null).failed(Problem.permanent("Refused", "user event exceeds configured limit"));

    assertThat(status.phase()).isEqualTo(MessagePhase.FAILED);
    assertThat(after(status).isOver()).isTrue();
    assertThat(status.condition("Ready").orElseThrow().message())
        .contains("user event exceeds configured limit");
  }

  @Test
  void itExpiresAfterItWasFinishedAndNotBefore() {
    var waiting = after(null).waiting(Problem.temporary("NoReachableAgent", ""));
    var sent = after(waiting).progress(SENT);

    assertThat(after(sent).expiry("1h30m5s")).contains(NOON.plusSeconds(5405));
    assertThat(after(sent).expiry(null)).isEmpty();
    assertThat(after(waiting).expiry("1s")).isEmpty();
  }

  @Test
  void anEventIsDeliveredOnlyIfAtLeastOnePodWasMeantAndAllHaveAcceptedIt() {
    var sending = after(null);
    var failure = new HandlerResults.Failure("shop/web-1", "node-1", "reload", 500, "status 500");

    var all = sending.progress(progress(true, new HandlerResults(2, 2, 0, "2/2", List.of())));
    var some =
        sending.progress(progress(true, new HandlerResults(2, 1, 0, "1/2", List.of(failure))));
    var none = sending.progress(progress(true, new HandlerResults(0, 0, 2, "0/0", List.of())));

    assertThat(List.of(all, some, none))
        .extracting(SerfEventStatus::phase)
        .containsExactly(MessagePhase.DELIVERED, MessagePhase.FAILED, MessagePhase.BROADCAST);
    assertThat(List.of(all, some, none))
        .extracting(status -> status.condition("Delivered").orElseThrow().isTrue())
        .containsExactly(true, false, false);
    assertThat(some.condition("Ready").orElseThrow().message())
        .isEqualTo("1 of 2 pods and scripts have accepted it; pod shop/web-1: status 500");
  }

  @Test
  void anEventThatIsBeingDeliveredIsNotPendingAgainWhileTheNextOperatorWaits() {
    var delivering =
        after(null).progress(progress(false, new HandlerResults(2, 1, 0, "1/2", List.of())));

    var status = after(delivering).waiting(Problem.temporary("NoReachableAgent", ""));

    assertThat(status.phase()).isEqualTo(MessagePhase.DELIVERING);
    assertThat(status.lamportTime()).isEqualTo(7);
  }

  private static SentMessage.Progress progress(boolean isOver, @Nullable HandlerResults results) {
    return new SentMessage.Progress(
        NOON,
        Optional.of(new AgentSession.Receipt("node-1", NOON, 7)),
        Optional.empty(),
        new Delivery.Progress(isOver, Optional.ofNullable(results), List.of()));
  }

  private static EventStatusTransitions after(@Nullable SerfEventStatus status) {
    var event = new SerfEvent();
    event.setSpec(
        SerfEventSpecBuilder.builder()
            .clusterRef(ClusterRef.named("fleet"))
            .name("deploy")
            .build());
    event.setStatus(status);
    return new EventStatusTransitions(event, 1, NOON);
  }
}
