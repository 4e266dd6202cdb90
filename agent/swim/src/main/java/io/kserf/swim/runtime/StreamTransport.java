package io.kserf.swim.runtime;

import io.kserf.swim.Address;
import io.kserf.swim.MalformedMessageException;
import io.kserf.swim.SwimException;
import io.kserf.swim.wire.Message;
import io.kserf.swim.wire.StreamCodec;
import io.kserf.swim.wire.StreamRole;
import java.time.Duration;

/** Exchanges one message each way over a stream, as client and as server. */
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
    context.network().exchange(to, encode(request, StreamRole.CLIENT), timeout, new Reply(reply));
  }

  /**
   * Checks whether a member with this name runs at an address. Succeeds if it answers the ping; a
   * member with another name closes the stream.
   */
  public void verifyName(Address address, String name, CompletionHandler<Void> done) {
    verifyName(address, name, context.timing().tcpTimeout(), done);
  }

  public void verifyName(
      Address address, String name, Duration timeout, CompletionHandler<Void> done) {
    exchange(
        address,
        context.pingMessage(0, name),
        timeout,
        new CompletionHandler<>() {
          @Override
          public void succeeded(Message reply) {
            if (reply instanceof Message.Ack) {
              CompletionHandler.succeed(done);
            } else {
              failed(new SwimException("the reply is no ack"));
            }
          }

          @Override
          public void failed(SwimException cause) {
            done.failed(cause);
          }
        });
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

  private Message decodeReply(byte[] bytes) {
    Message message;
    try {
      message = codec.decode(bytes, StreamRole.SERVER);
    } catch (MalformedMessageException e) {
      throw new SwimException("unreadable reply: " + e.getMessage(), e);
    }
    if (message instanceof Message.ErrorResponse refusal) {
      throw new SwimException("remote error: " + refusal.error());
    }
    return message;
  }

  /**
   * Passes a reply from the shell to its handler. Exceptions of the handler do not reach the shell.
   */
  private final class Reply implements CompletionHandler<byte[]> {
    private final CompletionHandler<Message> handler;

    Reply(CompletionHandler<Message> handler) {
      this.handler = handler;
    }

    @Override
    public void succeeded(byte[] bytes) {
      deliver(
          () -> {
            Message message;
            try {
              message = decodeReply(bytes);
            } catch (SwimException unusable) {
              handler.failed(unusable);
              return;
            }
            handler.succeeded(message);
          });
    }

    @Override
    public void failed(SwimException cause) {
      deliver(() -> handler.failed(cause));
    }

    private void deliver(Runnable outcome) {
      if (!context.timers().isStopped()) {
        context.errorBoundary().run("the reply on a stream", outcome);
      }
    }
  }
}
