package io.kserf.operator.handler;

import static io.kserf.operator.cluster.members.SampleMembers.NOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.IntOrString;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.kserf.api.v1alpha1.common.ClusterRef;
import io.kserf.api.v1alpha1.common.EventFilter;
import io.kserf.api.v1alpha1.common.LabelSelector;
import io.kserf.api.v1alpha1.handler.SerfHandlerSpec;
import io.kserf.operator.agents.connection.HandlerStats;
import io.kserf.operator.common.agents.AgentEndpoint;
import io.kserf.operator.common.agents.AgentReport;
import io.kserf.operator.common.resources.TenantLimits;
import io.kserf.rpc.protocol.HandlerSync;
import io.kserf.rpc.protocol.RpcRequest;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The test acts as the agent of one node, whose pods never respond. */
class ClusterHandlersTest {
  private static final String NODE = "node-1";
  private static final Instant EARLIER = NOON.minusSeconds(60);

  private final List<RpcRequest.SyncHandlers> requests = new CopyOnWriteArrayList<>();
  private volatile boolean isActive;

  private final ClusterHandlers handlers =
      new ClusterHandlers(new ManualAgent(), _ -> true, _ -> {}, Clock.fixed(NOON, ZoneOffset.UTC));

  @Test
  void manyStuckPodsLeaveRoomForTheEventOfAnotherPod() {
    for (int i = 0; i < 10; i++) {
      handler("stuck-" + i, EARLIER);
      for (int version = 0; version < 40; version++) {
        send("stuck-" + i, "stuck-%d-v%d".formatted(i, version));
      }
    }
    handler("shop", EARLIER);

    send("shop", "wanted");

    assertThat(synchronize()).contains("wanted").hasSizeLessThanOrEqualTo(HandlerSync.MAX_ENTRIES);
  }

  @Test
  void aGossipedEventIsHandedToTheAgentAtOnceHoweverManyEventsWait() {
    handler("shop", EARLIER);

    for (int version = 0; version < 50; version++) {
      send("", "v" + version);

      assertThat(synchronize()).endsWith("v" + version);
    }
  }

  @Test
  void theNextOperatorDoesNotSendAnEventToAHandlerThatWasCreatedAfterIt() {
    handler("shop", NOON);

    var plan = handlers.plan(message("", "v1"), _ -> true, List.of(), Optional.of(EARLIER));

    assertThat(plan.hasReceivers()).isFalse();
  }

  @Test
  void anAgentIsPolledAgainBeforeTheDeadline() {
    assertThat(ClusterHandlers.longestPauseMillis(Duration.ofMinutes(5))).isEqualTo(2000);
    assertThat(ClusterHandlers.longestPauseMillis(Duration.ofSeconds(1))).isEqualTo(500);
  }

  @Test
  void theOlderHandlersOfOneNamespaceCannotDisplaceAnotherNamespace() {
    handler("greedy", EARLIER, 2 * HandlerSync.MAX_ENTRIES);
    handler("shop", NOON);
    send("shop", "wanted");

    assertThat(synchronize()).containsExactly("wanted");
  }

  @Test
  void aNamespaceWithTooManyDeliveriesInProgressHasToWait() {
    handler("greedy", EARLIER, TenantLimits.SELECTED_PODS);
    handler("shop", EARLIER);
    send("greedy", "v1");
    send("greedy", "v2");

    assertThatThrownBy(() -> send("greedy", "v3")).hasMessageContaining("20000 receivers");
    send("shop", "v1");
  }

  @Test
  void anAgentThatReportsAProblemWithAPodIsPolled() {
    handler("shop", EARLIER);
    synchronize();
    isActive = true;

    handlers.onAgentAnswered(NODE, new HandlerStats(true, true, Map.of()));

    await().until(() -> requests.size() == 2);
  }

  @Test
  void aPollThatWasDueWhileTheOperatorDidNotLeadFollowsTheAnswerOfAnyAgent() {
    handler("shop", EARLIER);
    isActive = true;

    handlers.onAgentAnswered("observer", new HandlerStats(false, false, Map.of()));

    await().until(() -> requests.size() == 1);
  }

  private void handler(String namespace, Instant createdAt) {
    handler(namespace, createdAt, 1);
  }

  /** Adds a SerfHandler with ready pods. */
  private void handler(String namespace, Instant createdAt, int count) {
    var spec =
        new SerfHandlerSpec(
            ClusterRef.named("fleet"),
            List.of(new EventFilter(EventFilter.Type.USER, null)),
            null,
            new LabelSelector(Map.of(), List.of()),
            new SerfHandlerSpec.Http(new IntOrString(80), "/", "10s", null));
    var pods =
        IntStream.range(0, count)
            .mapToObj(
                i ->
                    new SelectedPod(
                        namespace,
                        "web-" + i,
                        namespace + i,
                        NODE,
                        "10.0.0.1",
                        Optional.of(80),
                        EARLIER,
                        true,
                        EARLIER,
                        false,
                        false))
            .toList();
    var id = new ResourceID("reload", namespace);
    handlers.put(new Receiver.Handler(id, namespace, createdAt.toString(), spec, ""), pods);
  }

  private void send(String namespace, String uid) {
    var message = message(namespace, uid);
    var plan = handlers.plan(message, _ -> true, List.of(), Optional.empty());
    var _ = handlers.start(message, plan, NOON.plusSeconds(300), () -> {});
  }

  private static HandlerSync.Message message(String namespace, String uid) {
    return new HandlerSync.Message(uid, false, namespace, "deploy", new byte[0], 0, false);
  }

  /** Returns the UIDs of the messages that the agent gets. */
  private List<String> synchronize() {
    handlers.synchronize(NODE);
    return requests.getLast().deliveries().stream().map(it -> it.message().uid()).toList();
  }

  /** Gets a request only when the test calls {@link #synchronize}, unless it is active. */
  private final class ManualAgent implements ClusterHandlers.Agents {
    @Override
    public Optional<AgentReport> report(String node) {
      var agent = new AgentEndpoint(node, "", "", false);
      return Optional.of(AgentReport.unknown(agent, NOON).answering(null, NOON));
    }

    @Override
    public int answering() {
      return 0;
    }

    @Override
    public boolean isActive() {
      return isActive;
    }

    @Override
    public HandlerSync.Report sync(String node, Supplier<RpcRequest.SyncHandlers> request) {
      var received = request.get();
      requests.add(received);
      var states =
          received.endpoints().stream()
              .map(it -> new HandlerSync.EndpointState(it.id(), 1, true, "", ""))
              .toList();
      return new HandlerSync.Report(states, List.of());
    }
  }
}
