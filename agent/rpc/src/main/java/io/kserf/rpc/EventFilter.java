package io.kserf.rpc;

import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** The filter that selects the events of a stream. */
final class EventFilter {
  private static final String RAW_PREFIX = "raw:";
  private static final Set<String> REACHABILITY = Set.of("member-unreachable", "member-reachable");

  private EventFilter() {}

  /**
   * The requests to try for these events, in this order. HashiCorp's agents support neither {@code
   * raw:}, for events before they are coalesced, nor the events about reachability.
   */
  static List<RpcRequest.StreamEvents> requests(String filter) {
    String events = filter.startsWith(RAW_PREFIX) ? filter.substring(RAW_PREFIX.length()) : filter;
    List<String> known =
        Arrays.stream(events.split(",", -1))
            .filter(event -> !REACHABILITY.contains(event))
            .toList();
    // An empty filter would select all events.
    String fallback = known.isEmpty() ? filter : String.join(",", known);
    return Stream.of(filter, fallback).distinct().map(RpcRequest.StreamEvents::new).toList();
  }

  /** Whether an agent refuses a stream because it does not support the filter. */
  static boolean isUnknown(RpcException refusal) {
    return refusal.refused() && refusal.reason().equals("Invalid event filter");
  }
}
