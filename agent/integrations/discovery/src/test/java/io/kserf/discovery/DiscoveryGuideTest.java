package io.kserf.discovery;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks that the settings and code in the guide match the examples and this module's tests. */
class DiscoveryGuideTest {
  private static final Path ROOT = Path.of(System.getProperty("kserf.root"));

  static Stream<String> examples() {
    return Pattern.compile("```(java|properties)\n(.*?)```", Pattern.DOTALL)
        .matcher(read(ROOT.resolve("docs/guides/discovery.md")))
        .results()
        .map(block -> block.group(2));
  }

  @ParameterizedTest
  @MethodSource("examples")
  void theGuideShowsExamplesThatRun(String example) throws IOException {
    assertThat(
            sources("agent/integrations/examples")
                + sources("agent/integrations/discovery/src/test"))
        .contains(withoutSpace(example));
  }

  private static String sources(String folder) throws IOException {
    try (Stream<Path> files = Files.walk(ROOT.resolve(folder))) {
      return files
          .filter(file -> file.toString().matches(".*/src/.*[.](java|properties)"))
          .map(file -> withoutSpace(read(file)))
          .collect(joining());
    }
  }

  private static String read(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Comments in properties files are ignored as well. */
  private static String withoutSpace(String text) {
    return text.replaceAll("(?m)^#.*$|\\s+", "");
  }
}
