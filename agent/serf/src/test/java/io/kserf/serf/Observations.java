package io.kserf.serf;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.kserf.serf.runtime.SerfListener;
import io.kserf.swim.Log;
import io.kserf.swim.Telemetry;
import io.kserf.swim.runtime.CompletionHandler;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Records everything that an instance reports to its shell. */
public final class Observations implements SerfListener, Log, Telemetry {
  public final List<ClusterEvent> raw = new ArrayList<>();
  public final List<ClusterEvent> events = new ArrayList<>();
  public final List<String> log = new ArrayList<>();
  public final Map<String, Long> counters = new HashMap<>();
  public final Map<String, List<Double>> samples = new HashMap<>();
  public final List<String> lostConflicts = new ArrayList<>();
  public final List<List<byte[]>> savedKeys = new ArrayList<>();
  public int memberChanges;

  /** Simulates writes to the keyring file. By default, each write completes immediately. */
  public Consumer<CompletionHandler<Void>> disk = CompletionHandler::succeed;

  @Override
  public void onRawEvent(ClusterEvent event) {
    raw.add(event);
  }

  @Override
  public void onEvent(ClusterEvent event) {
    events.add(event);
  }

  @Override
  public void onMembersChanged() {
    memberChanges++;
  }

  @Override
  public void saveKeys(List<byte[]> keys, CompletionHandler<Void> done) {
    savedKeys.add(keys);
    disk.accept(done);
  }

  @Override
  public void onNameConflictLost(String reason) {
    lostConflicts.add(reason);
  }

  @Override
  public void log(Level level, Supplier<String> message) {
    log.add("[" + level + "] " + message.get());
  }

  @Override
  public void count(String name, long by) {
    counters.merge(name, by, Long::sum);
  }

  @Override
  public void sample(String name, double value) {
    samples.computeIfAbsent(name, key -> new ArrayList<>()).add(value);
  }

  @Override
  public void gauge(String name, double value) {}

  /** Returns the member events in the format {@code member-join a b}. */
  public List<String> memberEvents() {
    return describe(events);
  }

  public List<String> rawMemberEvents() {
    return describe(raw);
  }

  private static List<String> describe(List<ClusterEvent> events) {
    var texts = new ArrayList<String>();
    for (ClusterEvent event : events) {
      if (event instanceof ClusterEvent.Members(var kind, var members)) {
        var text = new StringBuilder(kind.text());
        members.forEach(member -> text.append(' ').append(member.name()));
        texts.add(text.toString());
      }
    }
    return texts;
  }

  /** Returns the user events in the format {@code name@time=payload}. */
  public List<String> userEvents() {
    var texts = new ArrayList<String>();
    for (ClusterEvent event : events) {
      if (event instanceof ClusterEvent.User user) {
        texts.add(user.name() + "@" + user.lamportTime() + "=" + new String(user.payload(), UTF_8));
      }
    }
    return texts;
  }

  public List<ClusterEvent.Query> queries() {
    return events.stream()
        .filter(ClusterEvent.Query.class::isInstance)
        .map(ClusterEvent.Query.class::cast)
        .toList();
  }

  public ClusterEvent.Query firstQuery() {
    return queries().getFirst();
  }
}
