package io.kserf.binaries;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;

/** The files of this repository. Maven names its folder in the property {@code kserf.root}. */
public final class Repository {
  private Repository() {}

  /** The top folder, as an absolute path. */
  public static Path root() {
    String folder = System.getProperty("kserf.root");
    Objects.requireNonNull(
        folder, "run the test with ./mvnw, or set -Dkserf.root to the repository's folder");
    return Path.of(folder).toAbsolutePath();
  }

  /** The absolute path of a file or folder, such as {@code docs/metrics.md}. */
  public static Path path(String file) {
    return root().resolve(file);
  }

  /**
   * A file's text.
   *
   * @throws UncheckedIOException if it cannot be read
   */
  public static String read(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
