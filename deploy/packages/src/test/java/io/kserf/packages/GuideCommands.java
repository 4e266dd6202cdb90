package io.kserf.packages;

import io.kserf.binaries.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/** Commands of the documentation. */
final class GuideCommands {
  private static final Path DOCS = Repository.path("docs");
  private static final Pattern BLOCK = Pattern.compile("(?ms)^```sh\\n(.*?)^```");

  private GuideCommands() {}

  /** The shell scripts that a page shows, in their order. */
  static List<String> of(String page) throws IOException {
    return BLOCK
        .matcher(Files.readString(DOCS.resolve(page)))
        .results()
        .map(block -> block.group(1))
        .toList();
  }
}
