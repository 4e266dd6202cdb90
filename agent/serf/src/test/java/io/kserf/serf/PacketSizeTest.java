package io.kserf.serf;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kserf.serf.SerfTestCluster.Node;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/** Tests an encrypted cluster on a path with an MTU of 1,280 bytes, before any push/pull. */
class PacketSizeTest {
  private static final int MAX_PAYLOAD = 1280 - 28;
  private static final int EVENTS = 60;

  private final SerfTestCluster cluster = new SerfTestCluster();
  private final Random random = new Random(1);

  private List<Node> start(UnaryOperator<TestSettings> change) {
    cluster.maxPacketBytes = MAX_PAYLOAD;
    return cluster.startJoined(
        settings -> change.apply(settings.keys(SerfTestCluster.key(1)).userEventSizeLimit(9216)),
        "a",
        "b",
        "c");
  }

  /** Random bytes cannot be compressed. */
  private void sendEvent(Node sender, int bytes) {
    byte[] payload = new byte[bytes];
    random.nextBytes(payload);
    sender.serf.userEvent("deploy", payload, false);
  }

  private int receivedFromABurst(List<Node> nodes) {
    for (int i = 0; i < EVENTS; i++) {
      sendEvent(nodes.getFirst(), 390);
    }
    cluster.advance(Duration.ofSeconds(5));
    return nodes.getLast().seen.userEvents().size();
  }

  @Test
  void withSerfsPacketSizeMostLargeEventsAreLost() {
    assertThat(receivedFromABurst(start(settings -> settings))).isLessThan(EVENTS / 2);
  }

  @Test
  void withAPacketSizeThatFitsThePathAllEventsArrive() {
    assertThat(receivedFromABurst(start(settings -> settings.packetSize(MAX_PAYLOAD))))
        .isEqualTo(EVENTS);
  }

  @Test
  void anEventEitherArrivesOrIsRefused() {
    List<Node> nodes = start(settings -> settings.packetSize(MAX_PAYLOAD));

    assertThatThrownBy(
            () -> {
              for (int bytes = 1150; bytes <= MAX_PAYLOAD; bytes++) {
                sendEvent(nodes.getFirst(), bytes);
              }
            })
        .isInstanceOf(SerfException.class)
        .hasMessageContaining("does not fit into a packet");
    cluster.advance(Duration.ofSeconds(5));

    assertThat(nodes.getLast().seen.userEvents())
        .isNotEmpty()
        .hasSameSizeAs(nodes.getFirst().seen.userEvents());
  }
}
