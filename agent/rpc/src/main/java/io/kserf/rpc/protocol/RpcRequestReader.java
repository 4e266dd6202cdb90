package io.kserf.rpc.protocol;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Optional;

/**
 * Reads a client's requests on the server's side, one at a time, header and body. Reads ahead, so
 * it must be the stream's only reader. Not thread-safe.
 *
 * <pre>{@code
 * var requests = new RpcRequestReader(socket.getInputStream());
 * for (var call = requests.next(); call.isPresent(); call = requests.next()) {
 *   switch (call.get().request()) {
 *     case RpcRequest.Join join -> ...
 *         out.write(RpcEncoder.response(call.get().seq(), "", new RpcResponse.Joined(contacted)));
 *   }
 * }
 * }</pre>
 *
 * The body of a request is read before anything is known about its sender, so a server that refuses
 * it (no handshake, no authentication) need not skip the body. HashiCorp's agent leaves such a body
 * unread and then takes it for a header, which gives a second error.
 */
public final class RpcRequestReader {
  private static final List<String> HEADER = List.of("Command", "Seq");

  private final MsgpackDecoder in;
  // As in Serf, a field that is missing from a header keeps its value from the previous request.
  private String command = "";
  private long seq;

  public RpcRequestReader(InputStream in) {
    this.in = new MsgpackDecoder(in, RpcLimits.REQUEST);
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
      return Optional.of(new RpcCall(seq, RequestBodyReader.read(command, in)));
    } catch (MalformedRpcException e) {
      throw e.inBody();
    }
  }
}
