package io.kserf.binaries;

import java.time.Duration;
import org.awaitility.Awaitility;
import org.junit.platform.launcher.LauncherSession;
import org.junit.platform.launcher.LauncherSessionListener;

/**
 * Sets Awaitility's default deadline in every module that depends on this one. JUnit finds this
 * listener on the class path.
 */
public final class Patience implements LauncherSessionListener {
  /**
   * How long a test waits for something that usually takes a moment. On a busy machine, the first
   * start of a shell or of TLS alone can exceed Awaitility's own default of 10 s.
   */
  public static final Duration DEADLINE = Duration.ofMinutes(2);

  @Override
  public void launcherSessionOpened(LauncherSession session) {
    Awaitility.setDefaultTimeout(DEADLINE);
  }
}
