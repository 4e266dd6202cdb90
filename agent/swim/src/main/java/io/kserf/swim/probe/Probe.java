package io.kserf.swim.probe;

import io.kserf.swim.Address;
import io.kserf.swim.Log;
import io.kserf.swim.SwimException;
import io.kserf.swim.gossip.PacketSender;
import io.kserf.swim.runtime.CompletionHandler;
import io.kserf.swim.runtime.ConnectFailedException;
import io.kserf.swim.runtime.SendFailedException;
import io.kserf.swim.runtime.StreamTransport;
import io.kserf.swim.runtime.SwimContext;
import io.kserf.swim.runtime.Timers;
import io.kserf.swim.table.Invariant;
import io.kserf.swim.table.Member;
import io.kserf.swim.table.MemberState;
import io.kserf.swim.wire.Message;
import io.kserf.swim.wire.PortState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One probe of one member (SWIM §3.1). It starts with a direct ping. If no ack arrives in time,
 * other members send indirect pings, and this member sends a ping over TCP.
 */
public final class Probe implements PendingAcks.Waiter {
  private static final int STREAM_PING_PROTOCOL = 3;
  private static final int NACK_PROTOCOL = 4;

  /** The TCP ping ends before the probe, by the probe timeout divided by this number. */
  private static final int STREAM_MARGIN = 10;

  /** The outcome of a probe. */
  sealed interface Result {
    /** The direct ping was answered in time. */
    record Ack(long roundTripNanos, byte[] payload) implements Result {}

    /** An indirect ping was answered, or the direct ping was answered late. */
    record LateAck() implements Result {}

    /**
     * Only the ping over TCP was answered.
     *
     * @param sendFailure why the UDP ping could not be sent, or null if it was sent
     */
    record StreamAck(@Nullable SendFailedException sendFailure) implements Result {}

    /**
     * No ping was answered.
     *
     * @param missingNacks how many relaying members sent no nack, or 1 if no member was asked for a
     *     nack
     * @param port the state of the target's port when this member connected to it
     */
    record NoAck(int missingNacks, PortState port) implements Result {}

    /** A local error prevented this member from sending the ping. */
    record NotSent(SwimException cause) implements Result {}
  }

  /** Receives the progress and the result of a probe. */
  interface Listener {
    /** The direct ping was not answered within the probe timeout. The probe continues. */
    default void onOverdue(Member target) {}

    /** Called exactly once per probe. */
    void onResult(Member target, Result result);

    /** Called when an ack arrives after the result {@link Result.NoAck}. */
    void onAckAfterEnd(Member target);
  }

  private final SwimContext context;
  private final PendingAcks acks;
  private final PacketSender packetSender;
  private final Services services;

  /** The target's record when the probe started. */
  private final Member target;

  private final Listener listener;
  private final Runnable onEnd;
  private final List<Timers.ScheduledTask> timers = new ArrayList<>(2);
  private @Nullable SendFailedException sendFailure;
  private long seqNo;
  private long startedNanos;
  private long pingSentNanos;
  private long deadlineNanos;
  private boolean isIndirect;
  private boolean isAnsweredByStream;
  private PortState port = PortState.UNKNOWN;
  private int expectedNacks;
  private int nacks;
  private boolean isOver;

  /**
   * The dependencies of a probe.
   *
   * @param withPayload whether acks should carry the target's payload, which doubles their size
   */
  public record Services(
      SwimContext context,
      PendingAcks acks,
      PacketSender packetSender,
      StreamTransport streamTransport,
      boolean withPayload) {
    Services withoutPayload() {
      return new Services(context, acks, packetSender, streamTransport, false);
    }
  }

  /**
   * @param onEnd runs after the listener has received the result, even if the listener throws
   */
  Probe(Services services, Member target, Listener listener, Runnable onEnd) {
    this.services = services;
    this.context = services.context;
    this.acks = services.acks;
    this.packetSender = services.packetSender;
    this.target = target;
    this.listener = listener;
    this.onEnd = onEnd;
  }

  /**
   * @param intervalNanos the time limit for the whole probe, including all of its pings
   */
  void start(long intervalNanos) {
    startedNanos = context.timers().nowNanos();
    deadlineNanos = startedNanos + intervalNanos;
    seqNo = acks.register(this);
    timers.add(context.timers().after(intervalNanos, this::expire));
    try {
      ping();
      pingSentNanos = packetSender.lastSentNanos();
    } catch (SendFailedException unreachable) {
      context.errors().sendFailed(target.address(), unreachable);
      sendFailure = unreachable;
      probeIndirectly();
      return;
    } catch (SwimException notSent) {
      end(new Result.NotSent(notSent));
      return;
    }
    long timeout = Math.min(intervalNanos, context.timing().probeTimeout().toNanos());
    timers.add(context.timers().after(timeout, this::probeIndirectly));
  }

  /**
   * If the target is suspect, the packet also carries the suspicion, so that the target can refute
   * at once (Lifeguard's buddy system).
   */
  private void ping() {
    Message.Ping ping = context.pingMessage(seqNo, target.name());
    if (!services.withPayload) {
      ping = ping.withoutPayload();
    }
    if (target.state() == MemberState.ALIVE) {
      packetSender.send(target.address(), ping);
      return;
    }
    String self = context.config().name();
    packetSender.sendWithoutBroadcasts(
        target, ping, new Message.Suspect(target.incarnation(), target.name(), self));
  }

  private void probeIndirectly() {
    isIndirect = true;
    for (Member peer : context.peers().random(context.timing().indirectChecks(), this::canRelay)) {
      boolean supportsNacks = peer.maxProtocol() >= NACK_PROTOCOL;
      if (supportsNacks) {
        expectedNacks++;
      }
      packetSender.attempt(peer.address(), indirectPing(supportsNacks));
    }
    if (target.maxProtocol() >= STREAM_PING_PROTOCOL) {
      pingByStream();
    }
    listener.onOverdue(target);
  }

  private boolean canRelay(Member peer) {
    return peer.state() == MemberState.ALIVE
        && !context.isSelf(peer.name())
        && !peer.name().equals(target.name());
  }

  private Message indirectPing(boolean withNack) {
    Address source = context.config().advertise();
    return new Message.IndirectPing(
        seqNo,
        target.address().ip(),
        target.address().port(),
        target.name(),
        withNack,
        source.ip(),
        source.port(),
        context.config().name());
  }

  /** The TCP ping ends shortly before the probe, so that its outcome is part of the result. */
  private void pingByStream() {
    long margin = context.timing().probeTimeout().toNanos() / STREAM_MARGIN;
    long remaining = deadlineNanos - context.timers().nowNanos() - margin;
    if (remaining > 0) {
      services.streamTransport.exchange(
          target.address(),
          context.pingMessage(seqNo, target.name()),
          Duration.ofNanos(remaining),
          CompletionHandler.of(this::onStreamReply, this::onStreamFailure));
    }
  }

  /**
   * A TCP ack counts only at the end of the probe, because a UDP ack may still arrive until then.
   */
  private void onStreamReply(Message reply) {
    if (reply instanceof Message.Ack ack && ack.seqNo() == seqNo) {
      isAnsweredByStream = true;
    } else {
      onStreamFailure(new SwimException("the reply is not the ack of this ping"));
    }
  }

  private void onStreamFailure(SwimException cause) {
    // Any other error means that something accepted the connection, so the port is open.
    port = cause instanceof ConnectFailedException e ? e.port() : PortState.OPEN;
    context.log(
        Log.Level.DEBUG,
        () ->
            "memberlist: Failed fallback TCP ping: %s at %s: %s"
                .formatted(target.name(), target.address(), cause.getMessage()));
  }

  @Override
  public void onAck(Message.Ack ack, long arrivedNanos) {
    if (isOver) {
      listener.onAckAfterEnd(target);
    } else if (isIndirect) {
      end(new Result.LateAck());
    } else {
      byte[] payload = ack.payload();
      end(new Result.Ack(arrivedNanos - pingSentNanos, payload == null ? new byte[0] : payload));
    }
  }

  @Override
  public void onNack() {
    nacks++;
  }

  private void expire() {
    end(
        isAnsweredByStream
            ? new Result.StreamAck(sendFailure)
            : new Result.NoAck(expectedNacks == 0 ? 1 : Math.max(0, expectedNacks - nacks), port));
  }

  private void end(Result result) {
    Invariant.check(!isOver, "a probe ends once");
    isOver = true;
    if (result instanceof Result.NoAck && context.detection().isExtended()) {
      // A packet may take up to the failure timeout in each direction.
      long patience = 2 * context.detection().failureTimeout().toNanos();
      context.timers().after(patience, () -> acks.forget(seqNo));
    } else {
      acks.forget(seqNo);
    }
    timers.forEach(Timers.ScheduledTask::cancel);
    context.sampleSince("memberlist.probeNode", startedNanos);
    try {
      listener.onResult(target, result);
    } finally {
      onEnd.run();
    }
  }
}
