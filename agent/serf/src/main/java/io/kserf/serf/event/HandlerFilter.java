package io.kserf.serf.event;

import io.kserf.serf.ClusterEvent;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Which events are wanted, as in handler specifications and in the type of an RPC stream.
 *
 * @param event an event's text, or {@code *} for all events that Serf has. Handlers and clients
 *     that were written for Serf do not expect others
 * @param name the name that a user event or query must have; empty for any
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
   * A list separated by commas; empty means all events. Blanks count, as in Serf. Check with {@link
   * #isValid()} whether an element is an existing event.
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

  /** As a user writes it: {@code member-join}, {@code user:deploy}. */
  @Override
  public String toString() {
    return name.isEmpty() ? event : event + ":" + name;
  }
}
