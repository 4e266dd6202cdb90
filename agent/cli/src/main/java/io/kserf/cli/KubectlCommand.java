package io.kserf.cli;

import io.kserf.cli.command.AgentFlags;
import io.kserf.cli.command.Command;
import io.kserf.cli.command.CommandConsole;
import io.kserf.cli.command.CommandException;
import io.kserf.cli.kubectl.AgentAccess;
import io.kserf.cli.kubectl.Kubectl;
import io.kserf.cli.kubectl.TargetPod;
import io.kserf.cli.ui.UiCommand;
import io.kserf.daemon.flags.CompletionCandidates;
import io.kserf.daemon.flags.GoFlags;
import io.kserf.daemon.flags.Help;
import java.util.ArrayList;
import java.util.List;

/**
 * Runs another command against a SerfCluster on Kubernetes. That command reads the agent's address
 * and credentials from its environment, as it does elsewhere. The {@code kubectl-kserf} plugin
 * makes this command available as {@code kubectl kserf}.
 */
final class KubectlCommand implements Command {
  /** The commands that connect to an agent. */
  private static final String COMMANDS =
      "event force-leave info join keys leave members monitor query reachability report rtt tags ui";

  /** The global flags of kubectl that take a value, apart from -n and -kubeconfig. */
  private static final String KUBECTL_FLAGS =
      "as as-group as-uid cache-dir certificate-authority client-certificate client-key cluster"
          + " context namespace request-timeout server tls-server-name token user";

  private final List<String> kubectlArgs = new ArrayList<>();
  private String node = "";
  private String cluster = "";

  @Override
  public Help help() {
    return new Help(
        "kubectl [options] COMMAND [ARGUMENTS]",
        """
        Runs another kserf command against an agent on Kubernetes, through the API server. If
        kubectl-kserf is on the PATH, 'kubectl kserf' does the same. You need permission to list pods,
        to get the Secret CLUSTER-client, and to create pods/portforward.

        The command 'report' writes CLUSTER-report.zip for a bug report. It contains logs and the state
        that Kubernetes and the agent report, but no keys or tokens.

        These kubectl flags are passed on too: -as, -as-group, -as-uid, -cache-dir, -cluster, -server,
        -certificate-authority, -client-certificate, -client-key, -insecure-skip-tls-verify, -token,
        -request-timeout, -tls-server-name, -user. You can put kubectl flags before or after COMMAND.
        """,
        """
        -context=NAME             The kubeconfig context to use.
        -kubeconfig=FILE          The kubeconfig file to use.
        -n, -namespace=NAME       Namespace of the SerfCluster. Default: the context's namespace.
        -node=NAME                Connects to the agent on this node.
        -serfcluster=NAME         Name of the SerfCluster, if the namespace has several.
        """,
        List.of(
            "kserf kubectl -n kserf-system members -status=failed",
            "kserf kubectl -n kserf-system -node=node-1 monitor",
            "kserf kubectl -n kserf-system report"),
        "0 on success, 1 if no agent can be reached, otherwise the exit code of COMMAND");
  }

  @Override
  public GoFlags flags(AgentFlags agent) {
    return kubectlFlags()
        .value("node", name -> node = name)
        .value("serfcluster", name -> cluster = name);
  }

  private GoFlags kubectlFlags() {
    var flags =
        new GoFlags()
            .value("n", name -> pass("namespace", name))
            .value("kubeconfig", CompletionCandidates.FILES, file -> pass("kubeconfig", file))
            .toggle("insecure-skip-tls-verify", on -> pass("insecure-skip-tls-verify", on));
    for (String name : KUBECTL_FLAGS.split(" ")) {
      flags.value(name, value -> pass(name, value));
    }
    return flags;
  }

  private void pass(String flag, Object value) {
    kubectlArgs.add("--" + flag + "=" + value);
  }

  @Override
  public CompletionCandidates arguments() {
    return CompletionCandidates.words(COMMANDS.split(" "));
  }

  @Override
  public int run(List<String> args, AgentFlags agent, CommandConsole console) {
    if (args.isEmpty()) {
      throw CommandException.helpOnly();
    }
    String name = args.getFirst();
    if (!arguments().words().contains(name)) {
      if (Cli.SYNOPSES.containsKey(name)) {
        throw new CommandException(
            "'%s' does not connect to an agent: use one of %s"
                .formatted(name, COMMANDS.replace(" ", ", ")));
      }
      console.err().println(UnknownCommand.message(name, arguments().words()));
      return Cli.NO_COMMAND;
    }
    List<String> command = takeKubectlFlags(args);
    var kubectl = Kubectl.of(console.environment(), kubectlArgs);
    if (name.equals("report")) {
      return new SupportBundle(kubectl).write(cluster, node, console);
    }
    if (name.equals("ui")) {
      var ui = new UiCommand();
      ui.flags(agent).parse(command.subList(1, command.size()));
      return ui.runOnKubernetes(kubectl, cluster, node, agent, console);
    }
    try (var access = AgentAccess.to(TargetPod.choose(cluster, node, kubectl), kubectl)) {
      return new Cli(access.console(console)).run(command);
    }
  }

  /**
   * Parses the kubectl flags that follow the command, up to {@code --}. Returns the other words.
   */
  private List<String> takeKubectlFlags(List<String> words) {
    GoFlags flags = kubectlFlags();
    List<String> others = new ArrayList<>();
    List<String> rest = words;
    while (!rest.isEmpty() && !rest.getFirst().equals("--")) {
      String word = rest.getFirst();
      var flag =
          flags.all().stream().filter(it -> word.matches("--?" + it.name() + "(=.*)?")).findAny();
      boolean takesNextWord = flag.isPresent() && !flag.get().isToggle() && !word.contains("=");
      int length = Math.min(takesNextWord ? 2 : 1, rest.size());
      others.addAll(flag.isPresent() ? flags.parse(rest.subList(0, length)) : List.of(word));
      rest = rest.subList(length, rest.size());
    }
    others.addAll(rest);
    return others;
  }
}
