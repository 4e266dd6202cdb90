package io.kserf.rpc.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.msgpack.core.MessagePack;
import org.msgpack.core.MessagePacker;
import org.msgpack.value.Value;

/**
 * Decodes and encodes every connection that was recorded between HashiCorp's clients and agents.
 */
class GoldenRpcTest {
  static Stream<Transcript> transcripts() {
    return Transcript.all().stream();
  }

  /** Recordings whose client left fields out, or sent nil for an empty map or [] for nil. */
  private static final Set<String> OTHER_SPELLING =
      Set.of(
          "reachability",
          "reachability-verbose",
          "query-internal-ping",
          "query-internal-ping-payload");

  @ParameterizedTest
  @MethodSource("transcripts")
  void everyRequestDecodesAndEncodesToTheSameBytes(Transcript t) throws IOException {
    var again = new ByteArrayOutputStream();
    for (RpcCall call : calls(t.toServer())) {
      assertThat(call.request()).isNotNull();
      again.writeBytes(RpcEncoder.request(call));
    }
    if (OTHER_SPELLING.contains(t.name())) {
      assertThat(strings(calls(again.toByteArray()))).isEqualTo(strings(calls(t.toServer())));
    } else {
      assertThat(hex(again.toByteArray())).isEqualTo(unsigned(hex(t.toServer())));
    }
  }

  /** Before str8 and bin there was one type for text and bytes, "raw". */
  @ParameterizedTest
  @MethodSource("transcripts")
  void everyRequestIsUnderstoodInTheOlderMsgpackAsWell(Transcript t) throws IOException {
    var older = new ByteArrayOutputStream();
    var packing = new MessagePack.PackerConfig().withStr8FormatSupport(false);
    try (var in = MessagePack.newDefaultUnpacker(t.toServer());
        var out = packing.newPacker(older)) {
      while (in.hasNext()) {
        packRaw(in.unpackValue(), out);
      }
    }
    var again = new ByteArrayOutputStream();
    calls(older.toByteArray()).forEach(call -> again.writeBytes(RpcEncoder.request(call)));
    var expected = new ByteArrayOutputStream();
    calls(t.toServer()).forEach(call -> expected.writeBytes(RpcEncoder.request(call)));
    assertThat(hex(again.toByteArray())).isEqualTo(hex(expected.toByteArray()));
  }

  private static void packRaw(Value value, MessagePacker out) throws IOException {
    switch (value.getValueType()) {
      case MAP -> {
        Map<Value, Value> entries = value.asMapValue().map();
        out.packMapHeader(entries.size());
        for (Map.Entry<Value, Value> entry : entries.entrySet()) {
          packRaw(entry.getKey(), out);
          packRaw(entry.getValue(), out);
        }
      }
      case ARRAY -> {
        List<Value> elements = value.asArrayValue().list();
        out.packArrayHeader(elements.size());
        for (Value element : elements) {
          packRaw(element, out);
        }
      }
      case STRING, BINARY -> {
        byte[] raw = value.asRawValue().asByteArray();
        out.packRawStringHeader(raw.length);
        out.writePayload(raw);
      }
      default -> out.packValue(value);
    }
  }

  @ParameterizedTest
  @MethodSource("transcripts")
  void everyResponseDecodesAndEncodesToTheSameBytes(Transcript t) throws IOException {
    Map<Long, RpcRequest> requests = new HashMap<>();
    calls(t.toServer()).forEach(call -> requests.putIfAbsent(call.seq(), call.request()));
    var again = new ByteArrayOutputStream();
    var in = new MsgpackDecoder(new ByteArrayInputStream(t.toClient()), RpcLimits.RESPONSE);
    Set<Long> started = new HashSet<>();
    while (in.hasNext()) {
      MsgpackStruct header = MsgpackStruct.of(in.next(), "header");
      long seq = header.u64("Seq");
      String error = header.string("Error");
      boolean first = started.add(seq) || !error.isEmpty();
      var body = body(requests.get(seq), first, error);
      again.writeBytes(
          body == null
              ? RpcEncoder.response(seq, error)
              : RpcEncoder.response(seq, error, body.apply(MsgpackStruct.of(in.next(), "body"))));
    }
    assertThat(hex(again.toByteArray())).isEqualTo(hex(t.toClient()));
  }

  @Test
  void theTranscriptsCoverEveryCommand() throws IOException {
    Set<String> commands = new HashSet<>();
    for (Transcript t : Transcript.all()) {
      calls(t.toServer()).forEach(call -> commands.add(call.request().command()));
    }
    assertThat(commands)
        .containsAll(
            List.of("handshake", "auth", "event", "force-leave", "join", "members", "tags", "stop"))
        .containsAll(List.of("members-filtered", "stream", "monitor", "query", "respond", "leave"))
        .containsAll(List.of("install-key", "use-key", "remove-key", "list-keys", "stats"))
        .contains("get-coordinate");
  }

  private interface Body {
    RpcResponse apply(MsgpackStruct body);
  }

  /** Returns the decoder for the body that follows a header, or null if no body follows. */
  private static Body body(RpcRequest request, boolean first, String error) {
    boolean refused = error.equals("Authentication required");
    return switch (request) {
      case RpcRequest.Join _ -> ResponseBodies::joined;
      case RpcRequest.Members _ when !refused && error.isEmpty() -> ResponseBodies::memberList;
      case RpcRequest.MembersFiltered _ -> ResponseBodies::memberList;
      case RpcRequest.InstallKey _, RpcRequest.UseKey _, RpcRequest.RemoveKey _ ->
          ResponseBodies::keys;
      case RpcRequest.ListKeys _ -> ResponseBodies::keys;
      case RpcRequest.Stats _ -> ResponseBodies::stats;
      case RpcRequest.GetCoordinate _ -> ResponseBodies::coordinate;
      case RpcRequest.StreamEvents _ when !first -> ResponseBodies::record;
      case RpcRequest.Monitor _ when !first -> ResponseBodies::logLine;
      case RpcRequest.Query _ when !first -> ResponseBodies::answer;
      default -> null;
    };
  }

  private static List<RpcCall> calls(byte[] bytes) throws IOException {
    var reader = new RpcRequestReader(new ByteArrayInputStream(bytes));
    List<RpcCall> calls = new ArrayList<>();
    for (var call = reader.next(); call.isPresent(); call = reader.next()) {
      calls.add(call.get());
    }
    return calls;
  }

  private static List<String> strings(List<RpcCall> calls) {
    return calls.stream()
        .map(
            call ->
                call.request() instanceof RpcRequest.Query q
                    ? call.seq() + " " + q.name() + q.filterNodes() + q.filterTags() + q.timeout()
                    : call.toString())
        .toList();
  }

  /** The newer build writes the type byte of a signed integer before its timeout of 1 s. */
  private static String unsigned(String hex) {
    return hex.replace("d23b9aca00", "ce3b9aca00");
  }

  private static String hex(byte[] bytes) {
    return HexFormat.of().formatHex(bytes);
  }
}
