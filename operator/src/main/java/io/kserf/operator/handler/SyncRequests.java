package io.kserf.operator.handler;

import io.kserf.rpc.protocol.HandlerSync;
import io.kserf.rpc.protocol.RpcRequest;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Shares the {@link HandlerSync#MAX_ENTRIES} endpoints and messages of a request to an agent, so
 * that no namespace or pod can displace another. Pure.
 */
final class SyncRequests {
  private static final int MAX_MESSAGES_PER_ENDPOINT = 32;

  private SyncRequests() {}

  /**
   * Sorts the receivers that have an address. The namespaces take turns. Within a namespace the
   * oldest handlers come first, so that a new handler cannot displace them.
   */
  static List<Receiver> byPriority(Collection<Receiver> receivers) {
    var byAge =
        receivers.stream()
            .filter(Receiver::hasAddress)
            .sorted(
                Comparator.comparing((Receiver receiver) -> receiver.handler().createdAt())
                    .thenComparing(Receiver::id))
            .toList();
    var counts = new HashMap<String, Integer>();
    var byTurn = new TreeMap<Integer, List<Receiver>>();
    for (var receiver : byAge) {
      int turn = counts.merge(receiver.pod().namespace(), 1, Integer::sum);
      byTurn.computeIfAbsent(turn, _ -> new ArrayList<>()).add(receiver);
    }
    return byTurn.values().stream().flatMap(List::stream).toList();
  }

  /**
   * If the messages do not fit, each endpoint gets fewer, so that stuck pods leave room for others.
   */
  static RpcRequest.SyncHandlers of(
      String node, List<HandlerSync.Endpoint> endpoints, List<Delivery> deliveries, Instant now) {
    for (int limit = MAX_MESSAGES_PER_ENDPOINT; ; limit /= 2) {
      var messages = messagesFor(node, endpoints, deliveries, limit, now);
      if (limit == 1 || messages.size() <= HandlerSync.MAX_ENTRIES) {
        return new RpcRequest.SyncHandlers(
            endpoints, messages.stream().limit(HandlerSync.MAX_ENTRIES).toList());
      }
    }
  }

  /**
   * The oldest unfinished messages of each endpoint. A new gossiped message is sent regardless of
   * the limit: otherwise gossip, which keeps no order, would decide its place in the pod's queue.
   */
  private static List<HandlerSync.Delivery> messagesFor(
      String node,
      List<HandlerSync.Endpoint> endpoints,
      List<Delivery> deliveries,
      int limit,
      Instant now) {
    var room = new HashMap<String, Integer>(Map.of(HandlerSync.SCRIPTS, limit));
    endpoints.forEach(endpoint -> room.put(endpoint.id(), limit));
    var messages = new ArrayList<HandlerSync.Delivery>();

    for (var delivery : deliveries) {
      var timeLeft = delivery.timeLeft(now);
      boolean isNewGossip = delivery.message().namespace().isEmpty() && !delivery.hasTried(node);
      var pending =
          delivery
              .pendingOn(node)
              .filter(id -> room.get(id) instanceof Integer left && (left > 0 || isNewGossip))
              .toList();
      if (timeLeft.isPositive() && !pending.isEmpty()) {
        pending.forEach(id -> room.merge(id, -1, Integer::sum));
        messages.add(new HandlerSync.Delivery(delivery.message(), timeLeft, pending));
      }
    }
    return messages;
  }
}
