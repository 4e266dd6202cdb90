package io.kserf.charts;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Checks committed files that are generated from the chart. */
final class GeneratedFile {
  private GeneratedFile() {}

  /** Fails if the file is stale. With {@code -Dkserf.charts.write=true}, rewrites it first. */
  static void assertCurrent(Path file, String content) throws IOException {
    if (Boolean.getBoolean("kserf.charts.write")) {
      Files.writeString(file, content);
    }
    assertThat(file).as("regenerate it with -Dkserf.charts.write=true").hasContent(content);
  }
}
