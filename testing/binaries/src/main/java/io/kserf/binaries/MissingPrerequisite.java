package io.kserf.binaries;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.PrintStream;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Assumptions;

/** Skips or fails a test that needs something that this machine lacks. */
public final class MissingPrerequisite {
  /** Maven redirects {@code System.err} to a file, but shows the process's standard error. */
  static final PrintStream CONSOLE =
      new PrintStream(new FileOutputStream(FileDescriptor.err), true);

  private static final Set<String> REPORTED = ConcurrentHashMap.newKeySet();

  private MissingPrerequisite() {}

  /**
   * Skips the calling test and prints what is missing. With {@code CI=true} the test fails instead,
   * because CI must run every test.
   *
   * @param what which tests are skipped, what is missing, and how to get it
   * @return never returns normally
   */
  public static AssertionError skipOrFail(String what) {
    if ("true".equals(System.getenv("CI"))) {
      throw new AssertionError("CI=true does not allow skipping " + what);
    }
    return skip(what);
  }

  /**
   * Skips the calling test, even in CI, and prints what is missing. Use this for prerequisites that
   * some machines cannot have.
   *
   * @return never returns normally
   */
  public static AssertionError skip(String what) {
    if (REPORTED.add(what)) {
      CONSOLE.println("SKIPPED: " + what);
    }
    return Assumptions.abort(what);
  }
}
