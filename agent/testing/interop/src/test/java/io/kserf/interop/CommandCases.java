package io.kserf.interop;

import static io.kserf.interop.Difference.ADVICE;
import static io.kserf.interop.Difference.HELP;
import static io.kserf.interop.Difference.HELP_COMMAND;
import static io.kserf.interop.Difference.REASON;
import static io.kserf.interop.Difference.VERSION;

import java.util.List;
import java.util.stream.Stream;

/** The cases that are run with the commands of both programs. */
final class CommandCases {
  private static final String FRESH_KEY = "JArCsXZ1gOvT5M0WCMBVug==";
  private static final String STRANGE_KEY = "AAAAAAAAAAAAAAAAAAAAAA==";

  /** Each command that needs an agent, with its required arguments. */
  private static final List<String> AGENT_COMMANDS =
      List.of(
          "event deploy",
          "force-leave web9",
          "info",
          "join 127.0.0.1",
          "keys -list",
          "leave",
          "members",
          "monitor",
          "query load",
          "reachability",
          "rtt web1",
          "tags -set zone=a");

  private CommandCases() {}

  private static CommandCase of(String line, Difference... differences) {
    return CommandCase.of(line, differences);
  }

  /** Cases without an agent at 127.0.0.1:7373. */
  static Stream<CommandCase> withoutAnAgent() {
    return Stream.of(
            AGENT_COMMANDS.stream().map(line -> of(line, ADVICE)),
            AGENT_COMMANDS.stream().map(line -> of(first(line) + " -nope " + rest(line), HELP)),
            AGENT_COMMANDS.stream().map(line -> of(first(line) + " -help", HELP)),
            noCommand(),
            wrongWords(),
            wrongAddresses())
        .flatMap(cases -> cases);
  }

  private static String first(String line) {
    return line.split(" ", 2)[0];
  }

  private static String rest(String line) {
    return line.substring(first(line).length()).strip();
  }

  private static Stream<CommandCase> noCommand() {
    return Stream.of(
        of("", HELP),
        of("bogus", HELP),
        of("--help", HELP),
        of("-h", HELP),
        of("-h members", HELP),
        of("-x", HELP),
        of("-x members", HELP),
        of("agent -h", HELP),
        of("keygen -h", HELP),
        of("help", HELP_COMMAND, HELP),
        of("help members", HELP_COMMAND, HELP),
        of("--version", VERSION),
        of("-v", VERSION),
        of("version", VERSION),
        of("version more", VERSION),
        of("members -v", VERSION),
        of("keygen"),
        of("keygen more"));
  }

  private static Stream<CommandCase> wrongWords() {
    return Stream.of(
        of("event", HELP),
        of("event a b c", HELP),
        of("query", HELP),
        of("query a b c", HELP),
        of("join", HELP),
        of("force-leave", HELP),
        of("force-leave a b", HELP),
        of("tags", HELP),
        of("keys", HELP),
        of("keys -list -install=x"),
        of("keys -install", HELP),
        of("keys -install=", HELP),
        of("rtt", ADVICE),
        of("query -relay-factor=300 x"),
        of("query -relay-factor=-1 x"),
        of("query -relay-factor=a x", HELP),
        of("query -relay-factor=99999999999999999999 x", HELP),
        of("query -timeout=\"\t x", HELP),
        of("query -timeout=x x", HELP),
        of("query -timeout=5 x", HELP),
        of("query -no-ack=maybe x", HELP),
        of("query -tag zone x"),
        of("query -- -h", ADVICE),
        of("members -detailed=maybe", HELP),
        of("members -tag zone"),
        of("members -tag =a"),
        of("members -role", HELP),
        of("members ---x", HELP),
        of("members -=x", HELP),
        of("event -coalesce false x y", HELP));
  }

  private static Stream<CommandCase> wrongAddresses() {
    return Stream.of(
        of("members -rpc-addr", HELP),
        of("members -rpc-addr=", ADVICE),
        of("members -rpc-addr=nowhere", ADVICE),
        of("members -rpc-addr=127.0.0.1:99999", ADVICE),
        of("members -rpc-addr=127.0.0.1:port", ADVICE),
        of("members -rpc-addr=a:b:c", ADVICE),
        of("members -rpc-addr=:1", ADVICE));
  }

  /** Cases for a single agent that requires a token, which the environment contains. */
  static Stream<CommandCase> aloneWithAToken() {
    return Stream.of(
            AGENT_COMMANDS.stream().map(line -> of(first(line) + " -rpc-auth= " + rest(line))),
            Stream.of(
                of("members -rpc-auth=wrong"),
                of("leave -rpc-auth=wrong"),
                of("join 127.99.0.1:7946", REASON),
                of("join ''", REASON),
                of("join OTHER:port", REASON),
                of("join OTHER:99999", REASON),
                of("rtt web2"),
                of("rtt web1 web2 web3", HELP),
                of("join OTHER 127.99.0.1:7946"),
                of("join -replay other/OTHER:7946")))
        .flatMap(cases -> cases);
  }

  /** Cases for the same agent in a cluster with {@code web2}, when both have a coordinate. */
  static Stream<CommandCase> inACluster() {
    return Stream.of(members(), events(), tagsAndInfo(), keys(), others()).flatMap(cases -> cases);
  }

  /**
   * Cases for the same cluster that run at the same time, as most wait for the end of their query.
   */
  static Stream<CommandCase> queries() {
    return Stream.of(
        of("query -timeout=2s whoami"),
        of("query -timeout=2s -no-ack whoami please"),
        of("query -timeout=2s -format=json -node=web1 whoami"),
        of("query -timeout=2s -format=json -no-ack unanswered"),
        of("query -timeout=2s -node=web9 whoami"),
        of("query -timeout=2s -tag role=.*2 whoami"),
        of("query -timeout=2s -tag role=( whoami"),
        of("query -timeout=2s -relay-factor=2 whoami"),
        of("query -format=xml whoami"),
        of("query -timeout=2s whoami " + "x".repeat(2_000)),
        of("query -timeout=2s ''"),
        of("reachability"),
        of("reachability -verbose"));
  }

  private static Stream<CommandCase> members() {
    return Stream.of(
        of("members"),
        of("members more"),
        of("members -detailed"),
        of("members -format=json -name=web1"),
        of("members -format json -detailed -name web2"),
        of("members -format=xml"),
        of("members -name=web2"),
        of("members -name=web"),
        of("members -status=alive -tag=role=.*-web1"),
        of("members -status=failed"),
        of("members -status=failed -format=json"),
        of("members -role=role-of-web2"),
        of("members -role=role-of-web2 -tag=role=role-of-web1"),
        of("members -tag=role=.* -tag=zone="),
        of("members -name=(", ADVICE),
        of("members -status=(", ADVICE),
        of("members -tag=role=(", ADVICE));
  }

  private static Stream<CommandCase> events() {
    return Stream.of(
        of("event deploy"),
        of("event -coalesce=false deploy v2"),
        of("event ''"),
        of("event deploy " + "x".repeat(600)),
        of("event " + "x".repeat(600)));
  }

  private static Stream<CommandCase> tagsAndInfo() {
    return Stream.of(
        of("tags -set zone=a -set rack=1"),
        of("info"),
        of("info -format=json"),
        of("info -format=xml"),
        of("info more"),
        of("tags -delete zone -set rack=2"),
        of("tags -delete nothing"),
        of("tags -set big=" + "x".repeat(600)),
        of("tags -set a=b=c"),
        of("tags -set a="),
        of("tags -set zone"),
        of("tags -set =a"),
        of("tags -set a=b -delete a"),
        of("tags -delete rack -delete a"),
        of("tags more", HELP),
        of("members -name=web1"));
  }

  private static Stream<CommandCase> keys() {
    return Stream.of(
        of("keys -list"),
        of("keys -install " + FRESH_KEY),
        of("keys -list"),
        of("keys -use " + FRESH_KEY),
        of("keys -remove " + FRESH_KEY),
        of("keys -use " + MixedCluster.KEY),
        of("keys -remove " + FRESH_KEY),
        of("keys -use " + STRANGE_KEY),
        of("keys -remove " + STRANGE_KEY),
        of("keys -install AAAA"),
        of("keys -install !!"),
        of("keys -use !!"),
        of("keys -remove !!"),
        of("keys -list"));
  }

  private static Stream<CommandCase> others() {
    return Stream.of(
        of("rtt web2"),
        of("rtt web1 web2"),
        of("rtt web9"),
        of("rtt web1 web9"),
        of("rtt", HELP),
        of("force-leave web9"),
        of("force-leave -prune web9"),
        of("force-leave ''"),
        of("monitor -log-level=LOUD"));
  }
}
