package io.kserf.serf.event;

import io.kserf.serf.ClusterEvent;
import io.kserf.serf.ClusterEvent.Members;
import io.kserf.serf.SerfMember;
import io.kserf.serf.runtime.SerfContext;
import io.kserf.swim.runtime.Timers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Collects events and delivers only the latest of them. The first event opens a window, which
 * closes after the quantum or after a quiet period, whichever comes first.
 */
abstract class Coalescer<E extends ClusterEvent> {
  // The values of Serf's agent. Serf's library leaves both to the application.
  private static final Duration QUANTUM = Duration.ofSeconds(3);
  private static final Duration QUIET_PERIOD = Duration.ofSeconds(1);

  private final SerfContext context;
  private final Consumer<ClusterEvent> receiver;
  private Timers.@Nullable ScheduledTask quantumTimer;
  private Timers.@Nullable ScheduledTask quietTimer;

  Coalescer(SerfContext context, Consumer<ClusterEvent> receiver) {
    this.context = context;
    this.receiver = receiver;
  }

  abstract void collect(E event);

  /** Returns the events to deliver, and starts an empty collection. */
  abstract List<E> drain();

  final void add(E event) {
    collect(event);
    if (quantumTimer == null) {
      quantumTimer = context.after(QUANTUM, this::flush);
    }
    if (quietTimer != null) {
      quietTimer.cancel();
    }
    quietTimer = context.after(QUIET_PERIOD, this::flush);
  }

  /** Closes the window, if one is open, and delivers its events. */
  final void flush() {
    if (quantumTimer != null && quietTimer != null) {
      quantumTimer.cancel();
      quietTimer.cancel();
      quantumTimer = null;
      drain().forEach(receiver);
    }
  }

  /**
   * Delivers the last change of each member, unless it is of the same kind as the change that was
   * delivered before. Members with the same kind of change share one event.
   */
  static final class OfMembers extends Coalescer<Members> {
    private Map<String, Change> latest = new LinkedHashMap<>();
    private final Map<String, Members.Kind> delivered = new HashMap<>();

    private record Change(Members.Kind kind, SerfMember member) {}

    OfMembers(SerfContext context, Consumer<ClusterEvent> receiver) {
      super(context, receiver);
    }

    @Override
    void collect(Members event) {
      event
          .members()
          .forEach(member -> latest.put(member.name(), new Change(event.kind(), member)));
    }

    @Override
    List<Members> drain() {
      var byKind = new EnumMap<Members.Kind, List<SerfMember>>(Members.Kind.class);
      for (Change change : latest.values()) {
        if (recordDelivery(change.member.name(), change.kind)) {
          byKind.computeIfAbsent(change.kind, _ -> new ArrayList<>()).add(change.member);
        }
      }
      // Clearing the map would keep a table large enough for the whole cluster.
      latest = new LinkedHashMap<>();
      return byKind.entrySet().stream()
          .map(entry -> new Members(entry.getKey(), List.copyOf(entry.getValue())))
          .toList();
    }

    /** An update is always delivered, because the tags may differ. */
    private boolean recordDelivery(String name, Members.Kind kind) {
      Members.Kind previous =
          kind == Members.Kind.REAP ? delivered.remove(name) : delivered.put(name, kind);
      return kind != previous || kind == Members.Kind.UPDATE;
    }
  }

  /** Delivers, for each name, only the user events with the highest Lamport time. */
  static final class OfUserEvents extends Coalescer<ClusterEvent.User> {
    private final Map<String, List<ClusterEvent.User>> latest = new LinkedHashMap<>();

    OfUserEvents(SerfContext context, Consumer<ClusterEvent> receiver) {
      super(context, receiver);
    }

    @Override
    void collect(ClusterEvent.User event) {
      List<ClusterEvent.User> kept = latest.computeIfAbsent(event.name(), _ -> new ArrayList<>());
      if (!kept.isEmpty() && kept.getFirst().lamportTime() < event.lamportTime()) {
        kept.clear();
      }
      if (kept.isEmpty() || kept.getFirst().lamportTime() == event.lamportTime()) {
        kept.add(event);
      }
    }

    @Override
    List<ClusterEvent.User> drain() {
      List<ClusterEvent.User> events = latest.values().stream().flatMap(List::stream).toList();
      latest.clear();
      return events;
    }
  }
}
