package io.kserf.swim.runtime;

import io.kserf.swim.TransportFailure;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Tracks members that respond over only one transport: either a probe was answered over TCP but not
 * over UDP, or a push/pull failed with a member that answers probes. Possible causes are a
 * firewall, packet loss, or a lack of CPU time on either member.
 */
public final class TransportFailures {
  /** After this time without another failure, the path counts as working again. */
  private static final Duration FORGOTTEN_AFTER = Duration.ofMinutes(5);

  /** Limits memory use, because names can be forged. */
  private static final int MAX_PATHS = 100;

  private final Timers timers;
  private final Map<FailedPath, Count> counts = new HashMap<>();

  private record FailedPath(String member, TransportFailure.Transport transport) {}

  private record Count(int times, long lastNanos) {}

  public TransportFailures(Timers timers) {
    this.timers = timers;
  }

  public void add(String member, TransportFailure.Transport transport) {
    long now = timers.nowNanos();
    forgetOld(now);
    var path = new FailedPath(member, transport);
    Count before = counts.get(path);
    if (before != null || counts.size() < MAX_PATHS) {
      counts.put(path, new Count(before == null ? 1 : before.times() + 1, now));
    }
  }

  /** Returns the paths that failed in the last five minutes. */
  public List<TransportFailure> recent() {
    long now = timers.nowNanos();
    forgetOld(now);
    return counts.entrySet().stream()
        .map(
            entry ->
                new TransportFailure(
                    entry.getKey().member(),
                    entry.getKey().transport(),
                    entry.getValue().times(),
                    Duration.ofNanos(now - entry.getValue().lastNanos())))
        .toList();
  }

  private void forgetOld(long now) {
    counts.values().removeIf(count -> now - count.lastNanos() > FORGOTTEN_AFTER.toNanos());
  }
}
