package io.kserf.daemon.agent;

import io.kserf.daemon.config.AgentConfig;
import io.kserf.daemon.config.Setting;
import io.kserf.daemon.flags.GoDuration;
import io.kserf.swim.Log;
import io.kserf.swim.Log.Level;
import java.time.Duration;

/**
 * Implements {@code -retry-join}: tries the seeds in the background until one answers or no retries
 * are left. The seed that answers may be this agent itself, so the member keeps looking for the
 * other seeds after the first success.
 *
 * @param onRetriesExhausted called once if the number of retries is limited and all have failed
 */
public record RetryJoin(Agent agent, AgentConfig config, Log log, Runnable onRetriesExhausted) {
  /** Starts the attempts, unless no seeds are configured. */
  public void start() {
    if (!config.get(Setting.RETRY_JOIN).isEmpty()) {
      Thread.ofVirtual().name("kserf-retry-join").start(this::run);
    }
  }

  private void run() {
    Duration interval = config.get(Setting.RETRY_INTERVAL);
    int maxRetries = config.get(Setting.RETRY_MAX_ATTEMPTS);
    try {
      for (int retries = 0; agent.isAlive(); retries++) {
        try {
          join();
          return;
        } catch (RuntimeException | Error e) {
          if (maxRetries > 0 && retries == maxRetries) {
            log.log(Level.ERR, () -> "agent: maximum retry join attempts made, exiting");
            onRetriesExhausted.run();
            return;
          }
          String reason = Agent.reasonOf(e).strip();
          String delay = GoDuration.format(interval);
          log.log(Level.WARN, () -> "agent: Join failed: " + reason + ", retrying in " + delay);
        }
        Thread.sleep(interval);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void join() {
    boolean replay = config.get(Setting.REPLAY_ON_JOIN);
    log.log(Level.INFO, () -> "agent: Joining cluster...(replay: %s)".formatted(replay));
    int count = agent.joinSeeds(config.get(Setting.RETRY_JOIN), replay);
    log.log(Level.INFO, () -> "agent: Join completed. Synced with " + count + " initial agents");
  }
}
