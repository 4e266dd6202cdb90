package io.kserf.daemon.agent;

import io.kserf.daemon.config.AgentConfig;
import io.kserf.daemon.config.Setting;
import io.kserf.daemon.flags.GoDuration;
import io.kserf.node.Serf;
import io.kserf.serf.SerfException;
import io.kserf.swim.Log;
import io.kserf.swim.Log.Level;
import io.kserf.swim.SwimException;
import java.time.Duration;
import java.util.List;

/**
 * Tries to join seeds in the background until one answers, or until the first attempt and all
 * allowed retries have failed. The seed that answers may be this agent itself, as the only address
 * of a name or as the first of several seeds. So after the first success the member keeps looking
 * for the others, see {@link Serf#addSeeds(java.util.Collection, boolean)}.
 */
public final class RetryJoin {
  private final Agent agent;
  private final List<String> addresses;
  private final boolean replay;
  private final Duration interval;
  private final int maxAttempts;
  private final Log log;
  private final Runnable onRetriesExhausted;

  /**
   * @param onRetriesExhausted called once if the number of retries is limited and all have failed
   */
  public RetryJoin(Agent agent, AgentConfig config, Log log, Runnable onRetriesExhausted) {
    this.agent = agent;
    this.log = log;
    this.onRetriesExhausted = onRetriesExhausted;
    addresses = config.get(Setting.RETRY_JOIN);
    replay = config.get(Setting.REPLAY_ON_JOIN);
    interval = config.get(Setting.RETRY_INTERVAL);
    maxAttempts = config.get(Setting.RETRY_MAX_ATTEMPTS);
  }

  /** Begins, if there is anything to join. */
  public void start() {
    if (!addresses.isEmpty()) {
      Thread.ofVirtual().name("kserf-retry-join").start(this::run);
    }
  }

  private void run() {
    try {
      for (int failures = 0; agent.isAlive(); Thread.sleep(interval)) {
        String error = attempt();
        if (error.isEmpty()) {
          return;
        }
        failures++;
        if (maxAttempts > 0 && failures > maxAttempts) {
          log.log(Level.ERR, () -> "agent: maximum retry join attempts made, exiting");
          onRetriesExhausted.run();
          return;
        }
        log.log(
            Level.WARN,
            () ->
                "agent: Join failed: %s, retrying in %s"
                    .formatted(error, GoDuration.format(interval)));
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Returns the error, or an empty text. An internal error counts as a failed attempt. */
  private String attempt() {
    try {
      log.log(Level.INFO, () -> "agent: Joining cluster...(replay: %s)".formatted(replay));
      int contacted = agent.join(addresses, replay);
      log.log(
          Level.INFO,
          () -> "agent: Join completed. Synced with %d initial agents".formatted(contacted));
      agent.serf().addSeeds(addresses, replay);
      return "";
    } catch (SwimException | SerfException e) {
      return String.valueOf(e.getMessage()).strip();
    } catch (RuntimeException | Error e) {
      return "internal error: " + e + " (please report it)";
    }
  }
}
