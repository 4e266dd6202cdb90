package io.kserf.serf.event;

import io.kserf.serf.ClusterEvent;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Selects events, in the syntax of event handler specifications and RPC stream types.
 *
 * @param event an event type, or {@code *} for all types that Serf has. Kserf's additional types
 *     must be named, because handlers and clients written for Serf do not expect them
 * @param name the required name of a user event or query; empty for any name
 */
public record HandlerFilter(String event, String name) {
  private static final String ALL = "*";
  private static final String USER = "user";
  private static final String QUERY = "query";

  private static final Set<String> EVENTS =
      Stream.concat(
              Arrays.stream(ClusterEvent.Members.Kind.values())
                  .map(ClusterEvent.Members.Kind::text),
              Stream.of(USER, QUERY, ALL))
          .collect(Collectors.toUnmodifiableSet());

  /**
   * Parses a comma-separated list. An empty text selects all events. As in Serf, spaces are
   * significant. Use {@link #isValid()} to check that each element names an event type.
   */
  public static List<HandlerFilter> parseList(String text) {
    if (text.isEmpty()) {
      return List.of(new HandlerFilter(ALL, ""));
    }
    var filters = new ArrayList<HandlerFilter>();
    for (String element : text.split(",", -1)) {
      filters.add(parse(element));
    }
    return filters;
  }

  private static HandlerFilter parse(String element) {
    for (String named : List.of(USER, QUERY)) {
      if (element.startsWith(named + ":")) {
        return new HandlerFilter(named, element.substring(named.length() + 1));
      }
    }
    return new HandlerFilter(element, "");
  }

  public boolean isValid() {
    return EVENTS.contains(event);
  }

  public boolean matches(ClusterEvent candidate) {
    return switch (candidate) {
      case ClusterEvent.Members(var kind, _) when kind.isReachability() ->
          event.equals(kind.text());
      case ClusterEvent.Members members -> matches(members.kind().text(), "");
      case ClusterEvent.User user -> matchesUserEvent(user.name());
      case ClusterEvent.Query query -> matchesQuery(query.name());
    };
  }

  public boolean matchesUserEvent(String eventName) {
    return matches(USER, eventName);
  }

  public boolean matchesQuery(String queryName) {
    return matches(QUERY, queryName);
  }

  private boolean matches(String candidateEvent, String candidateName) {
    return event.equals(ALL)
        || (event.equals(candidateEvent) && (name.isEmpty() || name.equals(candidateName)));
  }

  /** Returns the filter as a user writes it, such as {@code member-join} or {@code user:deploy}. */
  @Override
  public String toString() {
    return name.isEmpty() ? event : event + ":" + name;
  }
}
