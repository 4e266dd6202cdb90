package io.kserf.serf.wire;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.kserf.serf.wire.GoldenVectors.Capture;
import io.kserf.swim.msgpack.IntegerEncoding;
import io.kserf.swim.wire.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Decodes and re-encodes all recorded messages of HashiCorp's Serf. */
class GoldenVectorsTest {
  private static final ObjectMapper JSON = new ObjectMapper();

  static List<Capture> captures() {
    return GoldenVectors.all();
  }

  @ParameterizedTest
  @MethodSource("captures")
  void everySerfMessageIsWrittenAsTheSameBytes(Capture capture) {
    for (byte[] message : capture.serfMessages()) {
      assertThat(SerfMessage.decode(message).encode(capture.dialect())).isEqualTo(message);
      reencodeInner(SerfMessage.decode(message), capture.dialect());
    }
  }

  private static void reencodeInner(SerfMessage outer, IntegerEncoding dialect) {
    switch (outer) {
      case RelayMessage relay ->
          assertThat(SerfMessage.decode(relay.inner()).encode(dialect)).isEqualTo(relay.inner());
      case QueryMessage query when query.filters() != null ->
          query
              .filters()
              .forEach(filter -> assertThat(QueryFilter.decode(filter).encode()).isEqualTo(filter));
      case QueryMessage query when query.name().endsWith("-key") || query.name().endsWith("keys") ->
          assertThat(SerfMessage.decode(query.payload()).encode(dialect))
              .isEqualTo(query.payload());
      default -> {}
    }
  }

  @ParameterizedTest
  @MethodSource("captures")
  void everyMetaIsASetOfTags(Capture capture) {
    List<JsonNode> described = capture.described("tags", "tags_decoded");
    List<byte[]> metas = new ArrayList<>();
    for (Message message : capture.messages()) {
      switch (message) {
        case Message.Alive alive -> metas.add(alive.meta());
        case Message.PushPull state -> state.nodes().forEach(node -> metas.add(node.meta()));
        default -> {}
      }
    }

    assertThat(metas).hasSameSizeAs(described);
    for (int i = 0; i < metas.size(); i++) {
      var tags = Tags.decode(metas.get(i), UnaryOperator.identity());
      assertThat(JSON.<JsonNode>valueToTree(tags)).isEqualTo(described.get(i));
      assertThat(Tags.encode(tags)).isEqualTo(metas.get(i));
    }
  }

  @ParameterizedTest
  @MethodSource("captures")
  void everyAckWithAPayloadCarriesACoordinate(Capture capture) {
    List<JsonNode> described = capture.described("coordinate");
    List<byte[]> payloads = new ArrayList<>();
    for (Message message : capture.messages()) {
      if (message instanceof Message.Ack ack && ack.payload() != null) {
        payloads.add(ack.payload());
      }
    }

    assertThat(payloads).hasSameSizeAs(described);
    for (int i = 0; i < payloads.size(); i++) {
      WireCoordinate coordinate = WireCoordinate.fromAckPayload(payloads.get(i));
      assertThat(coordinate.toAckPayload()).isEqualTo(coordinate(described.get(i)).toAckPayload());
      assertThat(coordinate.toAckPayload()).isEqualTo(payloads.get(i));
    }
  }

  static WireCoordinate coordinate(JsonNode node) {
    double[] vec = new double[node.get("Vec").size()];
    for (int i = 0; i < vec.length; i++) {
      vec[i] = node.get("Vec").get(i).asDouble();
    }
    return new WireCoordinate(
        vec,
        node.get("Error").asDouble(),
        node.get("Adjustment").asDouble(),
        node.get("Height").asDouble());
  }

  @Test
  void theCapturesHoldEveryTypeThatGossipCarries() {
    Set<Integer> types = new TreeSet<>();
    captures()
        .forEach(
            capture ->
                capture
                    .serfMessages()
                    .forEach(message -> types.add(SerfMessage.decode(message).type())));

    assertThat(types).containsExactly(0, 1, 2, 3, 4, 5, 9);
  }
}
