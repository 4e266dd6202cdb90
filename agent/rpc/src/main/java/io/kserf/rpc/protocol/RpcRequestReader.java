package io.kserf.rpc.protocol;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Reads a client's requests on the server side. The reader buffers, so it must be the stream's only
 * reader. Not thread-safe.
 *
 * <p>The body is always read with its header, so a server that refuses a request need not skip the
 * body. HashiCorp's agent leaves the body unread and then mistakes it for a header, which causes a
 * second error.
 */
public final class RpcRequestReader {
  private static final List<String> HEADER = List.of("Command", "Seq");

  private final MsgpackDecoder in;
  // As in Serf, a field that is missing from a header keeps its value from the previous request.
  private String command = "";
  private long seq;

  public RpcRequestReader(InputStream in) {
    this(in, RpcLimits.REQUEST);
  }

  private RpcRequestReader(InputStream in, RpcLimits limits) {
    this.in = new MsgpackDecoder(in, limits);
  }

  /** Accepts requests that list all nodes of the largest cluster. Authenticate the client first. */
  public static RpcRequestReader forLargeRequests(InputStream in) {
    return new RpcRequestReader(in, RpcLimits.RESPONSE);
  }

  /**
   * Waits for the next request. Returns empty if the client closed the connection between requests.
   *
   * @throws EOFException if the client closed the connection within a request
   * @throws MalformedRpcException if the request is invalid; the connection must then be closed
   */
  public Optional<RpcCall> next() throws IOException {
    if (!in.hasNext()) {
      return Optional.empty();
    }
    MsgpackStruct header = MsgpackStruct.of(in.next(), "header", HEADER);
    if (header.has("Command")) {
      command = header.string("Command");
    }
    if (header.has("Seq")) {
      seq = header.u64("Seq");
    }
    try {
      return Optional.of(new RpcCall(seq, request()));
    } catch (MalformedRpcException e) {
      throw e.inBody();
    }
  }

  /** Reads the body of the current command, if it has one. */
  private RpcRequest request() throws IOException {
    return switch (command) {
      case "members" -> new RpcRequest.Members();
      case "leave" -> new RpcRequest.Leave();
      case "list-keys" -> new RpcRequest.ListKeys();
      case "stats" -> new RpcRequest.Stats();
      case "lamport-time" -> new RpcRequest.LamportTime();
      case "compare-views" -> new RpcRequest.CompareViews();
      case "handshake" -> new RpcRequest.Handshake(body().i32("Version"));
      case "auth" -> new RpcRequest.Auth(body().string("AuthKey"));
      case "stream" -> new RpcRequest.StreamEvents(body().string("Type"));
      case "monitor" -> new RpcRequest.Monitor(body().string("LogLevel"));
      case "stop" -> new RpcRequest.Stop(body().u64("Stop"));
      case "install-key" -> new RpcRequest.InstallKey(body().string("Key"));
      case "use-key" -> new RpcRequest.UseKey(body().string("Key"));
      case "remove-key" -> new RpcRequest.RemoveKey(body().string("Key"));
      case "get-coordinate" -> new RpcRequest.GetCoordinate(body().string("Node"));
      case "event" ->
          body(
              b ->
                  new RpcRequest.Event(
                      b.string("Name"),
                      b.bytes("Payload"),
                      b.bool("Coalesce"),
                      b.string("IdempotencyKey")));
      case "force-leave" -> body(b -> new RpcRequest.ForceLeave(b.string("Node"), b.bool("Prune")));
      case "join" -> body(b -> new RpcRequest.Join(b.strings("Existing"), b.bool("Replay")));
      case "members-filtered" ->
          body(
              b ->
                  new RpcRequest.MembersFiltered(
                      b.stringMap("Tags"), b.string("Status"), b.string("Name")));
      case "tags" -> body(b -> new RpcRequest.Tags(b.stringMap("Tags"), b.strings("DeleteTags")));
      case "respond" -> body(b -> new RpcRequest.Respond(b.u64("ID"), b.bytes("Payload")));
      case "set-encryption" ->
          body(
              b ->
                  new RpcRequest.SetEncryption(
                      b.strings("Keys"), b.bool("AcceptClear"), b.bool("SendClear")));
      case "probe-port" ->
          body(
              b ->
                  new RpcRequest.ProbePort(
                      b.strings("Nodes"), b.u16("Port"), b.strings("AddressTags")));
      case "probe-addresses" -> body(b -> new RpcRequest.ProbeAddresses(b.strings("Addresses")));
      case "probe-echo" ->
          body(b -> new RpcRequest.ProbeEcho(b.strings("Addresses"), b.bool("Large")));
      case "query" -> query(body());
      case "sync-handlers" -> HandlerSync.readRequest(body());
      case "sync-resets" -> ResetSync.readRequest(body());
      case "watch-volumes" -> ReloadRpc.readWatch(body());
      case "reload-pod" -> ReloadRpc.readReload(body());
      case "check-pod" -> ReloadRpc.readCheck(body());
      default -> new RpcRequest.Unsupported(command);
    };
  }

  private static RpcRequest query(MsgpackStruct body) {
    return new RpcRequest.Query(
        body.string("Name"),
        body.bytes("Payload"),
        body.strings("FilterNodes"),
        body.stringMap("FilterTags"),
        body.bool("RequestAck"),
        body.u8("RelayFactor"),
        Duration.ofNanos(body.i64("Timeout")),
        body.bool("Event"));
  }

  private RpcRequest body(Function<MsgpackStruct, RpcRequest> decoder) throws IOException {
    return decoder.apply(body());
  }

  private MsgpackStruct body() throws IOException {
    return MsgpackStruct.of(in.next(), command);
  }
}
