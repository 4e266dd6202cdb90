package io.kserf.rpc.protocol;

import java.util.Arrays;

/**
 * Encodes messages, for clients and servers. Each call returns one whole message (header and body).
 * Write it in one piece: records of streams may come between the answers to other requests, never
 * within them.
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
   * A response without a body: to commands that have none, and to every request that is refused
   * before it is carried out.
   *
   * @param error empty for success
   */
  public static byte[] response(long seq, String error) {
    return header(seq, error).bytes();
  }

  /**
   * A response with its body, or a record of the stream, monitor or query that started with {@code
   * seq}. Responses to join and key commands have a body even with an error.
   */
  public static byte[] response(long seq, String error, RpcResponse body) {
    var out = header(seq, error);
    ResponseBodies.write(out, body);
    return out.bytes();
  }

  /** As {@link #response(long, String, RpcResponse)}, with a body from {@link #body}. */
  public static byte[] response(long seq, String error, byte[] body) {
    byte[] header = response(seq, error);
    byte[] whole = Arrays.copyOf(header, header.length + body.length);
    System.arraycopy(body, 0, whole, header.length, body.length);
    return whole;
  }

  /** Only a body, for a server that sends the same one to many requests. */
  public static byte[] body(RpcResponse body) {
    var out = new MsgpackEncoder();
    ResponseBodies.write(out, body);
    return out.bytes();
  }

  private static MsgpackEncoder header(long seq, String error) {
    return new MsgpackEncoder().struct(2).field("Error", error).unsigned("Seq", seq);
  }
}
