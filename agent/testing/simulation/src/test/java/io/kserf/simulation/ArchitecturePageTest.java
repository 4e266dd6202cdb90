package io.kserf.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Checks ARCHITECTURE.md, which names the file of each rule. */
class ArchitecturePageTest {
  private static final Path ROOT = Path.of(System.getProperty("kserf.root"));
  private static final Pattern LINK = Pattern.compile("]\\(([^):#]+)\\)");

  @Test
  void everyFileThatThePageLinksToExists() throws IOException {
    var links = LINK.matcher(Files.readString(ROOT.resolve("ARCHITECTURE.md"))).results().toList();

    assertThat(links).hasSizeGreaterThan(20);
    assertThat(links).allSatisfy(link -> assertThat(ROOT.resolve(link.group(1))).exists());
  }
}
