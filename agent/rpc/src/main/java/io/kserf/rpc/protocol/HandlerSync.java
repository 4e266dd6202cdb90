package io.kserf.rpc.protocol;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The bodies of the {@code sync-handlers} command, a Kserf extension. The operator uses it to tell
 * an agent which pods on its node handle events, and which messages those pods have not accepted
 * yet. The agent reports the current state without waiting for any pod. The command is idempotent,
 * and the operator repeats it until all results are final.
 */
public final class HandlerSync {
  /** The endpoint ID of the agent's own event handlers, such as scripts. */
  public static final String SCRIPTS = "scripts";

  /** The maximum number of endpoints, and of messages, in one request. */
  public static final int MAX_ENTRIES = 256;

  /**
   * The maximum {@link Message#contentBytes} of the unfinished messages that the operator hands to
   * one endpoint. JSON needs up to six bytes for one, and the agent queues 256 KiB for a pod.
   */
  public static final int MAX_ENDPOINT_BYTES = 36 << 10;

  /** A pod's response to a query is truncated to this many bytes. */
  public static final int MAX_ANSWER_BYTES = 1024;

  /**
   * The prefix of an agent's response to a gossiped query, if that response contains the responses
   * of pods.
   */
  public static final String POD_ANSWERS_PREFIX = "{\"pods\":";

  private static final Pattern POD_ANSWERS =
      Pattern.compile(
          Pattern.quote(POD_ANSWERS_PREFIX) + "\\{.*\\},\"failed\":\\d+,\"omitted\":\\d+\\}",
          Pattern.DOTALL);

  private HandlerSync() {}

  /** Whether a member's response to a query comes from pods rather than from a script. */
  public static boolean isPodAnswers(byte[] response) {
    return POD_ANSWERS.matcher(new String(response, StandardCharsets.ISO_8859_1)).matches();
  }

  /**
   * A pod that a SerfHandler selects.
   *
   * @param id identifies the SerfHandler and the pod by their UIDs
   * @param pod {@code NAMESPACE/NAME}
   * @param url contains the pod's IP address and port
   * @param events event filters in Serf's syntax
   * @param timeout the time limit for one event, including retries
   * @param isReady whether the pod is ready; events wait until it is
   * @param signingKey empty if requests are not signed
   * @param confirmedEpoch the {@link EndpointState#epoch} during which the API server confirmed to
   *     the operator that the pod still has this address, or 0
   */
  public record Endpoint(
      String id,
      String pod,
      String url,
      List<String> events,
      Duration timeout,
      boolean isReady,
      byte[] signingKey,
      long confirmedEpoch) {
    @Override
    public String toString() {
      return "Endpoint[%s, %s, key hidden]".formatted(id, pod);
    }
  }

  /**
   * A SerfEvent or SerfQuery.
   *
   * @param uid the UID of the resource
   * @param namespace the namespace of a message that is not gossiped; empty for a gossiped message
   * @param lamportTime lets the agent recognize the gossiped copy of the message
   */
  public record Message(
      String uid,
      boolean isQuery,
      String namespace,
      String name,
      byte[] payload,
      long lamportTime,
      boolean coalesce) {
    /** The size of the payload, and of the name, which a CloudEvent contains twice. */
    public int contentBytes() {
      return payload.length + 2 * name.getBytes(StandardCharsets.UTF_8).length;
    }

    public Message withLamportTime(long time) {
      return new Message(uid, isQuery, namespace, name, payload, time, coalesce);
    }
  }

  /**
   * A message and the endpoints that must receive it.
   *
   * @param timeLeft the agent starts no request after this time has passed
   * @param endpoints endpoint IDs, or {@link #SCRIPTS}
   */
  public record Delivery(Message message, Duration timeLeft, List<String> endpoints) {}

  /** The agent's response. */
  public record Report(List<EndpointState> endpoints, List<Result> results)
      implements RpcResponse.Body {}

  /**
   * The agent's view of an endpoint.
   *
   * @param epoch identifies the current period in which the port has been open without
   *     interruption; 0 while the port is not open
   * @param isConfirmed whether the operator has confirmed this epoch, which allows events to be
   *     delivered
   * @param portError why the last connection to the port failed; empty, as on the wire, if it
   *     succeeded
   * @param lastFailure why the last event failed; empty if it was delivered
   */
  public record EndpointState(
      String id, long epoch, boolean isConfirmed, String portError, String lastFailure) {}

  /**
   * The final result of one message at one endpoint. Unfinished deliveries have no result.
   *
   * @param message the UID of the message
   * @param error empty, as on the wire, if the endpoint accepted the message
   * @param httpStatus the status of an error response, otherwise 0
   * @param answer the response to a query
   * @param isCut whether the response was longer than {@link #MAX_ANSWER_BYTES}
   */
  public record Result(
      String message,
      String endpoint,
      String error,
      int httpStatus,
      byte[] answer,
      boolean isCut) {}

  static void write(MsgpackEncoder out, RpcRequest.SyncHandlers request) {
    out.struct(2).name("Deliveries").list(request.deliveries().size());
    for (Delivery delivery : request.deliveries()) {
      Message message = delivery.message();
      out.struct(9)
          .field("Coalesce", message.coalesce())
          .strings("Endpoints", delivery.endpoints())
          .unsigned("LTime", message.lamportTime())
          .field("Name", message.name())
          .field("Namespace", message.namespace())
          .field("Payload", message.payload())
          .field("Query", message.isQuery())
          .field("TimeLeft", delivery.timeLeft().toNanos())
          .field("UID", message.uid());
    }
    out.name("Endpoints").list(request.endpoints().size());
    for (Endpoint endpoint : request.endpoints()) {
      out.struct(8)
          .field("ConfirmedEpoch", endpoint.confirmedEpoch())
          .strings("Events", endpoint.events())
          .field("ID", endpoint.id())
          .field("Pod", endpoint.pod())
          .field("Ready", endpoint.isReady())
          .field("SigningKey", endpoint.signingKey())
          .field("Timeout", endpoint.timeout().toNanos())
          .field("URL", endpoint.url());
    }
  }

  static RpcRequest.SyncHandlers readRequest(MsgpackStruct body) {
    return new RpcRequest.SyncHandlers(
        body.structs("Endpoints").stream().map(HandlerSync::endpoint).toList(),
        body.structs("Deliveries").stream().map(HandlerSync::delivery).toList());
  }

  private static Endpoint endpoint(MsgpackStruct in) {
    return new Endpoint(
        in.string("ID"),
        in.string("Pod"),
        in.string("URL"),
        in.strings("Events"),
        Duration.ofNanos(in.i64("Timeout")),
        in.bool("Ready"),
        in.bytes("SigningKey"),
        in.i64("ConfirmedEpoch"));
  }

  private static Delivery delivery(MsgpackStruct in) {
    var message =
        new Message(
            in.string("UID"),
            in.bool("Query"),
            in.string("Namespace"),
            in.string("Name"),
            in.bytes("Payload"),
            in.u64("LTime"),
            in.bool("Coalesce"));
    return new Delivery(message, Duration.ofNanos(in.i64("TimeLeft")), in.strings("Endpoints"));
  }

  static void write(MsgpackEncoder out, Report report) {
    out.struct(2).name("Endpoints").list(report.endpoints().size());
    for (EndpointState state : report.endpoints()) {
      out.struct(5)
          .field("Confirmed", state.isConfirmed())
          .field("Epoch", state.epoch())
          .field("ID", state.id())
          .field("LastFailure", state.lastFailure())
          .field("PortError", state.portError());
    }
    out.name("Results").list(report.results().size());
    for (Result result : report.results()) {
      out.struct(6)
          .field("Answer", result.answer())
          .field("Cut", result.isCut())
          .field("Endpoint", result.endpoint())
          .field("Error", result.error())
          .field("HTTPStatus", result.httpStatus())
          .field("Message", result.message());
    }
  }

  static Report readReport(MsgpackStruct body) {
    return new Report(
        body.structs("Endpoints").stream().map(HandlerSync::state).toList(),
        body.structs("Results").stream().map(HandlerSync::result).toList());
  }

  private static EndpointState state(MsgpackStruct in) {
    return new EndpointState(
        in.string("ID"),
        in.i64("Epoch"),
        in.bool("Confirmed"),
        in.string("PortError"),
        in.string("LastFailure"));
  }

  private static Result result(MsgpackStruct in) {
    return new Result(
        in.string("Message"),
        in.string("Endpoint"),
        in.string("Error"),
        in.i32("HTTPStatus"),
        in.bytes("Answer"),
        in.bool("Cut"));
  }
}
