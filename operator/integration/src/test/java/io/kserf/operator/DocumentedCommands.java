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

  private DocumentedCommands() {}

  /** The commands of a page that are listed together with this text, as a shell script. */
  public static String of(String page, String text) {
    return block(page, "sh", text);
  }

  /** The first code block of a page that is in this language and contains this text. */
  public static String block(String page, String language, String text) {
    try {
      return Pattern.compile("(?ms)^```" + language + "\\n(.*?)^```")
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
