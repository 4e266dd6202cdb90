package io.kserf.operator;

import io.kserf.binaries.Repository;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;

/** Commands of the documentation, for tests that run them. */
public final class DocumentedCommands {
  private static final Path DOCS = Repository.path("docs");
  private static final Pattern BLOCK = Pattern.compile("(?ms)^```sh\\n(.*?)^```");

  private DocumentedCommands() {}

  /** The commands of a page that are listed together with this text, as a shell script. */
  public static String of(String page, String text) {
    try {
      return BLOCK
          .matcher(Files.readString(DOCS.resolve(page)))
          .results()
          .map(block -> block.group(1))
          .filter(block -> block.contains(text))
          .findFirst()
          .orElseThrow();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
