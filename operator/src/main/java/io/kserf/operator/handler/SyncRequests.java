package io.kserf.operator.handler;

import io.kserf.rpc.protocol.HandlerSync;
import io.kserf.rpc.protocol.RpcRequest;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.TreeMap;
import java.util.random.RandomGenerator;

/**
 * Shares the endpoints, messages and bytes of a request to an agent, so that no namespace or pod
 * can displace another. A message that does not fit waits in the operator for a later request.
 * Pure.
 */
final class SyncRequests {
  private static final int MAX_MESSAGES_PER_ENDPOINT = 32;

  /** An agent accepts a request of 1 MiB, and the largest endpoints take 640 KiB of it. */
  private static final int MAX_MESSAGE_BYTES = 384 << 10;

  /** An upper bound for an encoded message without its name, payload and endpoints. */
  private static final int ENVELOPE_BYTES = 224;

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
   * Builds a request with the oldest unfinished messages of each endpoint.
   *
   * @param deliveries in the order in which the endpoints must receive them
   * @param random varies the order of the endpoints, because stuck pods would otherwise fill every
   *     request with the same messages
   */
  static RpcRequest.SyncHandlers of(
      String node,
      List<HandlerSync.Endpoint> endpoints,
      List<Delivery> deliveries,
      Instant now,
      RandomGenerator random) {
    var windows = new HashMap<String, Window>();
    windows.put(HandlerSync.SCRIPTS, new Window(HandlerSync.SCRIPTS, ""));
    for (var endpoint : endpoints) {
      var namespace = endpoint.pod().substring(0, endpoint.pod().indexOf('/'));
      windows.put(endpoint.id(), new Window(endpoint.id(), namespace));
    }

    var selection = new Selection();
    boolean hasRoomForGossip = true;
    for (var delivery : deliveries) {
      if (!delivery.timeLeft(now).isPositive()) {
        continue;
      }
      // A new gossiped message bypasses the window. Otherwise gossip, which keeps no order, would
      // decide its place in the pod's queue.
      boolean isNewGossip = delivery.message().namespace().isEmpty() && !delivery.hasTried(node);
      for (var id : delivery.pendingOn(node).toList()) {
        if (!(windows.get(id) instanceof Window window)) {
          continue;
        }
        if (!isNewGossip) {
          window.offer(delivery);
        } else if (hasRoomForGossip) {
          hasRoomForGossip = selection.add(delivery, id);
        }
      }
    }
    var shuffled = new ArrayList<>(windows.values());
    Collections.shuffle(shuffled, random);
    takeTurns(shuffled, selection);

    var messages = new ArrayList<HandlerSync.Delivery>();
    for (var delivery : deliveries) {
      if (selection.endpoints.get(delivery) instanceof List<String> ids) {
        messages.add(new HandlerSync.Delivery(delivery.message(), delivery.timeLeft(now), ids));
      }
    }
    return new RpcRequest.SyncHandlers(endpoints, messages);
  }

  /**
   * The namespace that has used the fewest bytes adds the next message, and its endpoints take
   * turns. An endpoint whose message does not fit gets no later message, which keeps the order.
   */
  private static void takeTurns(List<Window> windows, Selection selection) {
    var byNamespace = new LinkedHashMap<String, Share>();
    for (var window : windows) {
      byNamespace.computeIfAbsent(window.namespace, _ -> new Share()).windows.add(window);
    }
    var shares = new PriorityQueue<Share>(Comparator.comparingInt(share -> share.bytes));
    shares.addAll(byNamespace.values());
    while (!shares.isEmpty()) {
      var share = shares.remove();
      var window = share.windows.remove();
      int before = selection.bytes;
      if (!window.messages.isEmpty() && selection.add(window.messages.remove(), window.endpoint)) {
        share.bytes += selection.bytes - before;
        share.windows.add(window);
      }
      if (!share.windows.isEmpty()) {
        shares.add(share);
      }
    }
  }

  /** The oldest unfinished messages of an endpoint, as many as its queue at the agent can hold. */
  private static final class Window {
    final String endpoint;
    final String namespace;
    final Queue<Delivery> messages = new ArrayDeque<>();

    /** Messages that did not fit also count, so that a smaller message cannot overtake them. */
    private long offeredBytes;

    Window(String endpoint, String namespace) {
      this.endpoint = endpoint;
      this.namespace = namespace;
    }

    void offer(Delivery delivery) {
      offeredBytes += delivery.message().contentBytes();
      if (offeredBytes <= HandlerSync.MAX_ENDPOINT_BYTES
          && messages.size() < MAX_MESSAGES_PER_ENDPOINT) {
        messages.add(delivery);
      }
    }
  }

  /** The endpoints of a namespace that wait for their turn, and the bytes that it has used. */
  private static final class Share {
    final Queue<Window> windows = new ArrayDeque<>();
    int bytes;
  }

  /** The messages of a request. A message is encoded once, however many endpoints receive it. */
  private static final class Selection {
    final Map<Delivery, List<String>> endpoints = new HashMap<>();
    int bytes;

    /** Returns false, and adds nothing, if the request has no room. */
    boolean add(Delivery delivery, String endpoint) {
      boolean isNew = !endpoints.containsKey(delivery);
      int added = endpoint.length() + 1;
      if (isNew) {
        added += ENVELOPE_BYTES + delivery.message().contentBytes();
      }
      if (bytes + added > MAX_MESSAGE_BYTES
          || (isNew && endpoints.size() == HandlerSync.MAX_ENTRIES)) {
        return false;
      }
      bytes += added;
      endpoints.computeIfAbsent(delivery, _ -> new ArrayList<>()).add(endpoint);
      return true;
    }
  }
}
