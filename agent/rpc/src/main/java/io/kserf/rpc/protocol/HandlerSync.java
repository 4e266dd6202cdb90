package io.kserf.rpc.protocol;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The bodies of the command {@code sync-handlers}, an extension of Kserf. With this command the
 * operator gives an agent the pods on its node that handle events, and the messages that these pods
 * have not accepted yet. The agent reports the current state and does not wait for any pod. The
 * command is idempotent: the operator repeats it until all results are final.
 */
public final class HandlerSync {
  /** The endpoint that stands for the agent's own event handlers, such as scripts. */
  public static final String SCRIPTS = "scripts";

  /** The most endpoints, and the most messages, in one request. An agent refuses more. */
  public static final int MAX_ENTRIES = 256;

  /** The answer of a pod to a query is cut after this many bytes. */
  public static final int MAX_ANSWER_BYTES = 1024;

  /** How an agent's response to a gossiped query starts if it holds the answers of pods. */
  public static final String POD_ANSWERS_PREFIX = "{\"pods\":";

  private static final Pattern POD_ANSWERS =
      Pattern.compile(
          Pattern.quote(POD_ANSWERS_PREFIX) + "\\{.*\\},\"failed\":\\d+,\"omitted\":\\d+\\}",
          Pattern.DOTALL);

  private HandlerSync() {}

  /** Whether a member's response to a query holds the answers of pods, and not that of a script. */
  public static boolean isPodAnswers(byte[] response) {
    return POD_ANSWERS.matcher(new String(response, StandardCharsets.ISO_8859_1)).matches();
  }

  /**
   * A pod that one SerfHandler selects.
   *
   * @param id identifies the SerfHandler and the pod by their UIDs
   * @param pod {@code NAMESPACE/NAME}
   * @param url with the IP address and port of the pod
   * @param events filters in Serf's syntax
   * @param timeout for one event, including retries
   * @param isReady whether the pod is ready. Otherwise its events wait
   * @param signingKey empty if requests are not signed
   * @param confirmedEpoch the {@link EndpointState#epoch} during which the operator has seen at the
   *     API server that the pod still has this address; 0 for none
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
   * @param uid of the resource
   * @param namespace of a message that is not gossiped; empty for a gossiped message
   * @param lamportTime of a gossiped message, by which the agent recognizes the gossiped copy
   */
  public record Message(
      String uid,
      boolean isQuery,
      String namespace,
      String name,
      byte[] payload,
      long lamportTime,
      boolean coalesce) {
    public Message withLamportTime(long time) {
      return new Message(uid, isQuery, namespace, name, payload, time, coalesce);
    }
  }

  /**
   * A message for some endpoints.
   *
   * @param timeLeft no request starts later than this
   * @param endpoints their ids, or {@link #SCRIPTS}
   */
  public record Delivery(Message message, Duration timeLeft, List<String> endpoints) {}

  /** The agent's response. */
  public record Report(List<EndpointState> endpoints, List<Result> results)
      implements RpcResponse.Body {}

  /**
   * @param epoch identifies the period since which the port has been open without interruption; 0
   *     while the port is not open
   * @param isConfirmed whether the operator has confirmed this epoch, so that events are delivered
   * @param portError why the last connection to the port failed; empty if it did not
   * @param lastFailure why the latest event failed; empty if it did not
   */
  public record EndpointState(
      String id, long epoch, boolean isConfirmed, String portError, String lastFailure) {}

  /**
   * The final result of one message at one endpoint. Unfinished deliveries have no result.
   *
   * @param message its UID
   * @param error empty if the endpoint has accepted the message
   * @param httpStatus of a response that is an error; 0 otherwise
   * @param answer to a query
   * @param isCut whether the answer was longer than {@link #MAX_ANSWER_BYTES}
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
