package io.kserf.rpc.protocol;

import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;
import java.util.Set;

/**
 * Reads an agent's messages on the client side. The wire format does not say whether a body follows
 * a header, so the caller must know the request that the header answers. The reader buffers, so it
 * must be the stream's only reader. Not thread-safe.
 *
 * <p>Each method throws an {@link java.io.EOFException} if the stream ends within a message, and a
 * {@link MalformedRpcException} if the bytes are invalid.
 */
public final class RpcResponseReader {
  /** An agent returns these errors before it looks at the command, so they never have a body. */
  private static final Set<String> ERRORS_WITHOUT_BODY =
      Set.of("Authentication required", "Handshake required", RpcRequest.Unsupported.ERROR);

  /** The first byte that a TLS server sends to a client without TLS (RFC 8446 §5.1). */
  private static final byte TLS_ALERT = 21;

  private final MsgpackDecoder in;

  /**
   * The start of every message from an agent.
   *
   * @param error the agent's error text; the protocol uses the empty string for success
   */
  public record Header(long seq, String error) {}

  public RpcResponseReader(InputStream in) {
    this.in = new MsgpackDecoder(in, RpcLimits.RESPONSE);
  }

  /** Waits for the next message, and returns whether it is a TLS alert. Consumes nothing. */
  public boolean isAtTlsAlert() throws IOException {
    return in.hasNext() && in.peek() == TLS_ALERT;
  }

  public Header header() throws IOException {
    MsgpackStruct header = MsgpackStruct.of(in.next(), "header");
    if (!header.has("Seq")) {
      throw new MalformedRpcException("a response without a sequence number");
    }
    return new Header(header.u64("Seq"), header.string("Error"));
  }

  /** Reads the body of the first response to {@code request}, if that response has a body. */
  public Optional<RpcResponse> body(RpcRequest request, Header header) throws IOException {
    if (!header.error().isEmpty()
        && (!request.hasResponseBodyOnError() || ERRORS_WITHOUT_BODY.contains(header.error()))) {
      return Optional.empty();
    }
    return Optional.ofNullable(
        switch (request) {
          case RpcRequest.Join _ -> ResponseBodies.joined(next());
          case RpcRequest.Members _, RpcRequest.MembersFiltered _ ->
              ResponseBodies.memberList(next());
          case RpcRequest.InstallKey _,
              RpcRequest.UseKey _,
              RpcRequest.RemoveKey _,
              RpcRequest.ListKeys _ ->
              ResponseBodies.keys(next());
          case RpcRequest.Stats _ -> ResponseBodies.stats(next());
          case RpcRequest.GetCoordinate _ -> ResponseBodies.coordinate(next());
          case RpcRequest.ProbePort _ -> ResponseBodies.portProbed(next());
          case RpcRequest.ProbeAddresses _, RpcRequest.ProbeEcho _ ->
              ResponseBodies.addressesProbed(next());
          case RpcRequest.CompareViews _ -> ResponseBodies.viewsCompared(next());
          case RpcRequest.LamportTime _ -> new RpcResponse.Sent(next().u64("LTime"));
          case RpcRequest.SyncHandlers _ -> HandlerSync.readReport(next());
          case RpcRequest.SyncResets _ -> ResetSync.readReport(next());
          case RpcRequest.WatchVolumes _ -> ReloadRpc.readReport(next());
          case RpcRequest.ReloadPod _, RpcRequest.CheckPod _ -> ReloadRpc.readResult(next());
          default -> null;
        });
  }

  /** Reads a record of the stream, monitor or query that {@code request} started. */
  public RpcResponse record(RpcRequest request) throws IOException {
    return switch (request) {
      case RpcRequest.Monitor _ -> ResponseBodies.logLine(next());
      case RpcRequest.Query _ -> ResponseBodies.answer(next());
      default -> ResponseBodies.record(next());
    };
  }

  private MsgpackStruct next() throws IOException {
    return MsgpackStruct.of(in.next(), "response");
  }
}
