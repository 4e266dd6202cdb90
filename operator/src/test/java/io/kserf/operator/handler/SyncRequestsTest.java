package io.kserf.operator.handler;

import static io.kserf.operator.cluster.members.SampleMembers.NOON;
import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.api.v1alpha1.messages.MessageSpec;
import io.kserf.operator.common.util.Digest;
import io.kserf.rpc.protocol.HandlerSync;
import io.kserf.rpc.protocol.RpcCall;
import io.kserf.rpc.protocol.RpcEncoder;
import io.kserf.rpc.protocol.RpcRequest;
import io.kserf.rpc.protocol.RpcRequestReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Every endpoint is as large as admission allows, and no pod responds. */
class SyncRequestsTest {
  private static final String NODE = "node-1";
  private static final int LARGE = MessageSpec.MAX_PAYLOAD_BYTES;

  private final List<HandlerSync.Endpoint> endpoints = new ArrayList<>();
  private final List<Delivery> deliveries = new ArrayList<>();
  private final Random random = new Random(1);

  @Test
  void aSmallMessageDoesNotOvertakeALargeMessageThatWaitsForRoom() {
    var pods = pods("shop", 1);
    send("shop", "v1", LARGE, pods);
    send("shop", "v2", LARGE, pods);
    send("shop", "v3", LARGE, pods);
    send("shop", "v4", 1, pods);
    assertThat(uids()).containsExactly("v1", "v2");

    deliveries.removeFirst();

    assertThat(uids()).containsExactly("v2", "v3", "v4");
  }

  @Test
  void theLargeMessagesOfOneNamespaceLeaveRoomForAllPodsOfAnother() {
    for (var pod : pods("greedy", 200)) {
      send("greedy", pod.endpoint(), LARGE, List.of(pod));
    }
    send("shop", "wanted", LARGE, pods("shop", 50));

    var last = request().deliveries().getLast();

    assertThat(last.message().uid()).isEqualTo("wanted");
    assertThat(last.endpoints()).hasSize(50);
  }

  @ParameterizedTest
  @CsvSource({"1", "50"})
  void fullRequestsKeepTheOrderAndEventuallyServeEveryPod(int namespaces) {
    for (int i = 0; i < 50; i++) {
      var namespace = "shop-" + i % namespaces;
      var pods = pods(namespace, 1);
      send(namespace, "first-" + i, LARGE, pods);
      send(namespace, "second-" + i, 1, pods);
    }

    var served = new HashSet<String>();
    for (int i = 0; i < 30; i++) {
      var uids = uids();
      assertThat(uids)
          .hasSizeLessThan(50)
          .allMatch(uid -> uids.contains(uid.replace("second", "first")));
      served.addAll(uids);
    }

    assertThat(served).hasSize(100);
  }

  @ParameterizedTest
  @CsvSource({"false, 16384, 1", "false, 1300, 1", "false, 0, 256", "true, 0, 256"})
  void anAgentCanDecodeTheLargestRequest(boolean isGossiped, int bytes, int receivers)
      throws IOException {
    var namespace = "n".repeat(63);
    var pods = pods(namespace, HandlerSync.MAX_ENTRIES);
    for (int i = 0; i < 300; i++) {
      Collections.rotate(pods, 1);
      send(isGossiped ? "" : namespace, "%036d".formatted(i), bytes, pods.subList(0, receivers));
    }
    var request = request();

    var encoded = RpcEncoder.request(new RpcCall(1, request));

    assertThat(request.deliveries()).hasSizeBetween(20, HandlerSync.MAX_ENTRIES);
    assertThat(new RpcRequestReader(new ByteArrayInputStream(encoded)).next()).isPresent();
  }

  private List<Delivery.Target> pods(String namespace, int count) {
    var targets = new ArrayList<Delivery.Target>();
    for (int i = 0; i < count; i++) {
      var id = Digest.of("pod-" + endpoints.size());
      var pod = namespace + "/" + "p".repeat(253);
      var url = "http://[" + "ffff:".repeat(7) + "ffff]:65535" + "/".repeat(256);
      var events = Collections.nCopies(16, "query:" + "e".repeat(64));
      endpoints.add(
          new HandlerSync.Endpoint(
              id, pod, url, events, Duration.ofMinutes(5), true, new byte[512], Long.MAX_VALUE));
      targets.add(new Delivery.Target(NODE, id, pod, "web"));
    }
    return targets;
  }

  private void send(String namespace, String uid, int bytes, List<Delivery.Target> pods) {
    var message =
        new HandlerSync.Message(uid, false, namespace, "purge", new byte[bytes], 0, false);
    deliveries.add(
        new Delivery(
            null, message, NOON.plusSeconds(300), Delivery.Plan.of(pods, 0, true), () -> {}));
  }

  private RpcRequest.SyncHandlers request() {
    return SyncRequests.of(NODE, endpoints, deliveries, NOON, random);
  }

  private List<String> uids() {
    return request().deliveries().stream().map(delivery -> delivery.message().uid()).toList();
  }
}
