package io.kserf.app;

import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.core.importer.Location;
import java.util.regex.Pattern;

/** Excludes test classes. ArchUnit's own option misses the test jars of other modules. */
final class MainClassesOnly implements ImportOption {
  private static final Pattern TESTS =
      Pattern.compile(".*(-tests[.]jar!|/target/(.+/)?test(-classes)?/).*");

  @Override
  public boolean includes(Location location) {
    return !location.matches(TESTS);
  }
}
