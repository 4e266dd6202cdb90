package io.kserf.binaries;

import java.time.Duration;
import org.awaitility.Awaitility;
import org.junit.platform.launcher.LauncherSession;
import org.junit.platform.launcher.LauncherSessionListener;

/** The deadline of waits that only keep a broken test from hanging. */
public final class Patience {
  /**
   * How long a test waits for something that usually takes a moment. On a busy machine, the first
   * start of a shell or of TLS alone can exceed Awaitility's own default of 10 s.
   */
  public static final Duration DEADLINE = Duration.ofMinutes(2);

  private Patience() {}

  /** Makes the deadline Awaitility's default. JUnit finds this listener on the class path. */
  public static final class AwaitilityDefault implements LauncherSessionListener {
    @Override
    public void launcherSessionOpened(LauncherSession session) {
      Awaitility.setDefaultTimeout(DEADLINE);
    }
  }
}
