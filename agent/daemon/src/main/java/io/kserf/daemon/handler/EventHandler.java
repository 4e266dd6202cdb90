package io.kserf.daemon.handler;

import io.kserf.serf.event.HandlerFilter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * An action and the events that trigger it.
 *
 * @param timeout the total time for one run, including retries; zero means no limit
 */
public record EventHandler(HandlerFilter filter, Action action, Duration timeout) {

  /**
   * Parses {@code [FILTER=]SCRIPT}, splitting at the first {@code =}.
   *
   * @throws IllegalArgumentException with Serf's message if the filter is invalid
   */
  public static List<EventHandler> ofScript(String specification, Duration timeout) {
    int equals = specification.indexOf('=');
    String filter = equals < 0 ? "" : specification.substring(0, equals);
    String script = specification.substring(equals + 1);
    return ofFilters(filter, new Action.Script(script), timeout);
  }

  /**
   * Creates one handler for each filter in the comma-separated list, as Serf does.
   *
   * @throws IllegalArgumentException with Serf's message if a filter is invalid
   */
  public static List<EventHandler> ofFilters(String filters, Action action, Duration timeout) {
    var handlers = new ArrayList<EventHandler>();
    for (HandlerFilter filter : HandlerFilter.parseList(filters)) {
      handlers.add(new EventHandler(filter, action, timeout));
      if (!filter.isValid()) {
        throw new IllegalArgumentException("Invalid event script: " + handlers.getLast());
      }
    }
    return handlers;
  }

  @Override
  public String toString() {
    return "Event '%s' invoking '%s'".formatted(filter, action);
  }
}
