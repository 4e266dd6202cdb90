package io.kserf.daemon.mdns;

import io.kserf.serf.SerfException;
import io.kserf.swim.Log;
import io.kserf.swim.Log.Level;
import io.kserf.swim.SwimException;
import io.netty.channel.EventLoop;
import io.netty.util.concurrent.Future;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Joins the addresses that polls discover. Addresses are batched until none has arrived for a short
 * period. Each address is tried only once, and at most {@value #MAX_PEERS} addresses are tried.
 */
final class DiscoveredPeers {
  static final int MAX_PEERS = 4096;

  private static final Duration QUIET_PERIOD = Duration.ofMillis(100);

  private final EventLoop loop;
  private final Executor joiner;
  private final ToIntFunction<List<String>> join;
  private final Log log;
  private final Set<String> seen = new HashSet<>();
  private List<String> waiting = new ArrayList<>();
  private @Nullable Future<?> scheduledJoin;

  /**
   * @param self this agent's own address, which its poll finds as well
   * @param joiner runs the joins one at a time
   * @param join joins the addresses and returns how many answered; blocks
   */
  DiscoveredPeers(
      String self, EventLoop loop, Executor joiner, ToIntFunction<List<String>> join, Log log) {
    seen.add(self);
    this.loop = loop;
    this.joiner = joiner;
    this.join = join;
    this.log = log;
  }

  /** Must be called on the event loop. */
  void add(String address) {
    if (seen.size() >= MAX_PEERS || !seen.add(address)) {
      return;
    }
    waiting.add(address);
    if (scheduledJoin != null) {
      scheduledJoin.cancel(false);
    }
    scheduledJoin =
        loop.schedule(this::joinWaiting, QUIET_PERIOD.toMillis(), TimeUnit.MILLISECONDS);
  }

  private void joinWaiting() {
    List<String> addresses = waiting;
    waiting = new ArrayList<>();
    joiner.execute(() -> joinAll(addresses));
  }

  private void joinAll(List<String> addresses) {
    try {
      int joined = join.applyAsInt(addresses);
      log.log(Level.INFO, () -> "agent.mdns: Joined %d hosts".formatted(joined));
    } catch (SwimException | SerfException e) {
      log.log(Level.ERR, () -> "agent.mdns: Failed to join: " + e.getMessage());
    }
  }
}
