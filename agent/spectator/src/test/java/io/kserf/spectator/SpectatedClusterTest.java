package io.kserf.spectator;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kserf.serf.ClusterEvent;
import io.kserf.serf.SerfOutcome;
import io.kserf.serf.SerfTestCluster;
import io.kserf.serf.SerfTestCluster.Node;
import io.kserf.serf.wire.PastEvents;
import io.kserf.serf.wire.PastEvents.PastEvent;
import io.kserf.serf.wire.PushPullState;
import io.kserf.swim.Address;
import io.kserf.swim.Keyring;
import io.kserf.swim.MalformedMessageException;
import io.kserf.swim.wire.Message;
import io.kserf.swim.wire.StreamCodec;
import io.kserf.swim.wire.StreamRole;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SpectatedClusterTest {
  private static final Address US = Address.ipv4(10, 0, 0, 99, 7946);

  private final SerfTestCluster cluster = new SerfTestCluster();
  private final List<String> events = new ArrayList<>();
  private final SpectatedCluster spectated =
      new SpectatedCluster(GossipSystem.SERF, event -> events.add(text(event)));
  private final StreamCodec streams =
      new StreamCodec("", false, Keyring.disabled(), new SplittableRandom(1));

  private static String text(ClusterEvent event) {
    return switch (event) {
      case ClusterEvent.Members e ->
          e.kind().text()
              + e.members().stream().map(member -> " " + member.name()).sorted().collect(joining());
      case ClusterEvent.User e -> e.name() + "=" + new String(e.payload());
      case ClusterEvent.Query e -> e.name();
    };
  }

  /** Queries these members, one after the other. */
  private void ask(Node... nodes) {
    for (Node node : nodes) {
      byte[] answer =
          node.onStream(US, streams.encode(SpectatedCluster.REQUEST, StreamRole.CLIENT));
      spectated.onAnswer(
          node.address, (Message.PushPull) streams.decode(answer, StreamRole.SERVER));
    }
  }

  private List<String> statuses() {
    return spectated.members().stream()
        .map(member -> member.name() + " " + member.status().text())
        .toList();
  }

  @Test
  void oneAnswerShowsAllMembersAndTheClusterNoticesNothing() {
    List<Node> nodes =
        cluster.startJoined(settings -> settings.tags(Map.of("zone", "a")), "a", "b");
    ask(nodes.getFirst());
    cluster.advance(Duration.ofMinutes(1));

    assertThat(events).containsExactly("member-join a b");
    assertThat(spectated.members())
        .allSatisfy(member -> assertThat(member.tags()).containsEntry("zone", "a"));
    assertThat(nodes).allSatisfy(node -> assertThat(node.view()).containsOnlyKeys("a", "b"));
  }

  @Test
  void aMemberHasFailedWhenAnotherMemberConfirmsIt() {
    List<Node> nodes = cluster.startJoined("a", "b", "c", "d");
    ask(nodes.getFirst());
    nodes.getLast().crash();
    cluster.advance(Duration.ofSeconds(20));
    events.clear();

    ask(nodes.get(0));
    assertThat(events).isEmpty();
    assertThat(spectated.isUncertain()).isTrue();
    assertThat(spectated.nextPeer()).contains(nodes.get(1).address);
    ask(nodes.get(1));
    assertThat(events).containsExactly("member-failed d");
    assertThat(spectated.isUncertain()).isFalse();
  }

  @Test
  void theOnlyMemberThatAnswersIsBelieved() {
    List<Node> nodes = cluster.startJoined("a", "b", "c");
    ask(nodes.getFirst());
    nodes.get(2).crash();
    cluster.advance(Duration.ofSeconds(20));

    ask(nodes.getFirst(), nodes.getFirst());
    assertThat(statuses()).containsExactly("a alive", "b alive", "c failed");
  }

  @Test
  void aMemberThatIsCutOffCannotMakeOthersFail() {
    List<Node> nodes = cluster.startJoined("a", "b", "c", "d");
    ask(nodes.getFirst());
    Node alone = nodes.getLast();
    alone.cutOff();
    cluster.advance(Duration.ofMinutes(2));
    assertThat(alone.view()).containsEntry("a", "failed");

    ask(alone);
    assertThat(events).containsExactly("member-join a b c d");
    for (int i = 0; i < 4; i++) {
      Address next = spectated.nextPeer().orElseThrow();
      nodes.stream().filter(node -> node.address.equals(next)).forEach(this::ask);
    }
    assertThat(events).containsExactly("member-join a b c d", "member-failed d");
  }

  @Test
  void aLeaveAndAReturnAreReportedOnce() {
    List<Node> nodes = cluster.startJoined("a", "b", "c");
    ask(nodes.getFirst());
    events.clear();
    nodes.get(2).serf.leave(new SerfOutcome<>());
    cluster.advance(Duration.ofSeconds(20));
    nodes.get(2).crash();
    ask(nodes.get(0), nodes.get(1));
    // Memberlist has forgotten the member, and accepts any incarnation.
    cluster.advance(Duration.ofMinutes(2));
    ask(nodes.get(0), nodes.get(1));
    Node again = cluster.startAt(nodes.get(2).address, "c", settings -> settings);
    again.join(nodes.getFirst());
    cluster.advance(Duration.ofSeconds(5));
    ask(nodes.get(0), nodes.get(1), again);

    assertThat(events).containsExactly("member-leave c", "member-join c");
  }

  @Test
  void aForgottenMemberIsReaped() {
    List<Node> nodes = cluster.startJoined("a", "b", "c");
    ask(nodes.getFirst());
    events.clear();
    nodes.get(2).crash();
    cluster.advance(Duration.ofSeconds(20));
    ask(nodes.get(0), nodes.get(1));
    nodes.get(0).serf.forceLeave("c", true, new SerfOutcome<>());
    cluster.advance(Duration.ofSeconds(20));
    ask(nodes.get(0), nodes.get(1), nodes.get(0));

    assertThat(events).containsExactly("member-failed c", "member-reap c");
    assertThat(statuses()).containsExactly("a alive", "b alive");
  }

  @Test
  void newTagsAreReported() {
    List<Node> nodes = cluster.startJoined("a", "b");
    ask(nodes.getFirst());
    events.clear();
    nodes.get(1).serf.setTags(Map.of("v", "2"), new SerfOutcome<>());
    cluster.advance(Duration.ofSeconds(5));
    ask(nodes.get(0), nodes.get(1));

    assertThat(events).containsExactly("member-update b");
  }

  @Test
  void userEventsAfterTheFirstAnswerAreReportedOnceInTheirOrder() {
    List<Node> nodes = cluster.startJoined("a", "b");
    nodes.getFirst().serf.userEvent("old", "1".getBytes(UTF_8), false);
    cluster.advance(Duration.ofSeconds(5));
    ask(nodes.getFirst());
    events.clear();
    nodes.getFirst().serf.userEvent("deploy", "2".getBytes(UTF_8), false);
    nodes.getFirst().serf.userEvent("deploy", "3".getBytes(UTF_8), false);
    cluster.advance(Duration.ofSeconds(5));
    ask(nodes.get(0), nodes.get(1), nodes.get(0));

    assertThat(events).containsExactly("deploy=2", "deploy=3");
  }

  /** Polls as a spectator does: each live member in turn, or the first node if that one is gone. */
  private void poll(List<Node> nodes, int answers) {
    for (int i = 0; i < answers; i++) {
      Address next = spectated.nextPeer().orElse(US);
      ask(
          nodes.stream()
              .filter(node -> node.address.equals(next))
              .findFirst()
              .orElse(nodes.getFirst()));
    }
  }

  private void send(Node node, String... names) {
    for (String name : names) {
      node.serf.userEvent(name, new byte[0], false);
    }
    cluster.advance(Duration.ofSeconds(5));
  }

  /** Replaces a member by one with the same name and address, but without a snapshot. */
  private Node restart(Node node, String version) {
    String name = node.serf.localMember().name();
    node.crash();
    return cluster.startAt(node.address, name, settings -> settings.tags(Map.of("v", version)));
  }

  private List<Node> restartAll(List<Node> nodes, String version) {
    nodes.forEach(Node::crash);
    List<Node> restarted = nodes.stream().map(node -> restart(node, version)).toList();
    restarted.stream().skip(1).forEach(node -> node.join(restarted.getFirst()));
    cluster.advance(Duration.ofSeconds(5));
    return restarted;
  }

  private List<String> userEvents() {
    return events.stream().filter(event -> event.endsWith("=")).toList();
  }

  @Test
  void aRestartedClusterIsShownWithItsNewTagsAndAddresses() {
    List<Node> old = cluster.startJoined("a", "b", "c");
    old.get(1).serf.setTags(Map.of("v", "1"), new SerfOutcome<>());
    cluster.advance(Duration.ofSeconds(5));
    poll(old, 3);
    events.clear();

    old.getLast().crash();
    var nodes = new ArrayList<>(restartAll(old.subList(0, 2), "2"));
    nodes.add(cluster.start("c", settings -> settings.tags(Map.of("v", "2"))));
    nodes.getLast().join(nodes.getFirst());
    cluster.advance(Duration.ofSeconds(5));
    poll(nodes, SpectatedCluster.PATIENCE);

    assertThat(events).containsExactly("member-update a b c");
    assertThat(spectated.members())
        .containsExactlyInAnyOrderElementsOf(nodes.getFirst().serf.members());
    assertThat(spectated.isUncertain()).isFalse();
  }

  @Test
  void aFailedMemberThatReturnsWithTheSameIncarnationIsAliveAgain() {
    List<Node> nodes = cluster.startJoined("a", "b", "c");
    nodes.getLast().crash();
    cluster.advance(Duration.ofSeconds(20));
    ask(nodes.get(0), nodes.get(1));
    assertThat(statuses()).contains("c failed");

    // The spectator sees no answer while the others forget the member.
    cluster.advance(Duration.ofMinutes(2));
    restart(nodes.getLast(), "2").join(nodes.getFirst());
    cluster.advance(Duration.ofSeconds(5));
    poll(nodes.subList(0, 2), SpectatedCluster.PATIENCE);

    assertThat(statuses()).containsExactly("a alive", "b alive", "c alive");
  }

  @Test
  void eventsOfARestartedClusterAreReportedEvenIfTheyRepeatEarlierOnes() {
    List<Node> nodes = cluster.startJoined("a", "b", "c");
    poll(nodes, 3);
    send(nodes.getFirst(), "deploy", "check");
    poll(nodes, 3);

    nodes = restartAll(nodes, "2");
    poll(nodes, 1);
    send(nodes.getFirst(), "deploy");
    poll(nodes, 3);

    assertThat(userEvents()).containsExactly("deploy=", "check=", "deploy=");
  }

  @Test
  void aRestartIsNoticedEvenIfTheClockHasCaughtUpBeforeTheNextPoll() {
    List<Node> nodes = cluster.startJoined("a", "b", "c");
    send(nodes.getFirst(), "old");
    poll(nodes, 1);

    nodes = restartAll(nodes, "2");
    send(nodes.getFirst(), "first", "second");
    // Only members that have not been queried before, so none of them is seen to go back.
    poll(nodes.subList(1, 3), SpectatedCluster.PATIENCE + 1);

    assertThat(userEvents()).containsExactly("first=", "second=");
  }

  @Test
  void aRollingRestartRepeatsNoEvents() {
    var nodes = new ArrayList<>(cluster.startJoined("a", "b", "c"));
    poll(nodes, 3);
    send(nodes.getFirst(), "before");
    poll(nodes, 3);

    for (int i = 0; i < nodes.size(); i++) {
      Node restarted = restart(nodes.get(i), "2");
      nodes.set(i, restarted);
      ask(restarted, restarted);
      restarted.join(nodes.get((i + 1) % nodes.size()));
      cluster.advance(Duration.ofSeconds(5));
      poll(nodes, 3);
    }
    send(nodes.getFirst(), "after");
    poll(nodes, 3);

    assertThat(userEvents()).containsExactly("before=", "after=");
    assertThat(spectated.members()).allMatch(member -> member.tag("v").equals("2"));
  }

  @Test
  void aMemberThatLagsUndoesNothing() {
    List<Node> nodes = cluster.startJoined("a", "b", "c");
    poll(nodes, 3);
    events.clear();
    nodes.getFirst().serf.setTags(Map.of("v", "2"), new SerfOutcome<>());
    nodes.getFirst().serf.userEvent("deploy", new byte[0], false);

    // No time passes, so only the first member knows about the changes.
    ask(nodes.get(0), nodes.get(1), nodes.get(2), nodes.get(1), nodes.get(2));
    cluster.advance(Duration.ofSeconds(5));
    poll(nodes, 3);

    assertThat(events).containsExactly("member-update a", "deploy=");
  }

  /** Simulates an answer from a member that has received the events with these Lamport times. */
  private void onEventsOf(long... times) {
    List<PastEvents> past =
        LongStream.of(times)
            .mapToObj(time -> new PastEvents(time, List.of(new PastEvent("e" + time, null))))
            .toList();
    var serf = new PushPullState(1, 1, 1, Map.of(), List.of(), 512, past);
    spectated.onAnswer(US, new Message.PushPull(false, List.of(), serf.encode()));
  }

  @Test
  void aUserEventWaitsForEarlierOnesThatTheMemberHasNotReceivedYet() {
    onEventsOf();
    onEventsOf(3, 1);
    assertThat(events).containsExactly("e1=");
    assertThat(spectated.isUncertain()).isTrue();
    onEventsOf(3, 2, 1);
    assertThat(events).containsExactly("e1=", "e2=", "e3=");
    assertThat(spectated.isUncertain()).isFalse();
  }

  @Test
  void aUserEventThatIsLostDoesNotKeepBackLaterOnes() {
    onEventsOf();
    for (int answers = 0; answers < 10; answers++) {
      onEventsOf(2, 3);
    }
    assertThat(events).isEmpty();
    onEventsOf(2, 3);
    assertThat(events).containsExactly("e2=", "e3=");
  }

  @Test
  void eachMemberIsAskedInTurn() {
    List<Node> nodes = cluster.startJoined("a", "b", "c");
    assertThat(spectated.nextPeer()).isEmpty();
    ask(nodes.getFirst());

    var asked = new ArrayList<Address>();
    for (int i = 0; i < 6; i++) {
      asked.add(spectated.nextPeer().orElseThrow());
    }
    List<Address> all = Stream.of(1, 2, 0).map(i -> nodes.get(i).address).toList();
    assertThat(asked.subList(0, 3)).containsExactlyElementsOf(all);
    assertThat(asked.subList(3, 6)).containsExactlyElementsOf(all);
  }

  @Test
  void anAnswerOfOtherSoftwareIsRefused() {
    assertThatThrownBy(() -> spectated.onAnswer(US, SpectatedCluster.REQUEST))
        .isInstanceOf(MalformedMessageException.class)
        .hasMessageContaining("does not run Serf");
  }
}
