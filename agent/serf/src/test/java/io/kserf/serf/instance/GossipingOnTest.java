package io.kserf.serf.instance;

import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.serf.SerfTestCluster;
import io.kserf.serf.SerfTestCluster.Node;
import io.kserf.serf.Stranger;
import io.kserf.serf.runtime.SerfContext;
import io.kserf.serf.wire.ConflictResponse;
import io.kserf.serf.wire.JoinIntent;
import io.kserf.serf.wire.KeyRequest;
import io.kserf.serf.wire.KeyResponse;
import io.kserf.serf.wire.LeaveIntent;
import io.kserf.serf.wire.PushPullState;
import io.kserf.serf.wire.QueryMessage;
import io.kserf.serf.wire.QueryResponse;
import io.kserf.serf.wire.SerfMessage;
import io.kserf.serf.wire.UserEventMessage;
import io.kserf.swim.Pacing;
import io.kserf.swim.msgpack.MsgpackWriter;
import io.kserf.swim.runtime.TransmitRound;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** New messages are rebroadcast unchanged. */
class GossipingOnTest {
  private final SerfTestCluster cluster = new SerfTestCluster();
  private final Node node = cluster.start("node", settings -> settings.pacing(Pacing.SERF));
  private final Stranger stranger = Stranger.among(cluster, node);

  @Test
  void newMessagesAreGossipedOnAndKnownOnesAreNot() {
    stranger.send(new LeaveIntent(5, "ghost", false));
    assertThat(node.serf.stats()).containsEntry("intent_queue", "1");
    stranger.send(new LeaveIntent(5, "ghost", false));
    stranger.send(new UserEventMessage(5, "deploy", null, false));
    stranger.send(new UserEventMessage(5, "deploy", null, false));
    stranger.send(new QueryMessage(5, 1, null, 0, "", null, 0, 0, 1, "load", null));
    stranger.send(new QueryMessage(5, 1, null, 0, "", null, 0, 0, 1, "load", null));
    cluster.advance(Duration.ofMillis(250));

    assertThat(stranger.received(LeaveIntent.class)).hasSize(1);
    assertThat(stranger.received(UserEventMessage.class)).hasSize(1);
    assertThat(stranger.received(QueryMessage.class)).hasSize(1);
    assertThat(node.seen.samples.get("serf.msgs.received")).hasSize(6);
  }

  @Test
  void joinIntentsAreGossipedOn() {
    stranger.send(new JoinIntent(5, "ghost"));
    stranger.send(new JoinIntent(5, "ghost"));

    assertThat(node.serf.stats()).containsEntry("intent_queue", "1");
  }

  @Test
  void unknownFieldsAreGossipedOn() {
    byte[] fromTheFuture =
        new MsgpackWriter()
            .rawByte(1)
            .mapHeader(3)
            .field("LTime")
            .unsigned(5)
            .field("Node")
            .string("ghost")
            .field("Reason")
            .string("hunger")
            .toByteArray();

    stranger.send(fromTheFuture);

    assertThat(node.serf.broadcastQueues.take(TransmitRound.ofAll(1), 3, 1400))
        .containsExactly(fromTheFuture);
  }

  @Test
  void everyMessageIsLoggedAtDebugAndItsCopiesOnlyAtTrace() {
    stranger.send(new LeaveIntent(5, "ghost", false));
    stranger.send(new JoinIntent(6, "ghost"));
    stranger.send(new UserEventMessage(5, "deploy", null, false));
    stranger.send(new QueryMessage(5, 1, null, 0, "", null, 0, 0, 1, "load", null));
    stranger.send(new QueryResponse(5, 1, "ghost", 0, null));

    assertThat(node.seen.log)
        .contains(
            "[DEBUG] serf: messageLeaveType: ghost",
            "[DEBUG] serf: messageJoinType: ghost",
            "[DEBUG] serf: messageUserEventType: deploy",
            "[DEBUG] serf: messageQueryType: load",
            "[DEBUG] serf: messageQueryResponseType: ghost");

    node.seen.log.clear();
    stranger.send(new UserEventMessage(5, "deploy", null, false));
    assertThat(node.seen.log).containsExactly("[TRACE] serf: messageUserEventType: deploy");
  }

  static List<SerfMessage> messagesThatComeInsideOthers() {
    return List.of(
        new PushPullState(1, 1, 1, Map.of(), List.of(), 0, List.of()),
        new ConflictResponse(null),
        new KeyRequest(null),
        new KeyResponse(true, "", null, ""));
  }

  @ParameterizedTest
  @MethodSource("messagesThatComeInsideOthers")
  void messagesThatComeInsideOthersAreRefusedOnTheirOwn(SerfMessage message) {
    stranger.send(message);

    assertThat(node.seen.counters).containsEntry(SerfContext.MALFORMED, 1L);
    assertThat(node.seen.log.getLast())
        .isEqualTo("[WARN] serf: Received message of unknown type: " + message.type());
  }
}
