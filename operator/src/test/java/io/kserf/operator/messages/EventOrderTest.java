package io.kserf.operator.messages;

import static io.kserf.operator.cluster.members.SampleMembers.NOON;
import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.api.v1alpha1.common.ClusterRef;
import io.kserf.api.v1alpha1.common.MemberSelector;
import io.kserf.api.v1alpha1.messages.SerfEvent;
import io.kserf.api.v1alpha1.messages.SerfEventSpecBuilder;
import io.kserf.operator.common.resources.Problem;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class EventOrderTest {
  private static final Instant LATER = NOON.plusSeconds(1);

  private final List<SerfEvent> events = new ArrayList<>();
  private final Set<SerfEvent> sent = new HashSet<>();
  private final List<String> reconciled = new ArrayList<>();
  private final EventOrder eventOrder =
      new EventOrder(
          this::eventsIn,
          id -> reconciled.add(id.getName()),
          sent::contains,
          Clock.fixed(NOON.plusSeconds(2), ZoneOffset.UTC));

  @Test
  void theFirstCreatedEventIsNotBlocked() {
    var first = event("z", NOON, "100");
    event("a", LATER, "50");

    assertThat(eventOrder.blockedBy(first)).isEmpty();
  }

  @Test
  void aLaterEventWaitsForTheFirstAndNamesIt() {
    event("first", NOON, "100");
    event("second", NOON, "101");
    var third = event("third", LATER, "102");

    assertThat(eventOrder.blockedBy(third).map(Problem::message))
        .hasValueSatisfying(text -> assertThat(text).startsWith("SerfEvent first was created"));
  }

  @Test
  void withinASecondTheVersionDecidesAsANumber() {
    var ninth = event("b", NOON, "99");
    var tenth = event("a", NOON, "100");

    assertThat(eventOrder.blockedBy(ninth)).isEmpty();
    assertThat(eventOrder.blockedBy(tenth)).isPresent();
  }

  @Test
  void aStatusUpdateDoesNotChangeTheOrder() {
    var first = event("first", NOON, "100");
    var second = event("second", NOON, "101");

    first.setStatus(
        new EventStatusTransitions(first, NOON)
            .waiting(Problem.temporary("NoReachableAgent", "no agent answers")));
    first.getMetadata().setResourceVersion("200");

    assertThat(eventOrder.blockedBy(first)).isEmpty();
    assertThat(eventOrder.blockedBy(second)).isPresent();
  }

  @Test
  void anEventThatWasSentBlocksNoOther() {
    sent.add(event("first", NOON, "100"));

    assertThat(eventOrder.blockedBy(event("second", NOON, "101"))).isEmpty();
  }

  @Test
  void anEventWithATargetBlocksItsNameWhileItMayBeSentAgain() {
    var first = event("first", NOON, "100");
    first.setSpec(
        SerfEventSpecBuilder.builder(first.getSpec())
            .memberSelector(new MemberSelector(Map.of("role", "web"), List.of()))
            .build());
    first.setStatus(new EventStatusTransitions(first, NOON).sending());
    sent.add(first);
    var sameName = event("first-again", NOON, "101");

    sameName.setStatus(
        new EventStatusTransitions(sameName, NOON)
            .waiting(eventOrder.blockedBy(sameName).orElseThrow()));

    assertThat(eventOrder.blockedBy(event("second", NOON, "102"))).isEmpty();
  }

  @Test
  void anEventThatWaitsForItsPayloadBlocksOnlyEventsOfTheSameName() {
    var first = event("first", NOON, "100");
    first.setStatus(
        new EventStatusTransitions(first, NOON)
            .waiting(Problem.temporary(Payload.NOT_FOUND, "create the ConfigMap")));
    var sameName = event("first-again", NOON, "101");

    sameName.setStatus(
        new EventStatusTransitions(sameName, NOON)
            .waiting(eventOrder.blockedBy(sameName).orElseThrow()));

    assertThat(eventOrder.blockedBy(event("second", NOON, "102"))).isEmpty();
  }

  @Test
  void anEventWhoseDeadlineHasPassedBlocksNoOther() {
    event("first", NOON.minusSeconds(300), "100");

    assertThat(eventOrder.blockedBy(event("first-again", NOON, "101"))).isEmpty();
  }

  @Test
  void anEventWhoseResponseWasLostIsRepeatedBeforeOthersAreSent() {
    var first = event("first", NOON, "100");
    first.setStatus(new EventStatusTransitions(first, NOON).sending());
    first.setStatus(new EventStatusTransitions(first, NOON).unknownOutcome("no answer"));

    assertThat(eventOrder.blockedBy(event("second", NOON, "101"))).isPresent();
  }

  @Test
  void anEventWhoseReconciliationFailsBlocksNoOtherNameUntilItSucceeds() {
    var first = event("first", NOON, "100");
    var second = event("second", NOON, "101");

    eventOrder.onError(first);
    assertThat(eventOrder.blockedBy(second)).isEmpty();
    assertThat(reconciled).containsExactly("second");

    eventOrder.blockedBy(first);
    assertThat(eventOrder.blockedBy(second)).isPresent();
  }

  @Test
  void eventsOfOtherClustersAndNamespacesHaveTheirOwnOrder() {
    event("first", NOON, "100").getSpec();
    var elsewhere = event("elsewhere", NOON, "101");
    elsewhere.getMetadata().setNamespace("there");
    var other = event("other", NOON, "102");
    other.setSpec(
        SerfEventSpecBuilder.builder(other.getSpec())
            .clusterRef(ClusterRef.named("other"))
            .build());

    assertThat(eventOrder.blockedBy(elsewhere)).isEmpty();
    assertThat(eventOrder.blockedBy(other)).isEmpty();
  }

  @Test
  void afterAnEventWasSentTheNextIsReconciled() {
    var first = event("first", NOON, "100");
    event("third", NOON, "102");
    event("second", NOON, "101");
    sent.add(first);

    eventOrder.onSent(first);

    assertThat(reconciled).containsExactly("second");
  }

  /** The name of the user event is {@code name} up to its first hyphen. */
  private SerfEvent event(String name, Instant created, String version) {
    var event = new SerfEvent();
    event.getMetadata().setName(name);
    event.getMetadata().setNamespace("here");
    event.getMetadata().setUid("uid-of-" + name);
    event.getMetadata().setCreationTimestamp(created.toString());
    event.getMetadata().setResourceVersion(version);
    event.setSpec(
        SerfEventSpecBuilder.builder()
            .clusterRef(ClusterRef.named("fleet"))
            .name(name.split("-", 2)[0])
            .build());
    events.add(event);
    return event;
  }

  private List<SerfEvent> eventsIn(String namespace) {
    return events.stream()
        .filter(event -> event.getMetadata().getNamespace().equals(namespace))
        .toList();
  }
}
