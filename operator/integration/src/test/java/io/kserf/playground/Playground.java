package io.kserf.playground;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.kserf.binaries.FetchedBinary;
import io.kserf.binaries.Repository;
import io.kserf.operator.kubernetes.Secrets;
import io.kserf.rpc.RpcOptions;
import io.kserf.rpc.tls.ClientTls;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * A playground as a user starts it with {@code deploy/local/up --detach}, with its state in this
 * module's target directory.
 */
@SuppressWarnings("unchecked") // the types of parsed JSON
final class Playground implements AutoCloseable {
  /** Playgrounds run one at a time, because each has nine programs. */
  static final String LOCK = "playground";

  /** Far longer than anything takes, unless other builds run on the machine. */
  private static final Duration DEADLINE = Duration.ofMinutes(5);

  private static final Duration POLL_INTERVAL = Duration.ofMillis(400);

  private final Path folder;
  private final String network;
  private final Path binaries;
  private final Optional<NewMachine> machine;
  private KubernetesClient api;

  private Playground(String name, Path binaries, Optional<NewMachine> machine) {
    this.folder = Path.of("target", name).toAbsolutePath();
    // Not the default network, so that a user's playground can run at the same time.
    this.network = "127.0." + (100 + ProcessHandle.current().pid() % 100);
    this.binaries = binaries;
    this.machine = machine;
  }

  /**
   * Starts a playground. If Kubernetes is not available, skips the calling test like {@link
   * FetchedBinary#orSkip}.
   *
   * @param name the name of the directory for the playground's state
   */
  static Playground startOnThisMachine(String name) {
    return start(new Playground(name, FetchedBinary.KUBERNETES.orSkip(), Optional.empty()));
  }

  /**
   * Like {@link #startOnThisMachine}, but on a {@link NewMachine} if one is available.
   *
   * @param cache an empty directory for the programs that the playground downloads
   */
  static Playground startOnANewMachine(String name, Path cache) {
    Path binaries = FetchedBinary.KUBERNETES.orSkip();
    var visible = List.of(Repository.root().toAbsolutePath().normalize(), binaries);
    return start(new Playground(name, binaries, NewMachine.create(cache, visible)));
  }

  private static Playground start(Playground playground) {
    Output up = playground.script(Duration.ofMinutes(15), "up", "--detach");
    assertThat(up.exit).as("deploy/local/up --detach%n%s", up.text).isZero();
    playground.connect();
    return playground;
  }

  static void awaitThat(String what, Callable<Boolean> condition) {
    await(what).atMost(DEADLINE).pollInterval(POLL_INTERVAL).until(condition);
  }

  private void connect() {
    Config config = Config.fromKubeconfig(folder.resolve("kubeconfig").toFile());
    config.setRequestRetryBackoffLimit(0);
    api = new KubernetesClientBuilder().withConfig(config).build();
  }

  /** An address in the network of the nodes, which have 1 to 3. */
  String address(int host) {
    return network + "." + host;
  }

  /** Where {@code kserf ui} shows the cluster. */
  URI webPage() {
    return URI.create(
        read(folder.resolve("logs/ui.log")).replaceAll("(?s).*(http://\\S+).*", "$1"));
  }

  /** What {@code deploy/local/drill} prints about one node; it must succeed. */
  String drill() {
    Output drill = script(Duration.ofMinutes(6), "drill", "--minutes", "0");
    assertThat(drill.exit).as("deploy/local/drill%n%s", drill.text).isZero();
    return drill.text;
  }

  /** HashiCorp's binary. */
  String serf() {
    return FetchedBinary.SERF.orSkip().toString();
  }

  /** Standard output and error of kubectl, which must succeed. */
  String kubectl(String... args) {
    Output output = tryKubectl(args);
    assertThat(output.exit).as("kubectl %s%n%s", String.join(" ", args), output.text).isZero();
    return output.text.strip();
  }

  /** Waits until kubectl prints a match for the regular expression at a JSONPath of the objects. */
  void awaitField(String objects, String jsonPath, String regex) {
    await(objects + " " + jsonPath)
        .atMost(DEADLINE)
        .pollInterval(POLL_INTERVAL)
        .until(
            () -> kubectl("get", objects, "-o", "jsonpath=" + jsonPath),
            value -> value.matches(regex));
  }

  /** Waits until a condition of the object is true. */
  void awaitCondition(String object, String type) {
    awaitField(object, "{.status.conditions[?(@.type=='%s')].status}".formatted(type), "True");
  }

  private Output tryKubectl(String... args) {
    return run(
        DEADLINE,
        new ProcessBuilder(
            Stream.concat(
                    Stream.of(binaries + "/kubectl", "--kubeconfig", folder + "/kubeconfig"),
                    Stream.of(args))
                .toList()));
  }

  /** Runs shell commands in the repository, and returns their output. They must succeed. */
  String shell(String script) {
    var shell = new ProcessBuilder("bash", "-ec", script).directory(Repository.root().toFile());
    shell.environment().put("KUBECONFIG", folder + "/kubeconfig");
    shell.environment().put("KSERF_PLAYGROUND", folder.toString());
    shell.environment().put("KSERF_PLAYGROUND_NETWORK", network);
    String programs = binaries + ":" + Repository.path("agent/bin").toAbsolutePath();
    shell.environment().merge("PATH", programs, (path, ours) -> ours + ":" + path);
    Output output = run(DEADLINE, shell);
    assertThat(output.exit).as("%s%n%s", script, output.text).isZero();
    return output.text;
  }

  /** For the first agent, with the credentials of a Secret, which are written below a directory. */
  RpcOptions rpcOptions(String namespace, String name, Path directory) throws IOException {
    var texts = Secrets.texts(api.secrets().inNamespace(namespace).withName(name).require());
    var files = Files.createDirectory(directory.resolve(name));
    for (var entry : texts.entrySet()) {
      Files.writeString(files.resolve(entry.getKey()), entry.getValue());
    }
    return RpcOptions.of(address(1) + ":7373")
        .withAuthKey(texts.get("token"))
        .withTls(
            ClientTls.trusting(files.resolve("ca.crt"))
                .withCertificate(files.resolve("tls.crt"), files.resolve("tls.key"))
                .withServerName(texts.get("server-name")));
  }

  /** The key that agents encrypt with. */
  String key() {
    String keyring =
        kubectl("get", "secret", "fleet-keyring", "-o", "jsonpath={.data.keyring\\.json}");
    return new String(Base64.getDecoder().decode(keyring), StandardCharsets.UTF_8).split("\"")[1];
  }

  /**
   * Everything that can be read without access to Secrets: resources, Events, all logs, the
   * environment and command line of every process of the playground. Without the external machine,
   * which gets its key by hand.
   */
  String everythingReadable() {
    var text = new StringBuilder();
    text.append(
        kubectl(
            "get",
            "serfclusters,serfmemberslices,events,daemonsets,pods,configmaps,nodes",
            "--all-namespaces",
            "-o",
            "yaml"));
    for (Path folder : List.of(folder.resolve("logs"), folder.resolve("kubelet/logs"))) {
      try (Stream<Path> logs = Files.walk(folder)) {
        logs.filter(Files::isRegularFile).map(Playground::read).forEach(text::append);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
    ProcessHandle.allProcesses()
        .filter(this::ofPlayground)
        .map(process -> Path.of("/proc", Long.toString(process.pid())))
        .forEach(process -> text.append(proc(process, "environ")).append(proc(process, "cmdline")));
    return text.toString();
  }

  private boolean ofPlayground(ProcessHandle process) {
    return proc(Path.of("/proc", Long.toString(process.pid())), "environ")
        .contains("KSERF_PLAYGROUND=" + folder);
  }

  /** Empty if the process has exited or belongs to another user. */
  private static String proc(Path process, String file) {
    try {
      return Files.readString(process.resolve(file), StandardCharsets.ISO_8859_1);
    } catch (IOException e) {
      return "";
    }
  }

  /** The value at a path in the SerfCluster's status; empty if there is none. */
  String status(Object... path) {
    return inStatus(path).map(Object::toString).orElse("");
  }

  private Optional<Object> inStatus(Object... path) {
    try {
      return Optional.ofNullable(
              api.genericKubernetesResources("kserf.io/v1alpha1", "SerfCluster")
                  .inNamespace("kserf-system")
                  .withName("fleet")
                  .get())
          .map(cluster -> cluster.get("status"))
          .map(status -> GenericKubernetesResource.get((Map<String, Object>) status, path));
    } catch (KubernetesClientException e) {
      return Optional.empty(); // for example, while the API server is down
    }
  }

  /** The number of members with this status, from the SerfCluster's; -1 while unknown. */
  int members(String status) {
    String count = status("memberCounts", status);
    return count.isEmpty() ? -1 : Integer.parseInt(count);
  }

  /** A field of one of the SerfCluster's conditions, such as its reason; empty without it. */
  String condition(String type, String field) {
    return inStatus("conditions").stream()
        .flatMap(conditions -> ((List<Map<String, Object>>) conditions).stream())
        .filter(condition -> type.equals(condition.get("type")))
        .map(condition -> String.valueOf(condition.get(field)))
        .findFirst()
        .orElse("");
  }

  /** SIGKILL to a process that the playground keeps running, such as {@code operator}. */
  void killComponent(String name) {
    kill(folder.resolve("pids").resolve(name));
  }

  private static void kill(Path pidFile) {
    long pid = Long.parseLong(read(pidFile).split("\\s")[0]);
    ProcessHandle process = ProcessHandle.of(pid).orElseThrow();
    process.destroyForcibly();
    process.onExit().join();
  }

  /** Pid files of agents: one for each that runs. */
  List<Path> agents() {
    try (Stream<Path> files = Files.list(folder.resolve("kubelet/pids"))) {
      return files
          .filter(file -> file.getFileName().toString().contains("_kserf-system_"))
          .sorted()
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Runs {@code deploy/local/down}, and checks that nothing of the playground is left. */
  @Override
  public void close() {
    api.close();
    Output down = script(DEADLINE, "down");
    machine.ifPresent(NewMachine::close);
    assertThat(down.exit).as("deploy/local/down%n%s", down.text).isZero();
    List<String> left =
        ProcessHandle.allProcesses()
            .map(p -> p.info().commandLine().orElse(""))
            .filter(line -> line.contains(folder.toString()))
            .toList();
    assertThat(left).as("processes left by the playground").isEmpty();
  }

  private record Output(int exit, String text) {}

  /** Runs a program of {@code deploy/local}. */
  private Output script(Duration limit, String name, String... args) {
    String[] command =
        Stream.concat(Stream.of(Repository.root() + "/deploy/local/" + name), Stream.of(args))
            .toArray(String[]::new);
    var builder =
        new ProcessBuilder(machine.map(there -> there.command(command)).orElse(List.of(command)));
    machine.ifPresent(
        there -> {
          builder.environment().clear();
          builder.environment().putAll(there.environment());
        });
    builder.environment().put("KUBEBUILDER_ASSETS", binaries.toString());
    builder.environment().put("KSERF_PLAYGROUND", folder.toString());
    builder.environment().put("KSERF_PLAYGROUND_NETWORK", network);
    // The stand-in for the kubelet brings changed Secrets into pods within a moment.
    builder.environment().put("KSERF_MOUNT_DELAY", "1s");
    // Reduces the CPU time of agents and Go programs.
    builder
        .environment()
        .put("KSERF_JAVA_OPTS", System.getenv().getOrDefault("KSERF_JAVA_OPTS", ""));
    builder.environment().put("GOGC", "400");
    return run(limit, builder);
  }

  private static Output run(Duration limit, ProcessBuilder builder) {
    try {
      Path log = Files.createTempFile("playground", ".log");
      builder.redirectErrorStream(true).redirectOutput(log.toFile());
      Process process = builder.start();
      process.getOutputStream().close();
      boolean ended = process.waitFor(limit.toSeconds(), TimeUnit.SECONDS);
      if (!ended) {
        process.destroy();
      }
      String text = Files.readString(log, StandardCharsets.UTF_8);
      Files.delete(log);
      return ended
          ? new Output(process.exitValue(), text)
          : new Output(-1, text + "\nnot done within " + limit);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }

  private static String read(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
