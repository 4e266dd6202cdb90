package io.kserf.playground;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A machine outside of Kubernetes with an agent of HashiCorp's serf. */
final class Machine implements AutoCloseable {
  private final String binary;
  private final String address;
  private final Path log;
  private final Process agent;

  private Machine(String binary, String address, Path log, Process agent) {
    this.binary = binary;
    this.address = address;
    this.log = log;
    this.agent = agent;
  }

  /**
   * @param host the last octet of the machine's address; see {@link Playground#address}
   * @param key the key in base64; empty for unencrypted gossip
   */
  static Machine start(Playground playground, String name, int host, Optional<String> key) {
    String binary = playground.serf();
    String address = playground.address(host);
    Path log = Path.of("target", name + ".log");
    var command =
        new ArrayList<>(
            List.of(
                binary,
                "agent",
                "-node=" + name,
                "-bind=" + address + ":7946",
                "-rpc-addr=" + address + ":7373",
                "-tag=role=vm",
                "-retry-join=" + playground.address(1) + ":9747",
                "-retry-interval=1s"));
    key.ifPresent(text -> command.add("-encrypt=" + text));
    try {
      return new Machine(
          binary,
          address,
          log,
          new ProcessBuilder(command)
              .redirectErrorStream(true)
              .redirectOutput(ProcessBuilder.Redirect.to(log.toFile()))
              .start());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** What HashiCorp's own command prints about the keys in the cluster. */
  String keys() {
    return run(binary, "keys", "-list", "-rpc-addr=" + address + ":7373");
  }

  /** How many members have this status, according to HashiCorp's own command. */
  long sees(String status) {
    return run(binary, "members", "-rpc-addr=" + address + ":7373", "-status=" + status)
        .lines()
        .filter(line -> line.matches(".* " + status + " .*"))
        .count();
  }

  Path log() {
    return log;
  }

  /** SIGINT is Serf's graceful leave. */
  void leave() {
    run("kill", "-INT", Long.toString(agent.pid()));
    agent.onExit().join();
  }

  private static String run(String... command) {
    try {
      var process = new ProcessBuilder(command).redirectErrorStream(true).start();
      var text = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      process.onExit().join();
      return text;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() {
    agent.destroyForcibly().onExit().join();
  }
}
