package io.kserf.simulation;

import io.kserf.swim.Address;
import io.kserf.swim.MalformedMessageException;
import io.kserf.swim.SwimException;
import io.kserf.swim.runtime.CompletionHandler;
import io.kserf.swim.runtime.ConnectFailedException;
import io.kserf.swim.runtime.Timers.ScheduledTask;
import io.kserf.swim.wire.PortState;
import io.kserf.swim.wire.StreamFrameDecoder;
import io.kserf.swim.wire.StreamRole;
import java.time.Duration;

/**
 * One TCP connection: the handshake, the request and the reply. Lost segments arrive late. Nothing
 * crosses a partition, so the client eventually times out. Both sides use the production code to
 * find the end of a message.
 */
final class VirtualStream {
  private final VirtualNetwork network;
  private final VirtualHost<?>.Run dialler;
  private final Address to;
  private final CompletionHandler<byte[]> reply;
  private final ScheduledTask deadline;
  private final Duration timeout;
  private boolean connected;
  private boolean completed;

  VirtualStream(
      VirtualNetwork network,
      VirtualHost<?>.Run dialler,
      Address to,
      Duration timeout,
      CompletionHandler<byte[]> reply) {
    this.network = network;
    this.dialler = dialler;
    this.to = to;
    this.reply = reply;
    this.timeout = timeout;
    this.deadline = dialler.after(timeout.toNanos(), this::onDeadline);
  }

  private void onDeadline() {
    String reason = "stream to " + to + ": no reply within " + timeout.toMillis() + " ms";
    fail(
        connected
            ? new SwimException(reason)
            : new ConnectFailedException(reason, null, PortState.SILENT));
  }

  void dial(byte[] request) {
    network.sentOnStream(dialler, to, request.length);
    network.handshake(dialler.address(), to, () -> accept(request));
  }

  /** The connection request has arrived. */
  private void accept(byte[] request) {
    var listener = network.runAt(to);
    if (listener == null || listener.refusesStreams()) {
      if (network.hasPower(to)) {
        sendToDialler(
            () ->
                fail(
                    new ConnectFailedException(
                        "stream to " + to + ": connection refused", null, PortState.CLOSED)));
      }
      return;
    }
    sendToDialler(
        () -> {
          connected = true;
          sendToListener(() -> deliver(listener, request));
        });
  }

  private void deliver(VirtualHost<?>.Run listener, byte[] request) {
    if (listener.hasEnded()) {
      sendToDialler(() -> fail("connection reset"));
    } else {
      listener.traffic().receivedOnStream(request.length);
      listener.handleInput(() -> handle(listener, request));
    }
  }

  private void handle(VirtualHost<?>.Run listener, byte[] request) {
    requireWhole(request, StreamRole.CLIENT);
    // The client's port is ephemeral, so no code may rely on it.
    var from = dialler.address().withPort(network.ephemeralPort());
    byte[] answer = listener.process().onStream(from, request);
    if (answer == null) {
      sendToDialler(() -> fail("the stream was closed without an answer"));
      return;
    }
    requireWhole(answer, StreamRole.SERVER);
    network.sentOnStream(listener, dialler.address(), answer.length);
    sendToDialler(() -> succeed(answer));
  }

  /** Throws if the other side could not find the end of the message. */
  private static void requireWhole(byte[] message, StreamRole writer) {
    var frame = new StreamFrameDecoder(writer);
    try {
      if (frame.offer(message) && frame.bytes().length == message.length) {
        return;
      }
    } catch (MalformedMessageException e) {
      throw new AssertionError("a member writes a malformed stream message", e);
    }
    throw new AssertionError(
        "a member writes a stream message of %d bytes whose end cannot be found"
            .formatted(message.length));
  }

  private void sendToListener(Runnable arrival) {
    network.segment(dialler.address(), to, arrival);
  }

  /** The client handles segments with the same lag as packets. */
  private void sendToDialler(Runnable arrival) {
    network.segment(to, dialler.address(), () -> dialler.handleInput(arrival));
  }

  private void succeed(byte[] answer) {
    dialler.traffic().receivedOnStream(answer.length);
    complete(() -> reply.succeeded(answer));
  }

  private void fail(String reason) {
    fail(new SwimException("stream to " + to + ": " + reason));
  }

  private void fail(SwimException cause) {
    complete(() -> reply.failed(cause));
  }

  private void complete(Runnable outcome) {
    if (!completed) {
      completed = true;
      deadline.cancel();
      outcome.run();
    }
  }
}
