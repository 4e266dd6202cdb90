package io.kserf.swim.probe;

import io.kserf.swim.Address;
import io.kserf.swim.MalformedMessageException;
import io.kserf.swim.gossip.AmplificationLimiter;
import io.kserf.swim.gossip.PacketSender;
import io.kserf.swim.runtime.StreamTransport;
import io.kserf.swim.runtime.SwimContext;
import io.kserf.swim.runtime.Timers;
import io.kserf.swim.wire.Message;
import io.kserf.swim.wire.Message.IndirectPing;
import io.kserf.swim.wire.Message.Ping;
import org.jspecify.annotations.Nullable;

/**
 * Answers pings and relays indirect pings. Pings from unknown addresses are also answered, because
 * a new member can send them before gossip has announced it. Forged packets can name a victim's
 * address, so {@link AmplificationLimiter} limits these replies.
 */
public final class PingResponder {
  /** The maximum number of concurrent relayed pings. Each lasts at most the probe timeout. */
  private static final int MAX_RELAYS = 4096;

  private final SwimContext context;
  private final PendingAcks acks;
  private final PacketSender packetSender;
  private int activeRelays;

  public PingResponder(SwimContext context, PendingAcks acks, PacketSender packetSender) {
    this.context = context;
    this.acks = acks;
    this.packetSender = packetSender;
  }

  /**
   * Answers a ping. The ack carries the delegate's payload for the member that measures the round
   * trip.
   */
  public void onPing(Address from, Ping ping) {
    if (!isForUs(ping, from)) {
      return;
    }
    byte[] payload = ping.noPayload() ? new byte[0] : context.delegate().ackPayload();
    packetSender.reply(
        replyAddress(from, ping.sourceAddr(), ping.sourcePort()),
        ping.sourceNode(),
        new Message.Ack(ping.seqNo(), payload.length == 0 ? null : payload));
  }

  /**
   * Returns whether the ping is meant for this member. Acknowledging a ping for another name would
   * make that member appear alive.
   */
  public boolean isForUs(Ping ping, Address from) {
    boolean forUs = ping.node().isEmpty() || context.isSelf(ping.node());
    if (!forUs) {
      context
          .errors()
          .wrongTarget(
              () ->
                  "memberlist: Got ping for unexpected node '%s' from=%s (did a member change its name or address?)"
                      .formatted(ping.node(), from));
    }
    return forUs;
  }

  /**
   * Returns whether this member sent the ping itself. This happens when {@link
   * StreamTransport#verifyName} looks for another member with the same name at an address that this
   * member had before a restart, and that still leads to its host.
   */
  public boolean isOwn(Ping ping) {
    return context.isSelf(ping.sourceNode())
        && ping.sourceAddr() != null
        && Address.of(ping.sourceAddr(), ping.sourcePort())
            .isSameEndpoint(context.config().advertise());
  }

  public void onIndirectPing(Address from, IndirectPing request) {
    byte[] ip = request.target();
    Address target =
        Address.of(ip == null ? new byte[0] : ip, context.portOrDefault(request.port()));
    if (!target.isDialable()) {
      throw new MalformedMessageException("indirect ping of '" + request.node() + "' at " + target);
    }
    if (activeRelays == MAX_RELAYS) {
      context
          .errors()
          .overloaded(
              () -> "memberlist: dropped an indirect ping from " + from + ": too many at once");
      return;
    }
    new Relay(replyAddress(from, request.sourceAddr(), request.sourcePort()), request).ping(target);
  }

  /** Returns the source address stated in the ping if it is valid, or else the packet's source. */
  private static Address replyAddress(
      Address packetSource, byte @Nullable [] claimedIp, int claimedPort) {
    if (claimedIp == null) {
      return packetSource;
    }
    Address source = Address.of(claimedIp, claimedPort);
    return source.isDialable() ? source : packetSource;
  }

  /** A ping that is sent on behalf of another member. */
  private final class Relay implements PendingAcks.Waiter {
    private final Address requester;
    private final IndirectPing request;
    private final long seqNo;
    private final Timers.ScheduledTask nackTimer;
    private final Timers.ScheduledTask timeout;

    Relay(Address requester, IndirectPing request) {
      this.requester = requester;
      this.request = request;
      this.seqNo = acks.register(this);
      long probeTimeout = context.timing().probeTimeout().toNanos();
      this.nackTimer = context.timers().after(nackDelay(probeTimeout), this::sendNack);
      this.timeout = context.timers().after(probeTimeout, this::onTimeout);
      activeRelays++;
    }

    /**
     * Serf sends the nack after the full probe timeout. With most profiles, the requester's probe
     * has ended by then, so the requester wrongly concludes that it is disconnected.
     */
    private long nackDelay(long probeTimeout) {
      return context.detection().isExtended() ? probeTimeout * 4 / 5 : probeTimeout;
    }

    void ping(Address target) {
      packetSender.reply(target, request.node(), context.pingMessage(seqNo, request.node()));
    }

    /** Forwards the ack without its payload, which is only useful for a direct ping. */
    @Override
    public void onAck(Message.Ack ack, long arrivedNanos) {
      activeRelays--;
      nackTimer.cancel();
      timeout.cancel();
      packetSender.reply(requester, request.sourceNode(), new Message.Ack(request.seqNo(), null));
    }

    private void onTimeout() {
      activeRelays--;
      acks.forget(seqNo);
    }

    private void sendNack() {
      if (request.nack()) {
        packetSender.reply(requester, request.sourceNode(), new Message.Nack(request.seqNo()));
      }
    }
  }
}
