package io.kserf.interop;

import static io.kserf.binaries.Patience.DEADLINE;
import static io.kserf.interop.MixedCluster.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A {@code serf agent} or {@code kserf agent} process, controlled through either program's command
 * line.
 */
final class AgentPeer implements Peer {
  /** On a busy machine, a broadcast may take longer than the default 5 s. */
  static final Duration BROADCAST_TIMEOUT = Duration.ofSeconds(60);

  private static final ObjectMapper JSON = new ObjectMapper();

  private final AgentIdentity identity;
  private final Binary agent;
  private final Binary cli;
  private final List<String> flags;
  private final Path events;
  private final Path log;
  private BackgroundProcess program;

  /**
   * @param folder a private directory for the agent's log and its handlers' output
   * @param flags the agent's flags in addition to its identity; see {@link #underTest}
   */
  AgentPeer(AgentIdentity identity, Binary agent, Binary cli, Path folder, List<String> flags) {
    this.identity = identity;
    this.agent = agent;
    this.cli = cli;
    this.flags = flags;
    this.events = events(folder, identity.name());
    this.log = folder.resolve(identity.name() + ".log");
    program = start();
  }

  private static Path events(Path folder, String name) {
    return folder.resolve(name + ".events");
  }

  /** Flags that make an agent log everything and behave as {@link Peer} describes. */
  static List<String> underTest(Path folder, String name) {
    return List.of(
        "-log-level=debug",
        "-broadcast-timeout=" + BROADCAST_TIMEOUT.toSeconds() + "s",
        "-event-handler=user=(printf '%s ' \"$SERF_USER_EVENT\"; cat; echo) >> '"
            + events(folder, name)
            + "'",
        "-event-handler=query:" + QUERY + "=cat > /dev/null; printf '%s' \"$SERF_SELF_NAME\"");
  }

  private BackgroundProcess start() {
    var command = new ArrayList<String>();
    HostAddress hostAddress = identity.hostAddress();
    command.addAll(hostAddress.commandPrefix());
    command.addAll(List.of(agent.orSkip().toString(), "agent"));
    if (!hostAddress.bind().isEmpty()) {
      command.addAll(List.of("-node=" + identity.name(), "-bind=" + hostAddress.bind()));
      command.add("-rpc-addr=" + hostAddress.rpcAddress());
    }
    identity.tags().forEach((key, value) -> command.addAll(List.of("-tag", key + "=" + value)));
    if (!identity.encryptKey().isEmpty()) {
      command.add("-encrypt=" + identity.encryptKey());
    }
    command.addAll(flags);
    long before = startsInLog();
    var started = new BackgroundProcess(command, log);
    await("the start of " + identity.name())
        .atMost(DEADLINE)
        .pollInterval(Duration.ofMillis(20))
        .failFast(() -> assertThat(started.isRunning()).as("runs; it printed %s", log()).isTrue())
        .until(() -> startsInLog() > before);
    return started;
  }

  private long startsInLog() {
    return log().stream().filter(line -> line.contains("Serf agent running!")).count();
  }

  /** Runs a CLI command against this agent. The command must succeed. */
  String run(String command, String... arguments) {
    CommandRun.Result result = tryRun(command, arguments);
    assertThat(result.exitCode())
        .as("exit code of %s %s, which printed %s", command, List.of(arguments), result.output())
        .isZero();
    return result.output();
  }

  /** Runs a CLI command against this agent. The command may fail. */
  CommandRun.Result tryRun(String command, String... arguments) {
    return tryRun(cli, command, arguments);
  }

  private CommandRun.Result tryRun(Binary cli, String command, String... arguments) {
    HostAddress hostAddress = identity.hostAddress();
    if (hostAddress.commandPrefix().isEmpty()) {
      var words = new ArrayList<>(List.of(command, "-rpc-addr=" + hostAddress.rpcAddress()));
      words.addAll(List.of(arguments));
      return cli.run(Map.of(), words);
    }
    return CommandRun.run(DEADLINE, commandLine(cli, command, arguments));
  }

  /** Starts a command that runs until it is stopped. */
  BackgroundProcess begin(String command, String... arguments) {
    return new BackgroundProcess(
        commandLine(cli, command, arguments), log.resolveSibling(identity.name() + "." + command));
  }

  private List<String> commandLine(Binary cli, String command, String... arguments) {
    var line = new ArrayList<String>();
    line.addAll(identity.hostAddress().commandPrefix());
    line.addAll(List.of(cli.orSkip().toString(), command));
    line.add("-rpc-addr=" + identity.hostAddress().rpcAddress());
    line.addAll(List.of(arguments));
    return line;
  }

  private static JsonNode json(CommandRun.Result result) {
    assertThat(result.exitCode()).as(result.output()).isZero();
    try {
      return JSON.readTree(result.out());
    } catch (IOException e) {
      throw new AssertionError("no JSON: " + result.output(), e);
    }
  }

  @Override
  public String name() {
    return identity.name();
  }

  @Override
  public String address() {
    return identity.address();
  }

  /** Tests call this constantly, so it uses Kserf's command, which needs no process. */
  @Override
  public List<Seen> members() {
    Binary cheapest = identity.hostAddress().commandPrefix().isEmpty() ? Binary.KSERF : Binary.SERF;
    var seen = new ArrayList<Seen>();
    for (JsonNode member : json(tryRun(cheapest, "members", "-format=json")).path("members")) {
      seen.add(
          new Seen(
              member.path("name").asText(),
              member.path("addr").asText(),
              member.path("status").asText(),
              texts(member.path("tags"))));
    }
    return seen;
  }

  private static Map<String, String> texts(JsonNode object) {
    var texts = new HashMap<String, String>();
    object.properties().forEach(entry -> texts.put(entry.getKey(), entry.getValue().asText()));
    return texts;
  }

  @Override
  public void join(Peer other) {
    await("a join through " + other.name())
        .atMost(SOON)
        .untilAsserted(
            () ->
                assertThat(tryRun("join", other.address()).output())
                    .contains("Successfully joined cluster"));
  }

  @Override
  public void setTag(String key, String value) {
    run("tags", "-set", key + "=" + value);
  }

  @Override
  public void userEvent(String event, String payload) {
    run("event", "-coalesce=false", event, payload);
  }

  @Override
  public List<String> userEvents() {
    return BackgroundProcess.lines(events).stream().filter(line -> !line.isEmpty()).toList();
  }

  @Override
  public Map<String, String> ask(Duration time) {
    return askMatching(time);
  }

  /**
   * Sends the query of {@link #ask} to the members that match the filters.
   *
   * @param time see {@link #ask}
   * @param filters such as {@code -node=web1}
   */
  Map<String, String> askMatching(Duration time, String... filters) {
    var arguments = new ArrayList<>(List.of("-format=json", timeout(time)));
    arguments.addAll(List.of(filters));
    arguments.add(QUERY);
    return texts(json(tryRun("query", arguments.toArray(String[]::new))).path("Responses"));
  }

  /** Formats a duration for the command line. */
  static String timeout(Duration time) {
    return "-timeout=" + time.toSeconds() + "s";
  }

  @Override
  public void leave() {
    assertThat(run("leave")).isEqualTo("Graceful leave complete\n");
    assertThat(program.awaitEnd()).as("exit code of %s", identity.name()).isZero();
  }

  /** Stops the agent with a signal, such as {@code TERM}, and returns its exit code. */
  int signal(String name) {
    program.signal(name);
    return program.awaitEnd();
  }

  /** Sends a signal that does not stop the agent, such as {@code USR1}. */
  void sendSignal(String name) {
    program.signal(name);
  }

  /** Waits until the agent exits by itself, and returns its exit code. */
  int awaitEnd() {
    return program.awaitEnd();
  }

  /** Makes the agent reload its configuration, and waits until it logs the reload. */
  void hangUp() {
    program.signal("HUP");
    await("the reload of " + identity.name())
        .atMost(DEADLINE)
        .until(() -> log().stream().anyMatch(line -> line.contains("Reloading configuration")));
  }

  AgentIdentity identity() {
    return identity;
  }

  long pid() {
    return program.pid();
  }

  boolean isRunning() {
    return program.isRunning();
  }

  boolean isOurs() {
    return agent == Binary.KSERF;
  }

  @Override
  public void kill() {
    signal("KILL");
  }

  @Override
  public void restart() {
    program = start();
  }

  @Override
  public List<String> log() {
    return BackgroundProcess.lines(log);
  }

  @Override
  public void close() {
    program.close();
  }
}
