package io.kserf.examples;

import io.kserf.node.Serf;
import io.kserf.node.SerfConfig;
import io.kserf.serf.ClusterEvent;
import io.kserf.serf.ClusterEvent.Members.Kind;
import io.kserf.serf.SerfMember;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Runs an action for each failed member, for example to fence it, move its work or alert someone.
 *
 * <p>A member on a flapping network fails and rejoins repeatedly. The action therefore waits for a
 * grace period, and is cancelled if the member returns in time. A member that leaves gracefully
 * does not trigger the action.
 */
public final class FailureHandler implements AutoCloseable {
  private static final System.Logger LOG = System.getLogger(FailureHandler.class.getName());

  private final Duration grace;
  private final Consumer<SerfMember> action;
  private final Map<String, Long> waiting = new ConcurrentHashMap<>();
  private final ScheduledExecutorService scheduler =
      Executors.newSingleThreadScheduledExecutor(Thread.ofVirtual().factory());

  private FailureHandler(Duration grace, Consumer<SerfMember> action) {
    this.grace = grace;
    this.action = action;
  }

  /**
   * Runs {@code action} for each member that fails from now on and stays failed for {@code grace}.
   * The action runs for one member at a time, and may block.
   */
  public static FailureHandler start(Serf serf, Duration grace, Consumer<SerfMember> action) {
    var handler = new FailureHandler(grace, action);
    serf.events().subscribe(handler::onEvent);
    return handler;
  }

  private void onEvent(ClusterEvent event) {
    if (event instanceof ClusterEvent.Members(Kind kind, List<SerfMember> members)) {
      for (SerfMember member : members) {
        if (kind == Kind.FAILED) {
          watch(member, System.nanoTime());
        } else {
          waiting.remove(member.name());
        }
      }
    }
  }

  /** The timestamp distinguishes this failure from other failures of the same member. */
  private void watch(SerfMember member, long failedAt) {
    waiting.put(member.name(), failedAt);
    scheduler.schedule(
        () -> {
          if (waiting.remove(member.name(), failedAt)) {
            act(member);
          }
        },
        grace.toMillis(),
        TimeUnit.MILLISECONDS);
  }

  private void act(SerfMember member) {
    try {
      action.accept(member);
    } catch (RuntimeException e) {
      LOG.log(Level.ERROR, "the action failed for " + member.name(), e);
    }
  }

  /** Returns the names of the failed members that are still in their grace period. */
  public Set<String> waiting() {
    return Set.copyOf(waiting.keySet());
  }

  /** Cancels the pending actions. */
  @Override
  public void close() {
    scheduler.shutdownNow();
  }

  /** Prints members that have been down for 30 seconds. Arguments: {@code NAME BIND SEED}. */
  public static void main(String[] args) {
    Duration grace = Duration.ofSeconds(30);
    try (Serf serf = Serf.create(SerfConfig.lan().name(args[0]).bind(args[1]));
        var _ = start(serf, grace, failed -> System.out.println("gone: " + failed.name()))) {
      serf.join(List.of(args[2]));
      serf.awaitStop();
    }
  }
}
