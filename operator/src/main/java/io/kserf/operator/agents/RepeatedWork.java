package io.kserf.operator.agents;

import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Repeats a task on a virtual thread until the thread is interrupted. Exceptions do not stop it.
 */
public final class RepeatedWork {
  private static final Logger LOG = LoggerFactory.getLogger(RepeatedWork.class);
  private static final Duration RETRY_AFTER_FAILURE = Duration.ofSeconds(1);

  private RepeatedWork() {}

  public interface Pass {
    void run() throws InterruptedException;
  }

  /** Returns an unstarted thread. */
  public static Thread thread(String name, Pass pass) {
    return Thread.ofVirtual().name(name).unstarted(() -> repeat(name, pass));
  }

  private static void repeat(String name, Pass pass) {
    try {
      while (true) {
        try {
          pass.run();
        } catch (RuntimeException e) {
          LOG.warn("{}: internal error, trying again", name, e);
          Thread.sleep(RETRY_AFTER_FAILURE);
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
