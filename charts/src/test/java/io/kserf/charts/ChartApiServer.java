package io.kserf.charts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kserf.binaries.ApiServerFlags;
import io.kserf.binaries.FetchedBinary;
import io.kserf.binaries.FreePorts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;

/** A real, empty Kubernetes API server with its etcd, on loopback. */
final class ChartApiServer implements AutoCloseable {
  private final Path binaries = FetchedBinary.KUBERNETES.orSkip();
  private final Path folder;
  private final List<Process> processes = new ArrayList<>();

  /**
   * @param folder an empty directory for the server's state
   */
  ChartApiServer(Path folder) {
    this.folder = folder;
    int port = FreePorts.free();
    writeFiles(port);
    try {
      var etcd = startEtcd();
      startApiServer(etcd, port);
      await("the API server is ready")
          .atMost(Duration.ofSeconds(60))
          .until(() -> run("", "get", "namespace", "default").exit() == 0);
    } catch (RuntimeException | Error e) {
      close();
      throw e;
    }
  }

  /** A kubeconfig with all permissions. */
  Path kubeconfig() {
    return folder.resolve("kubeconfig");
  }

  /** Runs kubectl, which must succeed, and returns its output. */
  String kubectl(String... args) {
    var result = run("", args);
    assertThat(result.exit()).as(result.text()).isZero();
    return result.text();
  }

  /** The exit code and output of a command. */
  record Result(int exit, String text) {}

  Result run(String input, String... args) {
    var command = new ArrayList<>(List.of(binaries.resolve("kubectl").toString()));
    command.addAll(List.of("--kubeconfig", kubeconfig().toString()));
    command.addAll(List.of(args));
    return execute(input, command);
  }

  static Result execute(String input, List<String> command) {
    try {
      var process = new ProcessBuilder(command).redirectErrorStream(true).start();
      try (var stdin = process.getOutputStream()) {
        stdin.write(input.getBytes(StandardCharsets.UTF_8));
      }
      var text = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      return new Result(process.waitFor(), text);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new AssertionError("interrupted while running " + command, e);
    }
  }

  @Override
  public void close() {
    for (var process : processes.reversed()) {
      process.destroyForcibly().onExit().join();
    }
  }

  private String startEtcd() {
    var clients = "http://127.0.0.1:" + FreePorts.free();
    var peers = "http://127.0.0.1:" + FreePorts.free();
    start(
        "etcd",
        "--data-dir=" + folder.resolve("etcd"),
        "--listen-client-urls=" + clients,
        "--advertise-client-urls=" + clients,
        "--listen-peer-urls=" + peers,
        "--initial-advertise-peer-urls=" + peers,
        "--initial-cluster=default=" + peers,
        "--unsafe-no-fsync");
    return clients;
  }

  private void startApiServer(String etcd, int port) {
    var flags =
        ApiServerFlags.appendedTo(
            binaries,
            "--etcd-servers=" + etcd,
            "--bind-address=127.0.0.1",
            "--advertise-address=127.0.0.1",
            "--secure-port=" + port,
            "--service-cluster-ip-range=10.0.0.0/24",
            "--authorization-mode=RBAC",
            "--token-auth-file=" + folder.resolve("tokens.csv"),
            "--service-account-issuer=https://kubernetes.default.svc",
            "--service-account-key-file=" + folder.resolve("accounts.pem"),
            "--service-account-signing-key-file=" + folder.resolve("accounts.pem"),
            "--endpoint-reconciler-type=none",
            "--cert-dir=" + folder.resolve("certificates"));
    start("kube-apiserver", flags.toArray(String[]::new));
  }

  private void start(String program, String... args) {
    var command = new ArrayList<>(List.of(binaries.resolve(program).toString()));
    command.addAll(List.of(args));
    try {
      processes.add(
          new ProcessBuilder(command)
              .redirectErrorStream(true)
              .redirectOutput(folder.resolve(program + ".log").toFile())
              .start());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void writeFiles(int port) {
    try {
      var keys = KeyPairGenerator.getInstance("RSA");
      keys.initialize(2048);
      var key =
          Base64.getMimeEncoder().encodeToString(keys.generateKeyPair().getPrivate().getEncoded());
      Files.writeString(
          folder.resolve("accounts.pem"),
          "-----BEGIN PRIVATE KEY-----\n" + key + "\n-----END PRIVATE KEY-----\n");
      Files.writeString(folder.resolve("tokens.csv"), "of-a-test,admin,admin,\"system:masters\"\n");
      Files.writeString(
          kubeconfig(),
          """
          apiVersion: v1
          kind: Config
          clusters: [{name: test, cluster: {server: "https://127.0.0.1:%d", insecure-skip-tls-verify: true}}]
          users: [{name: test, user: {token: of-a-test}}]
          contexts: [{name: test, context: {cluster: test, user: test}}]
          current-context: test
          """
              .formatted(port));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every Java runtime has RSA", e);
    }
  }
}
