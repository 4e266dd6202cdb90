package io.kserf.cli;

import io.kserf.cli.command.AgentFlags;
import io.kserf.cli.command.Command;
import io.kserf.cli.command.CommandConsole;
import io.kserf.cli.command.CommandException;
import io.kserf.cli.kubectl.AgentAccess;
import io.kserf.cli.kubectl.Kubectl;
import io.kserf.cli.kubectl.KubectlException;
import io.kserf.cli.kubectl.TargetPod;
import io.kserf.cli.ui.UiCommand;
import io.kserf.daemon.flags.CompletionCandidates;
import io.kserf.daemon.flags.GoFlags;
import io.kserf.daemon.flags.Help;
import java.util.ArrayList;
import java.util.List;

/**
 * Runs the other commands against a SerfCluster on Kubernetes. They read the agent's address from
 * their environment, as they would elsewhere. With the plugin {@code kubectl-kserf} this command is
 * {@code kubectl kserf}.
 */
final class KubectlCommand implements Command {
  private static final String REPORT = "report";
  private static final String UI = "ui";

  /** The commands that connect to an agent. */
  private static final CompletionCandidates COMMANDS =
      CompletionCandidates.words(
          "event",
          "force-leave",
          "info",
          "join",
          "keys",
          "leave",
          "members",
          "monitor",
          "query",
          "reachability",
          REPORT,
          "rtt",
          "tags",
          UI);

  private final List<String> kubectlFlags = new ArrayList<>();
  private String node = "";
  private String cluster = "";

  @Override
  public String synopsis() {
    return "Runs a command against a SerfCluster on Kubernetes";
  }

  @Override
  public Help help() {
    return new Help(
        "kubectl [options] COMMAND [ARGUMENTS]",
        """
        Runs another command of kserf against an agent on Kubernetes, by way of the API server. Where
        kubectl-kserf is on the PATH, 'kubectl kserf' is the same. You need the rights to see pods, to
        get the Secret CLUSTER-client, and to create pods/portforward.

        The command 'report' writes CLUSTER-report.zip for a bug report: what Kubernetes and the agent say
        of the cluster, and logs. Keys and tokens are left out.
        """,
        """
        -context=NAME             Context of the kubeconfig.
        -kubeconfig=FILE          Where kubectl finds the API server.
        -n=NAME                   Namespace of the cluster. Default: the context's.
        -node=NAME                Asks the agent of this node.
        -serfcluster=NAME         Name of the SerfCluster, where there are several.
        """,
        List.of(
            "kserf kubectl -n kserf-system members -status=failed",
            "kserf kubectl -n kserf-system -node=node-1 monitor",
            "kserf kubectl -n kserf-system report"),
        "0 if the command succeeded, else that of COMMAND, or 1");
  }

  @Override
  public GoFlags flags(AgentFlags agent) {
    return new GoFlags()
        .value("context", name -> kubectlFlags.add("--context=" + name))
        .value(
            "kubeconfig",
            CompletionCandidates.FILES,
            file -> kubectlFlags.add("--kubeconfig=" + file))
        .value("n", name -> kubectlFlags.add("--namespace=" + name))
        .value("node", name -> node = name)
        .value("serfcluster", name -> cluster = name);
  }

  @Override
  public CompletionCandidates arguments() {
    return COMMANDS;
  }

  @Override
  public int run(List<String> words, CommandConsole console) {
    List<String> command = flags(new AgentFlags(console.environment())).parse(words);
    if (command.isEmpty()) {
      throw CommandException.helpOnly();
    }
    if (!COMMANDS.words().contains(command.getFirst())) {
      throw new CommandException(
          "'%s' connects to no agent: use one of %s"
              .formatted(command.getFirst(), String.join(", ", COMMANDS.words())));
    }
    var kubectl = Kubectl.of(console.environment(), kubectlFlags);
    try {
      if (command.getFirst().equals(REPORT)) {
        return new SupportBundleCommand(console, kubectl).write(cluster, node);
      }
      if (command.getFirst().equals(UI)) {
        List<String> rest = command.subList(1, command.size());
        return new UiCommand().runOnKubernetes(rest, kubectl, cluster, node, console);
      }
      try (var access = AgentAccess.to(TargetPod.choose(cluster, node, kubectl), kubectl)) {
        return new Cli(access.console(console)).run(command);
      }
    } catch (KubectlException e) {
      throw new CommandException(String.valueOf(e.getMessage())).withAdvice(e.advice());
    }
  }
}
