package io.kserf.binaries;

import java.nio.file.Path;
import java.time.Duration;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;

/**
 * Shows the progress of a long test run, with at most one line per minute. JUnit finds this
 * listener on the class path.
 */
public final class TestProgress implements TestExecutionListener {
  private static final Duration INTERVAL = Duration.ofMinutes(1);

  private long reportedAt = System.nanoTime();
  private int finished;
  private int failed;

  @Override
  public synchronized void executionFinished(TestIdentifier test, TestExecutionResult result) {
    if (test.isTest()) {
      finished++;
    }
    if (result.getStatus() == TestExecutionResult.Status.FAILED) {
      failed++;
    }
    if (System.nanoTime() - reportedAt >= INTERVAL.toNanos()) {
      reportedAt = System.nanoTime();
      var module = Path.of("").toAbsolutePath().getFileName();
      MissingPrerequisite.CONSOLE.println(
          "%s: %d tests have finished, %d failed".formatted(module, finished, failed));
    }
  }
}
