package io.kserf.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kserf.binaries.MissingPrerequisite;
import io.kserf.binaries.Repository;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;

/**
 * Runs {@code bin/kserf}, or the program in the property {@code kserf.binary}, as a separate
 * process and captures its output.
 */
final class AgentProcess implements AutoCloseable {
  private static final Path LAUNCHER =
      Path.of(System.getProperty("kserf.binary", Repository.path("agent/bin/kserf").toString()));
  private static final Duration TIMEOUT = Duration.ofMinutes(3);

  private final Process process;
  private final List<String> out = new CopyOnWriteArrayList<>();
  private final List<String> err = new CopyOnWriteArrayList<>();
  private final List<Thread> readers;

  private AgentProcess(Process process) {
    this.process = process;
    readers = List.of(read(process.getInputStream(), out), read(process.getErrorStream(), err));
  }

  /** Runs {@code kserf} with these arguments. */
  static AgentProcess kserf(Path directory, List<String> words) throws IOException {
    return kserf(directory, Map.of(), words);
  }

  /** Runs {@code kserf} with additional environment variables. */
  static AgentProcess kserf(Path directory, Map<String, String> environment, List<String> words)
      throws IOException {
    var command = new ArrayList<String>();
    command.add(LAUNCHER.toString());
    command.addAll(words);
    return start(directory, environment, command);
  }

  static AgentProcess kserf(Path directory, String... words) throws IOException {
    return kserf(directory, List.of(words));
  }

  /** An agent whose gossip and RPC are on one loopback address. */
  static AgentProcess agent(Path directory, String name, String ip, String... more)
      throws IOException {
    var words =
        new ArrayList<>(
            List.of("agent", "-node=" + name, "-bind=" + ip, "-rpc-addr=" + ip + ":7373"));
    words.addAll(List.of(more));
    return kserf(directory, words);
  }

  /**
   * Runs {@code kserf} in new namespaces, where it has no privileges over the machine.
   *
   * @param namespaces options of {@code unshare}
   * @param setup shell commands that run first, inside the namespaces
   */
  static AgentProcess isolated(Path directory, String namespaces, String setup, String... words)
      throws IOException {
    var probe = new ProcessBuilder("sh", "-c", "unshare -r " + namespaces + " true");
    if (probe.start().onExit().join().exitValue() != 0) {
      throw MissingPrerequisite.skipOrFail(
          "the tests of isolated agents (they need Linux with user namespaces)");
    }
    var command = new ArrayList<>(List.of("unshare", "-r", namespaces, "sh", "-ec"));
    command.addAll(List.of(setup + "; exec \"$0\" \"$@\"", launcher()));
    command.addAll(List.of(words));
    return start(directory, command);
  }

  static AgentProcess start(Path directory, List<String> command) throws IOException {
    return start(directory, Map.of(), command);
  }

  private static AgentProcess start(
      Path directory, Map<String, String> environment, List<String> command) throws IOException {
    var builder = new ProcessBuilder(command).directory(directory.toFile());
    builder.environment().remove("SERF_RPC_ADDR");
    builder.environment().remove("SERF_RPC_AUTH");
    builder.environment().remove("KUBERNETES_SERVICE_HOST");
    builder.environment().putAll(environment);
    return new AgentProcess(builder.start());
  }

  /** The launcher's path, for shell scripts. */
  static String launcher() {
    return LAUNCHER.toString();
  }

  private static Thread read(InputStream from, List<String> to) {
    return Thread.ofVirtual()
        .start(
            () -> {
              try (var lines =
                  new BufferedReader(new InputStreamReader(from, StandardCharsets.UTF_8))) {
                lines.lines().forEach(to::add);
              } catch (IOException e) {
                to.add(e.toString());
              }
            });
  }

  /**
   * Waits until a line of the standard output contains {@code part}. Kills the process and fails if
   * none does.
   */
  AgentProcess awaitLine(String part) {
    try {
      await()
          .atMost(TIMEOUT)
          .pollDelay(Duration.ZERO)
          .pollInterval(Duration.ofMillis(20))
          .until(
              () -> {
                boolean ended = !process.isAlive();
                if (ended) {
                  awaitEndOfOutput();
                }
                boolean printed = out.stream().anyMatch(line -> line.contains(part));
                assertThat(printed || !ended).as("ended without '%s':\n%s", part, text()).isTrue();
                return printed;
              });
      return this;
    } catch (RuntimeException | Error e) {
      close();
      throw e;
    }
  }

  AgentProcess awaitRunning() {
    return awaitLine("Log data will now stream in");
  }

  /** Sends a signal, {@code INT} for instance. */
  AgentProcess signal(String name) throws IOException, InterruptedException {
    int sent = new ProcessBuilder("kill", "-" + name, String.valueOf(pid())).start().waitFor();
    assertThat(sent).isZero();
    return this;
  }

  void closeInput() throws IOException {
    process.getOutputStream().close();
  }

  long pid() {
    return process.pid();
  }

  /** Waits until the process has exited and all its output is read. Returns the exit code. */
  int exit() throws InterruptedException {
    assertThat(process.waitFor(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS))
        .as("still runs:\n%s", text())
        .isTrue();
    awaitEndOfOutput();
    return process.exitValue();
  }

  private void awaitEndOfOutput() throws InterruptedException {
    for (Thread reader : readers) {
      reader.join(TIMEOUT);
    }
  }

  List<String> lines() {
    return out;
  }

  String text() {
    return String.join("\n", out);
  }

  String errors() {
    return String.join("\n", err);
  }

  boolean isAlive() {
    return process.isAlive();
  }

  /**
   * Returns when the process has exited, so that its ports are free and its files stay as they are.
   */
  @Override
  public void close() {
    process.descendants().forEach(ProcessHandle::destroyForcibly);
    process.destroyForcibly().onExit().join();
  }
}
