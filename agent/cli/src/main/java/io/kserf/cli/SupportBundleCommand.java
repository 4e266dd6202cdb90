package io.kserf.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.kserf.cli.command.AgentFlags;
import io.kserf.cli.command.CommandConsole;
import io.kserf.cli.command.CommandException;
import io.kserf.cli.kubectl.AgentAccess;
import io.kserf.cli.kubectl.Kubectl;
import io.kserf.cli.kubectl.KubectlException;
import io.kserf.cli.kubectl.SupportBundle;
import io.kserf.cli.kubectl.TargetPod;
import io.kserf.rpc.RpcClient;
import io.kserf.rpc.RpcException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** {@code kserf kubectl report}: collects as much as a broken cluster still provides. */
final class SupportBundleCommand {
  private static final List<List<String>> COMMANDS =
      List.of(
          List.of("members", "-detailed"), List.of("info"), List.of("reachability", "-verbose"));

  private final CommandConsole console;
  private final Kubectl kubectl;
  private final List<String> secrets = new ArrayList<>();
  private final Map<String, String> outputs = new LinkedHashMap<>();

  SupportBundleCommand(CommandConsole console, Kubectl kubectl) {
    this.console = console;
    this.kubectl = kubectl;
  }

  /**
   * Writes the file into the working directory.
   *
   * @param cluster a SerfCluster's name; empty if there is only one
   * @param node the node whose agent is asked; empty for any
   */
  int write(String cluster, String node) {
    String name = cluster.isEmpty() ? onlyCluster() : cluster;
    Path file = Path.of(name + "-report.zip");
    console.err().println("Asking the cluster and Kubernetes, which takes some seconds...");
    runCommands(name, node);
    try (var bundle = new SupportBundle(file, secrets)) {
      bundle.describe(name, kubectl);
      for (var output : outputs.entrySet()) {
        bundle.add(output.getKey(), output.getValue());
      }
    } catch (FileAlreadyExistsException e) {
      throw new CommandException(file + " is there already: move it away first");
    } catch (IOException e) {
      throw new CommandException("Cannot write " + file + ": " + e.getMessage());
    }
    console.out().println("Wrote " + file + ", without keys and tokens.");
    console.err().println("(look through it for names and addresses before you send it)");
    return 0;
  }

  private String onlyCluster() {
    String names =
        kubectl.run("get", "serfclusters", "--output=jsonpath={.items[*].metadata.name}");
    if (names.isEmpty() || names.contains(" ")) {
      throw new CommandException(
          names.isEmpty()
              ? "There is no SerfCluster here: choose the namespace with -n"
              : "There are several SerfClusters here, choose one with -serfcluster: " + names);
    }
    return names;
  }

  private void runCommands(String cluster, String node) {
    try (var access = AgentAccess.to(TargetPod.choose(cluster, node, kubectl), kubectl)) {
      CommandConsole agentContext = access.console(console);
      secrets.add(access.token());
      secrets.addAll(keys(agentContext));
      for (List<String> command : COMMANDS) {
        outputs.put(command.getFirst() + ".txt", outputOf(command, agentContext));
      }
    } catch (KubectlException | CommandException e) {
      outputs.put("no-agent.txt", e.getMessage() + "\n");
    }
  }

  private static String outputOf(List<String> command, CommandConsole agentContext) {
    var output = new ByteArrayOutputStream();
    new Cli(agentContext.withOutput(new PrintStream(output, true, UTF_8))).run(command);
    return output.toString(UTF_8);
  }

  private static List<String> keys(CommandConsole agentContext) {
    try (RpcClient client = new AgentFlags(agentContext.environment()).connect()) {
      return List.copyOf(client.gatherKeys().keys().keySet());
    } catch (RpcException e) {
      return List.of(); // There are none where gossip is not encrypted.
    }
  }
}
