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
 * Answers pings, and relays indirect pings. Pings from unknown addresses are answered, too: a new
 * member may send some before gossip has announced it. But such an address gets no more than {@link
 * AmplificationLimiter} allows, as forged packets can name a victim's address.
 */
public final class PingResponder {
  /** The most relayed pings at once. Each lasts for the probe timeout at most. */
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

  /** The ack carries the delegate's payload, for the member that measures the round trip. */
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
   * Whether the ping is meant for this member. An ack to a ping for another name would make that
   * member look alive.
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
   * Whether this member has sent the ping itself. That happens when it looks for another member
   * with its name, see {@link StreamTransport#verifyName}, at an address that it had before a
   * restart and that still leads to its host.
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

  /** The source address that the ping names, if it is valid; else that of the packet. */
  private static Address replyAddress(
      Address packetSource, byte @Nullable [] claimedIp, int claimedPort) {
    if (claimedIp == null) {
      return packetSource;
    }
    Address source = Address.of(claimedIp, claimedPort);
    return source.isDialable() ? source : packetSource;
  }

  /** One ping on behalf of another member. */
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
     * Serf's members send it after the probe timeout. But then the requester's probe is over with
     * the settings of most profiles, and it takes itself for cut off.
     */
    private long nackDelay(long probeTimeout) {
      return context.detection().isExtended() ? probeTimeout * 4 / 5 : probeTimeout;
    }

    void ping(Address target) {
      packetSender.reply(target, request.node(), context.pingMessage(seqNo, request.node()));
    }

    /** Without payload: it is of use only for the round trip of a direct ping. */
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
