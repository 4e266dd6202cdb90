package io.kserf.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.binaries.Repository;
import io.kserf.cli.command.AgentFlags;
import io.kserf.daemon.flags.GoFlags;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Checks the commands in the documentation: flags of {@code kserf}, files and Maven's profiles must
 * exist. Other tests cover what these commands do.
 */
class DocumentedCommandsTest {
  private static final Pattern BLOCK = Pattern.compile("(?ms)^```(sh|console)\\n(.*?)^```");
  private static final Pattern COMMENT = Pattern.compile("(^|\\s+)# .*$");
  private static final Pattern WORD = Pattern.compile("'[^']*'|\"[^\"]*\"|[^\\s'\"|;&]+|[|;&]+");
  private static final Pattern FILE = Pattern.compile("(agent|charts|crds|deploy|operator)/[^*$]+");

  record Line(Path page, String text) {
    @Override
    public String toString() {
      return Repository.root().relativize(page) + ": " + text;
    }
  }

  static Stream<Line> lines() throws IOException {
    try (var files = Files.walk(Repository.root(), 3)) {
      var pages =
          files
              .filter(
                  file -> file.toString().endsWith(".md") && !file.toString().contains("target"))
              .toList();
      var lines = new ArrayList<Line>();
      for (var page : pages) {
        for (var text : commands(Files.readString(page))) {
          lines.add(new Line(page, text));
        }
      }
      return lines.stream();
    }
  }

  private static List<String> commands(String page) {
    var commands = new ArrayList<String>();
    var blocks = BLOCK.matcher(page);
    while (blocks.find()) {
      boolean showsOutput = blocks.group(2).startsWith("$ ");
      if (blocks.group(2).startsWith("#!")) {
        continue; // This is a script, which has its own tests.
      }
      blocks
          .group(2)
          .replace("\\\n", " ")
          .lines()
          .filter(line -> !showsOutput || line.startsWith("$ "))
          .map(line -> COMMENT.matcher(line.replaceFirst("^\\$ ", "")).replaceFirst(""))
          .filter(line -> !line.isBlank())
          .forEach(commands::add);
    }
    return commands;
  }

  @ParameterizedTest
  @MethodSource("lines")
  void flagsFilesAndProfilesExist(Line line) throws IOException {
    var simple = new ArrayList<String>();
    for (var word : WORD.matcher(line.text()).results().map(found -> found.group()).toList()) {
      if (word.matches("[|;&]+")) {
        check(simple);
        simple.clear();
      } else {
        simple.add(word.replaceAll("['\"]", ""));
      }
    }
    check(simple);
  }

  @ParameterizedTest
  @CsvSource({
    "fail-over-a-database.md, failover.yaml",
    "heal-nodes.md, serfhealingpolicy.yaml",
    "reset-connections.md, reset-connections.yaml"
  })
  void guidesStartWithTheSampleThatTheClusterTestsApply(String guide, String sample) {
    var page = Repository.read(Repository.path("docs/guides/" + guide));
    var excerpt = page.split("```(yaml)?\\n", 3)[1];
    var file = Repository.read(Repository.path("deploy/samples/" + sample));

    assertThat(file.replaceAll("(?m)^ *#.*\\n| +# .*", "")).contains(excerpt);
  }

  private static void check(List<String> words) throws IOException {
    words.stream()
        .filter(word -> FILE.matcher(word).matches() && !word.contains("/target/"))
        .flatMap(word -> Stream.of(word.split(",")))
        .forEach(file -> assertThat(Repository.path(file)).exists());
    if (words.isEmpty()) {
      return;
    }
    var rest = words.subList(1, words.size());
    switch (words.getFirst()) {
      case "kserf", "agent/bin/kserf" -> parse(rest);
      case "./mvnw" -> profiles(rest);
      case "kubectl" -> {
        if (rest.getFirst().equals("kserf")) {
          parse(flags("kubectl").parse(rest.subList(1, rest.size())));
        }
      }
      default -> {}
    }
  }

  private static GoFlags flags(String command) {
    return Cli.command(command).orElseThrow().flags(new AgentFlags(Map.of()));
  }

  private static void parse(List<String> words) {
    flags(words.getFirst()).parse(words.subList(1, words.size()));
  }

  private static void profiles(List<String> words) throws IOException {
    var poms = Files.readString(Repository.path("pom.xml"));
    for (var word : words) {
      if (word.startsWith("-P")) {
        assertThat(poms).contains("<id>" + word.substring(2) + "</id>");
      }
    }
  }
}
