package io.kserf.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.kserf.cli.command.AgentFlags;
import io.kserf.cli.command.CommandConsole;
import io.kserf.cli.command.CommandException;
import io.kserf.cli.kubectl.AgentAccess;
import io.kserf.cli.kubectl.Kubectl;
import io.kserf.cli.kubectl.TargetPod;
import io.kserf.rpc.RpcClient;
import io.kserf.rpc.RpcException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/**
 * {@code kserf kubectl report}: writes a zip file for bug reports, with as much as a broken cluster
 * still provides. No Secret is included, and known keys and tokens are redacted wherever they
 * occur.
 */
final class SupportBundle {
  private static final String REDACTED = "(secret)";

  private static final List<String> COMMANDS =
      List.of("members -detailed", "info", "reachability -verbose");

  private final Kubectl kubectl;
  private final List<String> secrets = new ArrayList<>();
  private final Map<String, String> files = new LinkedHashMap<>();

  SupportBundle(Kubectl kubectl) {
    this.kubectl = kubectl;
  }

  /**
   * Writes the bundle to the working directory, and returns the exit code.
   *
   * @param cluster the SerfCluster's name, or empty if the namespace has only one
   * @param node the node whose agent is queried, or empty for any node
   */
  int write(String cluster, String node, CommandConsole console) {
    String name = cluster.isEmpty() ? onlyCluster() : cluster;
    Path file = Path.of(name + "-report.zip");
    console
        .err()
        .println("Collecting data from the cluster and Kubernetes. This takes a few seconds...");
    addAgentState(name, node, console);
    addKubernetesState(name);
    try {
      save(file, secrets);
    } catch (FileAlreadyExistsException e) {
      throw new CommandException(file + " already exists: move or delete it first");
    } catch (IOException e) {
      throw new CommandException("Cannot write " + file + ": " + e.getMessage());
    }
    console.out().println("Wrote " + file + ", without keys and tokens.");
    console.err().println("(check it for sensitive names and addresses before you send it)");
    return 0;
  }

  private String onlyCluster() {
    String names =
        kubectl.run("get", "serfclusters", "--output=jsonpath={.items[*].metadata.name}");
    if (names.isEmpty() || names.contains(" ")) {
      throw new CommandException(
          names.isEmpty()
              ? "This namespace has no SerfCluster: choose another with -n"
              : "This namespace has several SerfClusters. Choose one with -serfcluster: " + names);
    }
    return names;
  }

  private void addAgentState(String cluster, String node, CommandConsole base) {
    try (var access = AgentAccess.to(TargetPod.choose(cluster, node, kubectl), kubectl)) {
      CommandConsole console = access.console(base);
      secrets.add(access.token());
      try (RpcClient client = new AgentFlags(console.environment()).connect()) {
        secrets.addAll(client.gatherKeys().keys().keySet());
      } catch (RpcException e) {
        // A cluster without encryption has no keys.
      }
      for (String command : COMMANDS) {
        List<String> words = List.of(command.split(" "));
        var output = new ByteArrayOutputStream();
        new Cli(console.withOutput(new PrintStream(output, true, UTF_8))).run(words);
        files.put(words.getFirst() + ".txt", output.toString(UTF_8));
      }
    } catch (CommandException e) {
      files.put("no-agent.txt", e.getMessage() + "\n");
    }
  }

  /** If the user may not read a resource, its file contains the error instead. */
  void addKubernetesState(String cluster) {
    String ofCluster = "--selector=app.kubernetes.io/instance=" + cluster;
    String ofOperator = "--selector=app.kubernetes.io/name=kserf-operator";
    String resources =
        "serfmemberslices,serfhandlers,serfservices,serfhealingpolicies,serfhealings,serffences";
    add("versions.txt", "version");
    add("nodes.txt", "get", "nodes", "--output=wide");
    add("cluster.yaml", "get", "serfcluster", cluster, "--output=yaml");
    add("members.yaml", "get", resources, "--output=yaml");
    // A table leaves out the payloads of events and queries, which may be confidential.
    add("messages.txt", "get", "serfevents,serfqueries", "--output=wide");
    add("objects.yaml", "get", "daemonsets,configmaps,services,pods", ofCluster, "--output=yaml");
    add("events.txt", "get", "events", "--sort-by=.lastTimestamp");
    add("agents.log", "logs", ofCluster, "--prefix", "--tail=500");
    add("operator.log", "logs", ofOperator, "--prefix", "--tail=5000");
  }

  private void add(String name, String... words) {
    try {
      files.put(name, kubectl.run(words));
    } catch (CommandException e) {
      files.put(name, "kubectl %s: %s\n".formatted(String.join(" ", words), e.getMessage()));
    }
  }

  /** Writes the collected files without the secrets. Fails if the zip file already exists. */
  void save(Path file, List<String> secrets) throws IOException {
    try (var zip =
        new ZipOutputStream(Files.newOutputStream(file, StandardOpenOption.CREATE_NEW))) {
      for (var entry : files.entrySet()) {
        String text = entry.getValue();
        for (String secret : secrets) {
          text = secret.isEmpty() ? text : text.replace(secret, REDACTED);
        }
        zip.putNextEntry(new ZipEntry(entry.getKey()));
        zip.write(text.getBytes(UTF_8));
      }
    }
  }
}
