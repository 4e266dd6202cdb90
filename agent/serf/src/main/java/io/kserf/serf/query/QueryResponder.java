package io.kserf.serf.query;

import io.kserf.serf.MemberStatus;
import io.kserf.serf.SerfException;
import io.kserf.serf.membership.SerfMemberTable;
import io.kserf.serf.runtime.SerfContext;
import io.kserf.serf.wire.QueryMessage;
import io.kserf.serf.wire.QueryResponse;
import io.kserf.serf.wire.RelayMessage;
import io.kserf.swim.Address;
import io.kserf.swim.Log;
import io.kserf.swim.SwimException;
import io.kserf.swim.instance.Swim;
import io.kserf.swim.runtime.RateLimitedLog;
import io.kserf.swim.table.Member;

/**
 * Sends acks and responses to the sender of a query. They go directly and, in case the direct path
 * is broken, through as many relays as the query requests. The destination comes from the message
 * and could be the victim of a reflection attack, so traffic to non-members is limited.
 */
public final class QueryResponder {
  /** The first memberlist protocol version that supports relays. */
  private static final int MIN_RELAY_PROTOCOL = 5;

  private final SerfContext context;
  private final SerfMemberTable table;
  private final Swim swim;
  private final RateLimitedLog droppedReplies;

  public QueryResponder(SerfContext context, SerfMemberTable table, Swim swim) {
    this.context = context;
    this.table = table;
    this.swim = swim;
    this.droppedReplies = context.rateLimitedLog(Log.Level.WARN);
  }

  /**
   * @throws SwimException if the query contains no usable address, or sending fails
   * @throws SerfException if the response was sent directly but is too large to be relayed
   */
  void send(QueryMessage query, QueryResponse response) {
    byte[] ip = query.addr() == null ? new byte[0] : query.addr();
    byte[] message = response.encode();
    Address source = requireDialable(ip, query.port());
    if (!reserveReply(source, query.sourceNode(), message)) {
      return;
    }
    swim.sendUser(source, message);
    if (query.relayFactor() > 0 && table.size() > query.relayFactor()) {
      relay(new RelayMessage(ip, query.port(), "", query.sourceNode(), message), query, source);
    }
  }

  private boolean reserveReply(Address to, String name, byte[] message) {
    boolean isAllowed = swim.reserveReply(to, name, message.length);
    if (!isAllowed) {
      context.count("serf.query_unanswered");
      droppedReplies.log(
          () ->
              "serf: Dropped a query response to %s, which is not a member and has sent too many queries (if packets are forged, set an encryption key)"
                  .formatted(to));
    }
    return isAllowed;
  }

  private void relay(RelayMessage relay, QueryMessage query, Address source) {
    byte[] message = relay.encode();
    if (message.length > context.settings().queryResponseSizeLimit()) {
      throw new SerfException(
          "relayed response exceeds limit of "
              + context.settings().queryResponseSizeLimit()
              + " bytes");
    }
    for (Member member : swim.randomPeers(query.relayFactor(), this::canRelay)) {
      if (reserveReply(source, query.sourceNode(), message)) {
        swim.sendUser(member.address(), message);
      }
    }
  }

  private boolean canRelay(Member member) {
    return table.has(member.name(), MemberStatus.ALIVE)
        && member.maxProtocol() >= MIN_RELAY_PROTOCOL;
  }

  /** Forwards a message that another member relays through this one. */
  public void forward(RelayMessage relay) {
    byte[] ip = relay.ip() == null ? new byte[0] : relay.ip();
    try {
      Address to = requireDialable(ip, relay.port());
      if (reserveReply(to, relay.destName(), relay.inner())) {
        swim.sendUser(to, relay.inner());
      }
    } catch (SwimException e) {
      context.reject(() -> "serf: failed to forward a relayed message: " + e.getMessage());
    }
  }

  private static Address requireDialable(byte[] ip, long port) {
    if (port >= 1 && port <= 65535) {
      Address address = Address.of(ip, (int) port);
      if (address.isDialable()) {
        return address;
      }
    }
    throw new SwimException(
        "an address of %d bytes and port %d cannot be sent to".formatted(ip.length, port));
  }
}
