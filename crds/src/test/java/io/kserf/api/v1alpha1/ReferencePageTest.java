package io.kserf.api.v1alpha1;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/**
 * Compares docs/reference/custom-resources.md with the Java types. After a change of the types,
 * write it again: {@code ./mvnw -pl crds test -Dtest=ReferencePageTest -Dkserf.crds.write=true}.
 */
class ReferencePageTest {
  private static final Path PAGE = Path.of("../docs/reference/custom-resources.md");

  @Test
  void thePageSaysWhatTheTypesSay() throws IOException {
    var page = ReferencePage.generate();
    if (Boolean.getBoolean("kserf.crds.write")) {
      Files.writeString(PAGE, page);
    }

    assertThat(Files.readString(PAGE)).isEqualTo(page);
  }
}
