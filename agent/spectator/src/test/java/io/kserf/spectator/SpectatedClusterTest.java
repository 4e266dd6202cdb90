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

  /** Asks these members, one after the other. */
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
    // Memberlist has forgotten it, and accepts any incarnation.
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

  /** A member that has received the events of these Lamport times answers. */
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
