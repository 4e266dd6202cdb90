package io.kserf.binaries;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;

/**
 * The files of this repository. Maven passes its root directory in the property {@code kserf.root}.
 */
public final class Repository {
  private Repository() {}

  /** The absolute path of the root directory. */
  public static Path root() {
    String directory = System.getProperty("kserf.root");
    Objects.requireNonNull(
        directory,
        "run the test with ./mvnw, or set -Dkserf.root to the repository's root directory");
    return Path.of(directory).toAbsolutePath();
  }

  /** The absolute path of a file or directory, such as {@code docs/reference/metrics.md}. */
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
