package io.kserf.daemon.rpc;

import io.kserf.rpc.protocol.RpcCall;
import io.kserf.rpc.protocol.RpcRequest;
import io.kserf.rpc.protocol.RpcRequestReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.msgpack.core.MessagePack;
import org.msgpack.value.Value;

/**
 * Collects what an agent sent on one connection: its responses by request, and the records of
 * streams, monitors and queries, whose order may vary. Thread-safe.
 */
final class RpcTranscript {
  private final NormalisedMessage normalisedMessage;
  private final Map<Long, RpcRequest> requestsBySeq = new HashMap<>();
  private final Map<Long, String> answers = new HashMap<>();
  private final Set<String> records = new TreeSet<>();

  RpcTranscript(NormalisedMessage normalisedMessage) {
    this.normalisedMessage = normalisedMessage;
  }

  /** Adds the client's next requests. */
  synchronized void addRequests(byte[] requests) throws IOException {
    for (RpcCall call : calls(requests)) {
      requestsBySeq.put(call.seq(), call.request());
    }
  }

  static List<RpcCall> calls(byte[] requests) throws IOException {
    var calls = new ArrayList<RpcCall>();
    var reader = new RpcRequestReader(new ByteArrayInputStream(requests));
    for (Optional<RpcCall> call = reader.next(); call.isPresent(); call = reader.next()) {
      calls.add(call.get());
    }
    return calls;
  }

  /** Reads what the agent sends until the stream ends. */
  void read(InputStream from) throws IOException {
    try (var in = MessagePack.newDefaultUnpacker(from)) {
      while (in.hasNext()) {
        Value header = in.unpackValue();
        long seq = RawClient.field(header, "Seq").asIntegerValue().asLong();
        String error = RawClient.field(header, "Error").asStringValue().asString();
        boolean isRecord = isAnswered(seq) && error.isEmpty();
        if (isRecord) {
          addRecord(in.unpackValue());
        } else {
          String body =
              hasBody(request(seq), error) ? normalisedMessage.of(in.unpackValue()) : "no body";
          answer(seq, normalisedMessage.of(header) + " " + body);
        }
      }
    }
  }

  private synchronized RpcRequest request(long seq) {
    return requestsBySeq.getOrDefault(seq, new RpcRequest.Unsupported("unknown request"));
  }

  private synchronized boolean isAnswered(long seq) {
    return answers.containsKey(seq);
  }

  private synchronized void answer(long seq, String text) {
    answers.put(seq, text);
  }

  /**
   * Adds one record for each member of an event, because timing decides which members share an
   * event.
   */
  private synchronized void addRecord(Value record) {
    String event = normalisedMessage.of(RawClient.field(record, "Event"));
    Value members = RawClient.field(record, "Members");
    if (members.isArrayValue()) {
      members.asArrayValue().forEach(member -> records.add(event + normalisedMessage.of(member)));
    } else {
      records.add(normalisedMessage.of(record));
    }
  }

  /** Returns the responses by sequence number. */
  synchronized Map<Long, String> answers() {
    return Map.copyOf(answers);
  }

  synchronized Set<String> records() {
    return Set.copyOf(records);
  }

  private static boolean hasBody(RpcRequest request, String error) {
    return switch (request) {
      case RpcRequest.Members _,
          RpcRequest.MembersFiltered _,
          RpcRequest.Stats _,
          RpcRequest.GetCoordinate _ ->
          error.isEmpty();
      case RpcRequest.Join _,
          RpcRequest.InstallKey _,
          RpcRequest.UseKey _,
          RpcRequest.RemoveKey _,
          RpcRequest.ListKeys _ ->
          true;
      default -> false;
    };
  }
}
