package io.kserf.playground;

import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.binaries.MissingPrerequisite;
import io.kserf.binaries.ProcessResult;
import io.kserf.binaries.Repository;
import io.kserf.operator.fixtures.DocumentedCommands;
import java.util.List;

/**
 * Runs the commands of docs/guides/send-an-event.md, and expects the output that the page shows.
 */
final class EventGuide {
  private static final String PAGE = "guides/send-an-event.md";

  private final Playground playground;

  EventGuide(Playground playground) {
    this.playground = playground;
  }

  void sendAnEventAndAQuery() {
    if (ProcessResult.run("sh", "-c", "command -v python3").exit() != 0) {
      throw MissingPrerequisite.skipOrFail(
          "the tests with the sample application (install python3)");
    }
    String server = DocumentedCommands.block(PAGE, "python", "");
    assertThat(Repository.read(Repository.path("deploy/samples/application.yaml")))
        .as("the sample runs the server that the page shows")
        .endsWith(server.indent(14));

    playground.shell(commands("allowedNamespaces"));
    playground.shell(commands("application.yaml"));
    expect(commands("serfhandler.yaml"), "AgentsReady");
    expect(commands("kind: SerfEvent"), "ACCEPTED");
    expect(commands("ask state-1"), "\"failed\": []");
  }

  /** Call this after node-1 has failed and is alive again. */
  void askAgainAndCleanUp() {
    try {
      String function = commands("ask state-1").replace("ask state-1", "");
      expect(function + commands("ask state-2"), "[\"node-1\"]");
    } finally {
      cleanUp();
    }
  }

  void cleanUp() {
    playground.shell(commands("delete namespace"));
  }

  private static String commands(String text) {
    return DocumentedCommands.of(PAGE, text);
  }

  /** The page shows the output of the last command, in the first block that contains this text. */
  private void expect(String commands, String text) {
    List<String> shown = comparable(DocumentedCommands.block(PAGE, "text", text));
    List<String> printed = comparable(playground.shell(commands));

    assertThat(printed).hasSizeGreaterThanOrEqualTo(shown.size());
    assertThat(printed.subList(printed.size() - shown.size(), printed.size()))
        .containsExactlyInAnyOrderElementsOf(shown);
  }

  /** Removes what differs from run to run: generated pod names, ages and column widths. */
  private static List<String> comparable(String output) {
    return output
        .lines()
        .map(line -> line.replaceFirst("web-\\w+-\\w+", "web").replaceFirst(" +\\d+[ms\\d]+$", ""))
        .map(line -> line.replaceAll(" +", " "))
        .toList();
  }
}
