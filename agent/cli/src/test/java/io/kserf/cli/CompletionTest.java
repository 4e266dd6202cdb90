package io.kserf.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.cli.command.AgentFlags;
import io.kserf.daemon.flags.CompletionCandidates;
import io.kserf.rpc.protocol.RpcEncoder;
import io.kserf.rpc.protocol.RpcMember;
import io.kserf.rpc.protocol.RpcResponse;
import io.kserf.swim.Log;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

@DisabledOnOs(OS.WINDOWS)
class CompletionTest {
  /** Members choose their own names, so a name may contain spaces and shell commands. */
  private static final String[] NAMES = {"web 1", "$(touch pwned)", "db:1"};

  /** For each shell, a script that prints what the shell offers for the last of the words. */
  private static final Map<String, String> SCRIPTS =
      Map.of(
          "bash",
          """
          source ./completion
          complete -p kserf > /dev/null || exit
          COMP_WORDS=(%s) && COMP_CWORD=$((${#COMP_WORDS[@]} - 1)) && _kserf
          for word in "${COMPREPLY[@]}"; do echo "${word//\\\\/}"; done
          """,
          "zsh",
          """
          compdef() { registered="$*" }
          compset() { prefix=${words[CURRENT]%%%%=*}= }
          _describe() { for word in "${(@P)2}"; print -r -- "$prefix${${word%%:Description}//\\\\/}" }
          _files() { [[ $1 == -/ ]] && print -rl conf*(/) || print -rl conf* }
          source ./completion
          [[ $registered == '_kserf kserf' ]] || exit
          words=(%s) && CURRENT=$#words && _kserf
          """,
          "fish",
          """
          source ./completion
          complete -C (string join ' ' -- %s) | string replace -r '/?(\\t.*)?$' ''
          """);

  @TempDir Path folder;

  private static List<String> commands() {
    return List.copyOf(Cli.SYNOPSES.keySet());
  }

  private static String[] flagsOf(String command) {
    return Cli.command(command).orElseThrow().flags(new AgentFlags(Map.of())).all().stream()
        .map(flag -> "-" + flag.name())
        .toArray(String[]::new);
  }

  /** Returns kserf's response to these words. A trailing space starts an empty word. */
  private static List<String> response(String words, Map<String, String> environment) {
    var kserf = new CliRunner(environment);
    assertThat(kserf.run(List.of(("__complete " + words).split(" ", -1)))).isZero();
    assertThat(kserf.err()).isEmpty();
    return kserf.out().lines().toList();
  }

  private static List<String> candidates(String words) {
    List<String> lines = response(words, Map.of("SERF_RPC_ADDR", "127.0.0.1:1"));
    assertThat(lines).startsWith("words");
    return lines.subList(1, lines.size());
  }

  private List<String> offered(String shell, String words, String response) throws Exception {
    Files.writeString(folder.resolve("response"), response + "\n");
    return Shell.of(shell, folder).run(SCRIPTS.get(shell).formatted("kserf " + words));
  }

  @ParameterizedTest
  @MethodSource("commands")
  void theFlagsToOfferAreThoseOfTheHelp(String command) {
    var kserf = new CliRunner(Map.of());
    kserf.run(List.of("help", command));
    var documented = new TreeSet<String>();
    var flag = Pattern.compile("(?:^ +|: |, )(-[a-z][a-z0-9-]*)").matcher("");
    kserf
        .err()
        .lines()
        .forEach(line -> flag.reset(line).results().forEach(m -> documented.add(m.group(1))));
    assertThat(documented).containsExactlyInAnyOrder(flagsOf(command));
  }

  @ParameterizedTest
  @MethodSource("commands")
  void everyCommandAndAllOfItsFlagsAreOffered(String command) {
    assertThat(candidates("")).contains(command + "\t" + Cli.SYNOPSES.get(command));
    assertThat(candidates("help " + command)).anyMatch(line -> line.startsWith(command + "\t"));
    assertThat(candidates(command + " -")).containsExactly(flagsOf(command));
  }

  @Test
  void valuesAreOfferedForEveryFormOfAFlagWhereverTheShellSplitsIt() {
    assertThat(candidates("members -format ")).containsExactly("text", "json");
    assertThat(candidates("members --format ")).containsExactly("text", "json");
    assertThat(candidates("members -format =")).containsExactly("text", "json");
    assertThat(candidates("members -format = j")).containsExactly("json");
    assertThat(candidates("members -format=j")).containsExactly("json");
    assertThat(candidates("members -format = json -status f")).containsExactly("failed");
    assertThat(candidates("members -h --wa")).containsExactly("-watch");
    assertThat(candidates("agent -profile ")).containsExactly("lan", "wan", "local", "fast");
    assertThat(candidates("event -coalesce = f")).containsExactly("false");
    assertThat(candidates("completion ")).containsExactly("bash", "zsh", "fish");
    assertThat(response("agent -config-file ", Map.of())).containsExactly("files");
    assertThat(response("agent -config-dir=c", Map.of())).containsExactly("directories");
  }

  @ParameterizedTest
  @ValueSource(strings = {"members -rpc-addr ", "event -coalesce ", "bogus ", "rtt "})
  void nothingIsOfferedForFreeValuesOrWithoutAnAgent(String words) {
    assertThat(candidates(words)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"rtt", "force-leave", "query -node", "members -name"})
  void namesOfMembersComeFromTheAgent(String command) throws Exception {
    List<RpcMember> members =
        Stream.of("web 1", "db", "web\nfiles")
            .map(
                name ->
                    new RpcMember(
                        name, new byte[4], 1, Map.of(), "alive", "", 1, 5, 2, 2, 5, 5, false))
            .toList();
    var list = new RpcResponse.MemberList(members);
    try (var agent =
        new ScriptedAgent((call, out) -> out.write(RpcEncoder.response(call.seq(), "", list)))) {
      assertThat(response(command + " w", agent.environment()))
          .containsExactly("words", "web 1", "web?files");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"bash", "zsh", "fish"})
  @Tag("full")
  void aShellOffersTheCandidatesAndExpandsNone(String shell) throws Exception {
    assertThat(offered(shell, "rtt ''", "words\n" + String.join("\n", NAMES)))
        .containsExactlyInAnyOrder(NAMES);
    assertThat(folder.resolve("request")).hasContent("[__complete][rtt][]");
    assertThat(offered(shell, "me", "words\nmembers\tDescription")).containsExactly("members");
    assertThat(offered(shell, "members -format=j", "words\njson")).containsExactly("-format=json");
    assertThat(offered(shell, "members -rpc-addr ''", "words")).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"bash", "zsh", "fish"})
  @Tag("full")
  void aShellOffersFilesAndDirectories(String shell) throws Exception {
    Files.createDirectory(folder.resolve("conf d"));
    Files.createFile(folder.resolve("conf.json"));

    assertThat(offered(shell, "agent -config-file conf", "files"))
        .containsExactlyInAnyOrder("conf d", "conf.json");
    assertThat(offered(shell, "agent -config-dir conf", "directories")).containsExactly("conf d");
  }

  @Test
  void bashEscapesWhatItInserts() throws Exception {
    Files.writeString(folder.resolve("response"), "words\nweb 1\n");
    String script = SCRIPTS.get("bash").replace("${word//\\\\/}", "$word").formatted("kserf rtt w");

    assertThat(Shell.of("bash", folder).run(script)).containsExactly("web\\ 1");
  }

  @Test
  void theLevelsOfTheLogAreTheEngines() {
    assertThat(CompletionCandidates.LOG_LEVELS.words())
        .isEqualTo(Arrays.stream(Log.Level.values()).map(Enum::name).toList());
  }

  @Test
  void anUnknownShellIsRefused() {
    var kserf = new CliRunner(Map.of());
    assertThat(kserf.run(List.of("completion", "tcsh"))).isEqualTo(1);
    assertThat(kserf.out()).startsWith("Unknown shell: tcsh. Use bash, zsh or fish.\n");
    assertThat(kserf.run(List.of("completion"))).isEqualTo(1);
    assertThat(kserf.out()).contains("One shell must be specified: bash, zsh or fish.\n");
  }
}
