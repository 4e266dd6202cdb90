package io.kserf.swim.instance;

import io.kserf.swim.Address;
import io.kserf.swim.Keyring;
import io.kserf.swim.MalformedMessageException;
import io.kserf.swim.SwimException;
import io.kserf.swim.membership.MembershipState;
import io.kserf.swim.membership.PushPull;
import io.kserf.swim.probe.PendingAcks;
import io.kserf.swim.probe.PingResponder;
import io.kserf.swim.runtime.StreamTransport;
import io.kserf.swim.runtime.SwimContext;
import io.kserf.swim.wire.Message;
import io.kserf.swim.wire.PacketCodec;
import org.jspecify.annotations.Nullable;

/** Decodes packets and streams, and passes each message to the class that handles it. */
final class MessageHandler {
  private final SwimContext context;
  private final SourceFilter sourceFilter;
  private final Keyring keyring;
  private final PacketCodec packets;
  private final StreamTransport streamTransport;
  private final PingResponder pingResponder;
  private final PendingAcks acks;
  private final MembershipState membership;
  private final PushPull pushPull;

  MessageHandler(
      SwimContext context,
      SourceFilter sourceFilter,
      Keyring keyring,
      PacketCodec packets,
      StreamTransport streamTransport,
      PingResponder pingResponder,
      PendingAcks acks,
      MembershipState membership,
      PushPull pushPull) {
    this.context = context;
    this.sourceFilter = sourceFilter;
    this.keyring = keyring;
    this.packets = packets;
    this.streamTransport = streamTransport;
    this.pingResponder = pingResponder;
    this.acks = acks;
    this.membership = membership;
    this.pushPull = pushPull;
  }

  void onDatagram(Address from, byte[] datagram) {
    context.telemetry().count("memberlist.udp.received", datagram.length);
    if (datagram.length > 0 && sourceFilter.admit(from, "a packet")) {
      var dispatch = new Dispatch(from);
      packets.decode(datagram, dispatch);
      dispatch.handlePendingPing();
    }
  }

  /** Returns the reply for an accepted stream, or null to close the stream without a reply. */
  byte @Nullable [] onStream(Address from, byte[] request) {
    context.telemetry().count("memberlist.tcp.accept", 1);
    if (!sourceFilter.admit(from, "a stream")) {
      return null;
    }
    Message reply;
    try {
      Message message = streamTransport.decodeRequest(request);
      reply = sourceFilter.isCredibleStream(from, message) ? reply(from, message) : null;
    } catch (MalformedMessageException e) {
      context.errors().malformed(e, " from=" + from + hint(e));
      reply =
          e.isReportedToPeer() ? new Message.ErrorResponse(String.valueOf(e.getMessage())) : null;
    }
    return reply == null ? null : streamTransport.encodeReply(reply);
  }

  private @Nullable Message reply(Address from, Message request) {
    return switch (request) {
      // As in Serf, the ack has no payload, because the round trip of a stream does not measure
      // network distance.
      case Message.Ping ping ->
          pingResponder.isForUs(ping, from) && !pingResponder.isOwn(ping)
              ? new Message.Ack(ping.seqNo(), null)
              : null;
      case Message.PushPull remote -> exchange(from, remote);
      case Message.User user -> {
        context.delegate().onUserMessage(user.payload());
        yield null;
      }
      default -> throw unexpected(request, "stream");
    };
  }

  /** The peer receives this member's state even if the peer's state is rejected. */
  private Message exchange(Address from, Message.PushPull remote) {
    Message local = pushPull.localState(remote.join());
    try {
      pushPull.mergeRequest(remote);
    } catch (SwimException incompatible) {
      context
          .errors()
          .conflicting(
              () ->
                  "memberlist: Failed push/pull merge: %s from=%s"
                      .formatted(incompatible.getMessage(), from));
    }
    return local;
  }

  private void handle(Address from, Message message, long arrivedNanos) {
    switch (message) {
      case Message.Ping ping -> pingResponder.onPing(from, ping);
      case Message.IndirectPing ping -> pingResponder.onIndirectPing(from, ping);
      case Message.Ack ack -> acks.onAck(ack, arrivedNanos);
      case Message.Nack nack -> acks.onNack(nack);
      case Message.Suspect suspect -> membership.onSuspect(suspect);
      case Message.Alive alive -> membership.onAlive(alive);
      case Message.Dead dead -> membership.onDead(dead);
      case Message.User user -> context.delegate().onUserMessage(user.payload());
      case Message.ErrorResponse error -> throw unexpected(error, "packet");
      case Message.PushPull pushPull -> throw unexpected(pushPull, "packet");
    }
  }

  private static MalformedMessageException unexpected(Message message, String carrier) {
    return new MalformedMessageException(
        "a message of type %s does not belong in a %s"
            .formatted(message.getClass().getSimpleName(), carrier));
  }

  /**
   * Suggests the likely cause. If keys are installed, errors that are reported to the peer come
   * from decryption.
   */
  private String hint(MalformedMessageException cause) {
    return keyring.isEnabled() && cause.isReportedToPeer()
        ? " (does the sender have a key of this keyring?)"
        : "";
  }

  /** Handles the messages of one packet. An error in one message does not affect the others. */
  private final class Dispatch implements PacketCodec.Sink {
    private final Address from;

    /** Recorded before decoding, so that round trip times exclude decoding. */
    private final long arrivedNanos = context.timers().nowNanos();

    /**
     * A ping whose ack is held back while suspect messages follow in the same packet, so that the
     * ack can carry the refutation. Waiting for other messages would inflate the round trip time
     * that the peer measures.
     */
    private Message.@Nullable Ping pendingPing;

    Dispatch(Address from) {
      this.from = from;
    }

    @Override
    public void onMessage(Message message) {
      if (!(message instanceof Message.Suspect)) {
        handlePendingPing();
      }
      if (message instanceof Message.Ping ping) {
        pendingPing = ping;
      } else {
        accept(message);
      }
    }

    void handlePendingPing() {
      Message.Ping ping = pendingPing;
      pendingPing = null;
      if (ping != null) {
        accept(ping);
      }
    }

    private void accept(Message message) {
      context
          .errorBoundary()
          .run(
              "a packet",
              () -> {
                try {
                  if (sourceFilter.isCredible(from, message)) {
                    handle(from, message, arrivedNanos);
                  }
                } catch (MalformedMessageException e) {
                  onMalformed(e);
                }
              });
    }

    @Override
    public void onMalformed(MalformedMessageException cause) {
      context.errors().malformed(cause, " from=" + from + hint(cause));
    }
  }
}
