package io.kserf.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.kserf.cli.command.AgentFlags;
import io.kserf.daemon.config.AgentHelp;
import io.kserf.daemon.flags.Help;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** {@link CompletionTest} checks that the flags in the help are those of the command. */
class HelpTest {
  private static final int WIDTH = 100;

  /** The examples of these commands would start an agent or send packets. */
  private static final Set<String> NOT_TO_BE_RUN = Set.of("agent", "doctor");

  private static final Pattern WORD = Pattern.compile("'[^']*'|[^\\s')]+");

  private static List<String> commands() {
    return List.copyOf(Cli.SYNOPSES.keySet());
  }

  private static Help help(String command) {
    return Cli.command(command).orElseThrow().help();
  }

  @ParameterizedTest
  @MethodSource("commands")
  void allHelpTextsHaveTheSameSections(String command) {
    Help help = help(command);

    assertThat(help.text())
        .startsWith("Usage: kserf " + command)
        .containsSubsequence("\n\n  ", "\n\nExamples:\n\n  ", "\n\nExit codes: 0")
        .endsWith(".");
    assertThat(help.about().strip()).endsWith(".").hasSizeGreaterThan(30);
    assertThat(help.examples()).hasSizeBetween(1, 3);
    // Examples may be longer: each is one line to copy.
    assertThat(help.text().lines().filter(line -> !line.startsWith("  kserf ")))
        .allSatisfy(line -> assertThat(line.length()).as(line).isLessThanOrEqualTo(WIDTH));
  }

  @ParameterizedTest
  @MethodSource("commands")
  void optionsAreAligned(String command) {
    help(command)
        .options()
        .lines()
        .filter(line -> line.startsWith("-") || line.startsWith(" "))
        .forEach(
            line -> {
              String text = line.substring(Math.min(Help.COLUMN, line.length()));
              boolean alone = !line.strip().contains(" ");
              if (!alone || line.startsWith(" ")) {
                assertThat(text).as(line).matches("\\S.*");
                assertThat(line.charAt(Help.COLUMN - 1)).as(line).isEqualTo(' ');
              }
            });
  }

  @ParameterizedTest
  @MethodSource("commands")
  void examplesAreValidCommandLines(String command) {
    for (String example : help(command).examples()) {
      List<String> words = words(example, command);
      assertThatCode(() -> parse(command, words)).as(example).doesNotThrowAnyException();
      if (!NOT_TO_BE_RUN.contains(command)) {
        assertThat(output(command, words)).as(example).doesNotContain("Usage: kserf");
      }
    }
  }

  private static void parse(String command, List<String> flags) {
    Cli.command(command).orElseThrow().flags(new AgentFlags(Map.of())).parse(flags);
  }

  /** The output of the command when no agent listens at the address. */
  private static String output(String command, List<String> words) {
    var kserf = new CliRunner(Map.of("SERF_RPC_ADDR", "127.0.0.1:1"));
    var all = new ArrayList<>(List.of(command));
    all.addAll(words);
    kserf.run(all);
    return kserf.out() + kserf.err();
  }

  /** The command's own arguments in an example, which may also contain pipes and redirections. */
  private static List<String> words(String example, String command) {
    String own = "kserf " + command;
    int from = example.lastIndexOf(own);
    assertThat(from).as(example).isNotNegative();
    String rest = example.substring(from + own.length()).replaceFirst(" [<>].*", "");
    return WORD.matcher(rest).results().map(match -> match.group().replace("'", "")).toList();
  }

  @ParameterizedTest
  @MethodSource("commands")
  void theHelpFlagPrintsTheHelp(String command) {
    var kserf = new CliRunner(Map.of());
    assertThat(kserf.run(List.of(command, "-h"))).isZero();
    assertThat(kserf.err()).isEqualTo(help(command).text() + "\n");
    assertThat(kserf.out()).isEmpty();
  }

  @Test
  void theAgentPrintsTheSameHelp() {
    assertThat(AgentHelp.TEXT).isEqualTo(help("agent").text() + "\n");
  }
}
