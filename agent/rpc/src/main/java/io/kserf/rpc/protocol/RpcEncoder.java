package io.kserf.rpc.protocol;

import java.util.Arrays;

/**
 * Encodes messages for clients and servers. Each call returns a complete message with header and
 * body. Write it in one piece: stream records may come between responses, but never inside one.
 */
public final class RpcEncoder {
  private RpcEncoder() {}

  public static byte[] request(RpcCall call) {
    var out = new MsgpackEncoder();
    out.struct(2).field("Command", call.request().command()).unsigned("Seq", call.seq());
    RequestBodyWriter.write(out, call.request());
    return out.bytes();
  }

  /**
   * Encodes a response without a body.
   *
   * @param error the protocol uses the empty string for success
   */
  public static byte[] response(long seq, String error) {
    return header(seq, error).bytes();
  }

  /**
   * Encodes a response with a body, or a record of the stream, monitor or query that started with
   * {@code seq}. See also {@link RpcRequest#hasResponseBodyOnError}.
   */
  public static byte[] response(long seq, String error, RpcResponse body) {
    var out = header(seq, error);
    ResponseBodies.write(out, body);
    return out.bytes();
  }

  /** Encodes a response whose body was already encoded by {@link #body}. */
  public static byte[] response(long seq, String error, byte[] body) {
    byte[] header = response(seq, error);
    byte[] whole = Arrays.copyOf(header, header.length + body.length);
    System.arraycopy(body, 0, whole, header.length, body.length);
    return whole;
  }

  /** Encodes only a body, so that a server can reuse it for many responses. */
  public static byte[] body(RpcResponse body) {
    var out = new MsgpackEncoder();
    ResponseBodies.write(out, body);
    return out.bytes();
  }

  private static MsgpackEncoder header(long seq, String error) {
    return new MsgpackEncoder().struct(2).field("Error", error).unsigned("Seq", seq);
  }
}
