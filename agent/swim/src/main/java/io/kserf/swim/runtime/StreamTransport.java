package io.kserf.swim.runtime;

import io.kserf.swim.Address;
import io.kserf.swim.MalformedMessageException;
import io.kserf.swim.SwimException;
import io.kserf.swim.wire.Message;
import io.kserf.swim.wire.StreamCodec;
import io.kserf.swim.wire.StreamRole;
import java.time.Duration;
import java.util.function.Consumer;

/** Exchanges one request and one reply over a stream, as either the client or the server. */
public final class StreamTransport {
  private final SwimContext context;
  private final StreamCodec codec;

  public StreamTransport(SwimContext context, StreamCodec codec) {
    this.context = context;
    this.codec = codec;
  }

  /**
   * Connects to {@code to}, sends {@code request} and reports the reply. An unreadable reply and an
   * error response are failures. Nothing is reported after the instance has stopped.
   */
  public void exchange(
      Address to, Message request, Duration timeout, CompletionHandler<Message> reply) {
    CompletionHandler<byte[]> handler =
        CompletionHandler.of(
            bytes -> deliver(() -> onReply(bytes, reply)),
            cause -> deliver(() -> reply.failed(cause)));
    context.network().exchange(to, encode(request, StreamRole.CLIENT), timeout, handler);
  }

  /**
   * Checks whether a member with this name runs at an address. Succeeds if the member answers the
   * ping. A member with a different name closes the stream.
   */
  public void verifyName(Address address, String name, CompletionHandler<Void> done) {
    verifyName(address, name, context.timing().tcpTimeout(), done);
  }

  public void verifyName(
      Address address, String name, Duration timeout, CompletionHandler<Void> done) {
    Consumer<Message> onReply =
        reply -> {
          if (reply instanceof Message.Ack) {
            CompletionHandler.succeed(done);
          } else {
            done.failed(new SwimException("the reply is not an ack"));
          }
        };
    exchange(
        address,
        context.pingMessage(0, name),
        timeout,
        CompletionHandler.of(onReply, done::failed));
  }

  /**
   * Decodes the message of an accepted stream.
   *
   * @throws MalformedMessageException if it is malformed
   */
  public Message decodeRequest(byte[] request) {
    Message message = codec.decode(request, StreamRole.CLIENT);
    if (message instanceof Message.PushPull) {
      context.telemetry().sample("memberlist.size.remote", request.length);
    }
    return message;
  }

  public byte[] encodeReply(Message reply) {
    return encode(reply, StreamRole.SERVER);
  }

  private byte[] encode(Message message, StreamRole writer) {
    byte[] bytes = codec.encode(message, writer);
    context.telemetry().count("memberlist.tcp.sent", bytes.length);
    if (message instanceof Message.PushPull) {
      context.telemetry().gauge("memberlist.size.local", bytes.length);
    }
    return bytes;
  }

  private void onReply(byte[] bytes, CompletionHandler<Message> handler) {
    Message message;
    try {
      message = codec.decode(bytes, StreamRole.SERVER);
    } catch (MalformedMessageException e) {
      handler.failed(new SwimException("unreadable reply: " + e.getMessage(), e));
      return;
    }
    if (message instanceof Message.ErrorResponse refusal) {
      handler.failed(new SwimException("remote error: " + refusal.error()));
    } else {
      handler.succeeded(message);
    }
  }

  /**
   * Runs a callback for the shell, so that an exception in the callback does not reach the shell.
   */
  private void deliver(Runnable outcome) {
    if (!context.timers().isStopped()) {
      context.errorBoundary().run("the reply on a stream", outcome);
    }
  }
}
