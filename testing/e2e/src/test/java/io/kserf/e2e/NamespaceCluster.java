package io.kserf.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.kserf.binaries.FetchedBinary;
import io.kserf.binaries.MissingPrerequisite;
import io.kserf.binaries.Repository;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The cluster that {@code testing/e2e/cluster} runs: a stacked control plane and kubelets in Linux
 * namespaces on this machine.
 */
final class NamespaceCluster implements Cluster {
  private static final Path FOLDER = Repository.path("testing/e2e");
  private static final Path STATE = FOLDER.resolve("target/cluster");

  /** Whether the cluster keeps running after the tests, for the next run. */
  private static final boolean KEEP = Boolean.getBoolean("e2e.keep");

  /** Whether kubelets report every second, and Kubernetes notices a dead node after 6 s. */
  private static final boolean FAST = Boolean.getBoolean("e2e.fast");

  /** Whether nodes, pods and Services have only IPv6 addresses. */
  private static final boolean IPV6 = Boolean.getBoolean("e2e.ipv6");

  /** Options for all of Kserf's JVMs on the cluster. */
  private static final String JAVA_OPTIONS = System.getProperty("e2e.java-options", "");

  /** Replaces all rules by an empty chain. */
  private static final String FIREWALL =
      "add table inet host; delete table inet host; add table inet host;"
          + " add chain inet host in { type filter hook input priority 0; }; ";

  private NamespaceCluster() {}

  /** Starts a cluster with this many nodes, all Ready. */
  static NamespaceCluster up(int nodes) {
    if (!System.getProperty("os.name").equals("Linux")
        || !System.getProperty("user.name").equals("root")) {
      throw MissingPrerequisite.skipOrFail(
          "a cluster of its own needs Linux and root: -De2e=kubeconfig takes another one");
    }
    var cluster = new NamespaceCluster();
    cluster.close();
    var command = new ArrayList<>(List.of("up", String.valueOf(nodes)));
    if (FAST) {
      command.add("--fast");
    }
    if (IPV6) {
      command.add("--ipv6");
    }
    run(process(command));
    return cluster;
  }

  @Override
  public Path kubeconfig() {
    return STATE.resolve("kubeconfig");
  }

  /** These kubelets update mounted Secrets sooner than by default. See testing/e2e/node. */
  @Override
  public Map<String, Object> values() {
    return Map.of("operator.env.KSERF_MOUNT_DELAY", "20s");
  }

  /**
   * Publishes like a release, but to the cluster's own registry, from which nodes pull all images.
   */
  @Override
  public List<String> publish() {
    var publish = Repository.path("deploy/publish").toString();
    var printed = run(new ProcessBuilder(publish, "--built", registry() + "/kserf"));
    if (!JAVA_OPTIONS.isEmpty()) {
      List.of("kserf", "kserf-operator").forEach(this::addJavaOptions);
    }
    var install = printed.lines().toList().getLast().strip();
    var prefix = "helm install kserf ";
    assertThat(install).startsWith(prefix);
    return List.of(install.substring(prefix.length()).split(" "));
  }

  /**
   * The image is changed, because the pods that reset connections have no configurable variables.
   */
  private void addJavaOptions(String name) {
    var image = "%s/kserf/%s:%s".formatted(registry(), name, Images.TAG);
    var crane = FetchedBinary.CRANE.orSkip().toString();
    run(
        new ProcessBuilder(
            crane,
            "mutate",
            image + "-" + Images.ARCHITECTURE,
            "--tag=" + image,
            "--env=JAVA_TOOL_OPTIONS=" + JAVA_OPTIONS));
  }

  @Override
  public String registry() {
    return run("registry").strip();
  }

  @Override
  public void ctr(String node, String... words) {
    run(Stream.concat(Stream.of("ctr", node), Stream.of(words)).toArray(String[]::new));
  }

  @Override
  public void command(String... words) {
    run(words);
  }

  @Override
  public void startDatabase(String firstNode, String secondNode) {
    run(process("database", List.of(firstNode, secondNode)));
  }

  @Override
  public void startStore() {
    run(process("store", List.of()));
  }

  @Override
  public void cutPower(String node) {
    run("node", "kill", node);
  }

  @Override
  public void boot(String node) {
    run("node", "boot", node);
  }

  @Override
  public Map<String, String> leaders() {
    return run("leaders")
        .lines()
        .map(line -> line.split(" ", 2))
        .collect(Collectors.toMap(words -> words[0], words -> words[1]));
  }

  @Override
  public void moveLeadersTo(String node) {
    run("lead", node);
  }

  @Override
  public void awaitControlPlane() {
    run("healthy");
  }

  /** Each line ends with the client, such as {@code [::ffff:10.244.1.2]:40000}. */
  @Override
  public List<String> apiServerClients(String node) {
    return run("network", node, "ss", "-Htn", "state", "established", "sport = :6443")
        .lines()
        .map(line -> line.strip().replaceFirst(".* \\[?(?:::ffff:)?([^]]+)]?:\\d+$", "$1"))
        .toList();
  }

  @Override
  public void unplug(String node) {
    run("link", node, "down");
  }

  @Override
  public void plug(String node) {
    run("link", node, "up");
  }

  @Override
  public void drop(String node, String... packets) {
    var rules =
        Stream.of(packets)
            .map(packet -> "add rule inet host in " + packet + " drop")
            .collect(Collectors.joining("; ", FIREWALL, ""));
    run("network", node, FetchedBinary.NFT.orSkip().toString(), rules);
  }

  @Override
  public void setSyncFrequency(String node, String time) {
    run("sync-frequency", node, time);
  }

  @Override
  public void setNextPodAddress(String node, String address) {
    run("next-address", node, address);
  }

  @Override
  public Path disk(String name) {
    return STATE.resolve("data").resolve(name);
  }

  @Override
  public boolean hasOutside() {
    return true;
  }

  @Override
  public Path helper() {
    return STATE.resolve("helper");
  }

  /** The program runs in the network namespace of the switch that connects the nodes. */
  @Override
  public Process startOutside(Path log, List<String> command) {
    return startIn("switch", log, command);
  }

  @Override
  public Process startOn(String node, Path log, List<String> command) {
    return startIn(node, log, command);
  }

  @Override
  public Process startIn(Pod pod, Path log, List<String> command) {
    return start(
        Stream.of("pod-network", pod.getSpec().getNodeName(), pod.getStatus().getPodIP()),
        log,
        command);
  }

  private static Process startIn(String network, Path log, List<String> command) {
    return start(Stream.of("network", network), log, command);
  }

  private static Process start(Stream<String> where, Path log, List<String> command) {
    var words = Stream.concat(where, command.stream()).toList();
    try {
      return process(words).redirectErrorStream(true).redirectOutput(log.toFile()).start();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public String outside() {
    return IPV6 ? "[fd77::1]" : "10.77.0.1";
  }

  @Override
  public void addSite() {
    run("site");
  }

  @Override
  public Process startInSite(Path log, List<String> command) {
    return startIn("west", log, command);
  }

  @Override
  public void cutSite(boolean isCut) {
    run("link", "west", isCut ? "down" : "up");
  }

  @Override
  public void close() {
    if (!KEEP) {
      run("down");
    }
  }

  private String run(String... words) {
    return run(process(List.of(words)));
  }

  /** Returns the program's stdout. Progress and errors go to the test's output. */
  private static String run(ProcessBuilder command) {
    try {
      var running = command.redirectError(ProcessBuilder.Redirect.INHERIT).start();
      running.getOutputStream().close();
      var answer = new String(running.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      if (running.waitFor() != 0) {
        throw new IllegalStateException(
            "%s failed: %s".formatted(String.join(" ", command.command()), answer));
      }
      return answer;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted at " + command.command(), e);
    }
  }

  private static ProcessBuilder process(List<String> words) {
    return process("cluster", words);
  }

  private static ProcessBuilder process(String name, List<String> words) {
    var script = FOLDER.resolve(name).toString();
    var builder = new ProcessBuilder(Stream.concat(Stream.of(script), words.stream()).toList());
    builder.environment().put("KSERF_E2E", STATE.toString());
    try {
      Files.createDirectories(STATE.getParent());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return builder;
  }
}
