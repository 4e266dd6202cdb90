package io.kserf.binaries;

/**
 * Keeps {@code ./mvnw verify} from fetching anything but Kubernetes and serf. Tests that need more
 * have the JUnit tag {@code full}.
 */
public final class FullSuite {
  private FullSuite() {}

  /** Whether this build may run tests with the tag {@code full}. That is true outside Maven. */
  public static boolean isSelected() {
    return !"full".equals(System.getProperty("kserf.excluded-tag"));
  }

  /** Fails the calling test if it runs although tests with the tag are excluded. */
  static void require(String program) {
    if (!isSelected()) {
      throw new AssertionError("this test needs " + program + ", so give it @Tag(\"full\")");
    }
  }
}
