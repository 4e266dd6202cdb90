package io.kserf.daemon.handler;

import io.kserf.serf.ClusterEvent;
import io.kserf.serf.FailureCause;
import io.kserf.serf.MemberStatus;
import io.kserf.serf.SerfException;
import io.kserf.serf.SerfMember;
import io.kserf.swim.Address;
import io.kserf.swim.Telemetry;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * Starts event handlers as an agent does, creates events for them, and records logs, answers and
 * metrics.
 */
final class HandlerFixture {
  static final SerfMember SELF = member("self", 9, Map.of("role", "web"));

  final List<String> logged = new CopyOnWriteArrayList<>();
  final List<String> answers = new CopyOnWriteArrayList<>();
  final Map<String, Long> counted = new ConcurrentHashMap<>();

  static SerfMember member(String name, int host, Map<String, String> tags) {
    return new SerfMember(
        name,
        Address.ipv4(127, 0, 60, host, 7946),
        tags,
        MemberStatus.ALIVE,
        FailureCause.UNKNOWN,
        new SerfMember.Versions(1, 5, 2, 2, 5, 5));
  }

  static EventHandler handler(String filter, Action action, Duration timeout) {
    return EventHandler.ofFilters(filter, action, timeout).getFirst();
  }

  /** Starts these handlers. */
  EventHandlers start(List<EventHandler> configured) {
    return start(SELF, configured);
  }

  private EventHandlers start(SerfMember self, List<EventHandler> configured) {
    var handlers =
        new EventHandlers(
            configured,
            () -> self,
            (level, message) -> logged.add(level + " " + message.get()),
            new Counting());
    handlers.start();
    return handlers;
  }

  EventHandlers scripts(String... specifications) {
    return scriptsOf(SELF, specifications);
  }

  /** Starts scripts for an agent that is this member. */
  EventHandlers scriptsOf(SerfMember self, String... specifications) {
    return start(
        self,
        List.of(specifications).stream()
            .flatMap(each -> EventHandler.ofScript(each, Duration.ZERO).stream())
            .toList());
  }

  static ClusterEvent.User user(String name, String payload) {
    return new ClusterEvent.User(3, name, bytes(payload), true);
  }

  /** A query that accepts one response. */
  ClusterEvent.Query query(String name, String payload) {
    return new ClusterEvent.Query(
        7,
        name,
        bytes(payload),
        0,
        answer -> {
          if (!answers.isEmpty()) {
            throw new SerfException("response already sent");
          }
          answers.add(new String(answer, StandardCharsets.UTF_8));
        });
  }

  static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  private final class Counting implements Telemetry {
    @Override
    public void count(String name, long by) {
      counted.merge(name, by, Long::sum);
    }

    @Override
    public void sample(String name, double value) {
      count(name, 1);
    }

    @Override
    public void gauge(String name, double value) {}
  }
}
