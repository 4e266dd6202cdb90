package io.kserf.serf.query;

import io.kserf.serf.QueryParams;
import io.kserf.serf.SerfException;
import io.kserf.serf.gossip.BroadcastQueues;
import io.kserf.serf.gossip.LamportClock;
import io.kserf.serf.membership.SerfMemberTable;
import io.kserf.serf.runtime.SerfContext;
import io.kserf.serf.wire.QueryFilter;
import io.kserf.serf.wire.QueryMessage;
import io.kserf.swim.Address;
import io.kserf.swim.SwimConfig;
import io.kserf.swim.instance.Swim;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Sends and receives queries. A local query collects responses until its deadline. A query from
 * another member is rebroadcast once and, if it targets this member, is acknowledged and delivered.
 * Targeted user events are also sent as queries.
 */
public final class Queries {
  /** Serf's own queries start with this prefix. They never reach the application. */
  public static final String PREFIX = "_serf_";

  public static final String PING = PREFIX + "ping";

  /**
   * The payload of a ping that asks which members have problems. HashiCorp's members ignore the
   * payload of a ping, but would log any other internal query and run handlers for a user's query.
   */
  private static final byte[] PROBLEMS = "kserf-problems".getBytes(StandardCharsets.US_ASCII);

  private static final int TIMEOUT_MULT = 16;
  private static final int MIN_PROTOCOL = 4;
  private static final int MAX_RELAY_FACTOR = 255;

  /** How many delivered events are remembered, so that a lost ack can be repeated. */
  private static final int MAX_DELIVERED_EVENTS = 512;

  private final SerfContext context;
  private final SwimConfig swimConfig;
  private final Swim swim;
  private final BroadcastQueues broadcastQueues;
  private final QueryResponder queryResponder;
  private final QueryMatcher matcher;
  private final Consumer<IncomingQuery> receiver;
  private final LamportClock clock = new LamportClock();
  private final QueryRing ring = new QueryRing();
  private final QueryCollectors collectors;
  private final SerfMemberTable table;
  private final SequencedSet<DeliveredEvent> deliveredEvents = new LinkedHashSet<>();
  private long minTime;

  private record DeliveredEvent(long lamportTime, long id) {}

  /**
   * @param table the members to which a targeted event may be retransmitted
   * @param receiver receives the queries that target this member
   */
  public Queries(
      SerfContext context,
      SwimConfig swimConfig,
      Swim swim,
      SerfMemberTable table,
      BroadcastQueues broadcastQueues,
      QueryResponder queryResponder,
      QueryMatcher matcher,
      Consumer<IncomingQuery> receiver) {
    this.context = context;
    this.swimConfig = swimConfig;
    this.swim = swim;
    this.broadcastQueues = broadcastQueues;
    this.queryResponder = queryResponder;
    this.matcher = matcher;
    this.receiver = receiver;
    this.collectors = new QueryCollectors(context);
    this.table = table;
  }

  public static boolean isInternal(String name) {
    return name.startsWith(PREFIX);
  }

  /** Whether a query asks the members that have problems to respond. */
  public static boolean asksForProblems(String name, byte[] payload) {
    return name.equals(PING) && Arrays.equals(payload, PROBLEMS);
  }

  public LamportClock clock() {
    return clock;
  }

  public QueryCollectors collectors() {
    return collectors;
  }

  /** Drops queries older than {@code lamportTime} from now on. */
  public void ignoreBefore(long lamportTime) {
    minTime = Math.max(minTime, lamportTime);
  }

  /**
   * Sends a query to the cluster. {@code listener} receives the responses, possibly starting during
   * this call.
   *
   * @throws SerfException if the query is too large or its parameters are invalid
   */
  public long sendQuery(String name, byte[] payload, QueryParams params, QueryListener listener) {
    return send(name, payload, params, params.requestAck() ? QueryMessage.ACK : 0, listener);
  }

  /**
   * Sends a user event to the members that {@code target} selects. {@code listener} receives their
   * acks.
   *
   * @throws SerfException for the same reasons as {@link #sendQuery}
   */
  public long sendEvent(String name, byte[] payload, QueryParams target, QueryListener listener) {
    return send(name, payload, target, QueryMessage.EVENT | QueryMessage.ACK, listener);
  }

  /** Returns the Lamport time of the query. */
  private long send(
      String name, byte[] payload, QueryParams params, int flags, QueryListener listener) {
    if (swimConfig.protocolCurrent() < MIN_PROTOCOL) {
      throw new SerfException("Feature not supported");
    }
    if (params.relayFactor() < 0 || params.relayFactor() > MAX_RELAY_FACTOR) {
      throw new SerfException(
          "relay factor " + params.relayFactor() + " is not in 0.." + MAX_RELAY_FACTOR);
    }
    Duration timeout = params.timeout().isPositive() ? params.timeout() : defaultTimeout();
    QueryMessage query = compose(name, payload, params, flags, timeout);
    byte[] message = query.encode();
    if (message.length > context.settings().querySizeLimit()) {
      throw new SerfException(
          "%s exceeds limit of %d bytes"
              .formatted(
                  query.isEvent() ? "user event with its targets" : "query",
                  context.settings().querySizeLimit()));
    }
    broadcastQueues.requireFitsPacket("query", message);
    QueryListener collector =
        query.isEvent() ? retransmitUntilAcknowledged(query, timeout, listener) : listener;
    collectors.open(query.lamportTime(), query.id(), timeout, collector);
    receive(query);
    broadcastQueues.addQuery(message);
    return query.lamportTime();
  }

  private QueryListener retransmitUntilAcknowledged(
      QueryMessage event, Duration timeout, QueryListener listener) {
    var retransmitter = new TargetedEventRetransmitter(context, swim, table, event, listener);
    retransmitter.start(
        matcher.forMembers(event), Collections.min(List.of(timeout, defaultTimeout())));
    return retransmitter;
  }

  private QueryMessage compose(
      String name, byte[] payload, QueryParams params, int flags, Duration timeout) {
    Address own = swim.self().address();
    return new QueryMessage(
        clock.time(),
        context.random().nextInt() & Integer.MAX_VALUE,
        own.ip(),
        own.port(),
        swimConfig.name(),
        filtersOf(params),
        flags,
        params.relayFactor(),
        timeout.toNanos(),
        name,
        payload.length == 0 ? null : payload.clone());
  }

  private static @Nullable List<byte[]> filtersOf(QueryParams params) {
    var filters = new ArrayList<byte[]>();
    if (!params.nodes().isEmpty()) {
      filters.add(new QueryFilter.Nodes(params.nodes()).encode());
    }
    Map<String, String> inOrder = new TreeMap<>(params.tags());
    inOrder.forEach(
        (tag, expression) -> filters.add(new QueryFilter.Tag(tag, expression).encode()));
    return filters.isEmpty() ? null : filters;
  }

  /** The default allows gossip to reach all members and the responses to come back. */
  private Duration defaultTimeout() {
    int powersOfTen = (int) Math.ceil(Math.log10(swim.livingCount() + 1.0));
    return swimConfig.timing().gossipInterval().multipliedBy((long) TIMEOUT_MULT * powersOfTen);
  }

  /** Handles a query. Returns whether it is new and should be rebroadcast. */
  public boolean receive(QueryMessage query) {
    clock.witness(query.lamportTime());
    if (query.lamportTime() < minTime) {
      return false;
    }
    if (ring.isForgotten(query.lamportTime())) {
      context.reject(
          () ->
              "serf: received old query %s from time %d (current: %d)"
                  .formatted(query.name(), query.lamportTime(), clock.time()));
      return false;
    }
    if (!ring.remember(query.lamportTime(), query.id())) {
      acknowledgeAgain(query);
      return false;
    }
    context.countNamed("serf.queries", query.name());
    if (matcher.isForThisMember(query)) {
      deliver(query);
    }
    return query.isBroadcast();
  }

  private void deliver(QueryMessage query) {
    var incoming = new IncomingQuery(query, context, queryResponder);
    if (query.wantsAck()) {
      incoming.acknowledge();
    }
    if (query.isEvent()) {
      context.count("serf.events");
      deliveredEvents.addLast(new DeliveredEvent(query.lamportTime(), query.id()));
      if (deliveredEvents.size() > MAX_DELIVERED_EVENTS) {
        deliveredEvents.removeFirst();
      }
    }
    receiver.accept(incoming);
  }

  /**
   * If the sender retransmits an event that was already delivered, the ack must have been lost.
   * Copies that arrive by gossip are normal and are not acknowledged again.
   */
  private void acknowledgeAgain(QueryMessage query) {
    if (query.isEvent()
        && query.wantsAck()
        && !query.isBroadcast()
        && deliveredEvents.contains(new DeliveredEvent(query.lamportTime(), query.id()))) {
      new IncomingQuery(query, context, queryResponder).acknowledge();
    }
  }
}
