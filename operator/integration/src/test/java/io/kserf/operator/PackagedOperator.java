package io.kserf.operator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kserf.binaries.FreePorts;
import io.kserf.binaries.Repository;
import io.kserf.operator.kube.LoggedProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The operator as it is shipped, in a process of its own. */
final class PackagedOperator implements AutoCloseable {
  /** Shorter than the default, and long enough for a busy machine. */
  static final int LEASE_SECONDS = Integer.getInteger("kserf.lease", 12);

  private static final Path JAR = Repository.path("operator/target/quarkus-app/quarkus-run.jar");
  private static final Duration SOON = Duration.ofMinutes(4);
  private static final HttpClient HTTP = HttpClient.newHttpClient();

  private final int port = FreePorts.free();
  private final Path log;
  private final LoggedProcess program;

  private PackagedOperator(Path kubeconfig, Map<String, String> environment) throws IOException {
    assertThat(JAR).as("run ./mvnw package first").exists();
    log = Files.createTempFile("kserf-operator-", ".log");
    var all = new TreeMap<>(environment);
    all.put("KUBECONFIG", kubeconfig.toString());
    all.put("QUARKUS_HTTP_HOST", "127.0.0.1");
    all.put("QUARKUS_HTTP_PORT", Integer.toString(port));
    program =
        LoggedProcess.start(
            log,
            all,
            List.of(
                Path.of(System.getProperty("java.home"), "bin/java").toString(),
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-XX:MetaspaceSize=100m",
                "-XX:+UnlockDiagnosticVMOptions",
                "-XX:-BytecodeVerificationRemote",
                "-Xmx192m",
                "-XX:+ExitOnOutOfMemoryError",
                "-jar",
                JAR.toString()));
  }

  /**
   * @param environment variables in addition to those for finding the API server
   */
  static PackagedOperator start(Path kubeconfig, Map<String, String> environment) {
    try {
      return new PackagedOperator(kubeconfig, environment);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** As {@link #start}, with leader election and a lease of {@link #LEASE_SECONDS}. */
  static PackagedOperator startWithElection(Path kubeconfig, Map<String, String> environment) {
    var all = new TreeMap<>(environment);
    all.put("KSERF_LEADER_ELECTION", "true");
    all.put("KSERF_LEASE_DURATION", LEASE_SECONDS + "s");
    return start(kubeconfig, all);
  }

  void awaitLogged(String words) {
    await("the operator logs: " + words)
        .atMost(SOON)
        .untilAsserted(() -> assertThat(output()).as("alive: %s", isAlive()).contains(words));
  }

  boolean isAlive() {
    return program.isAlive();
  }

  String output() {
    return program.output();
  }

  long pid() {
    return program.pid();
  }

  /** SIGKILL. */
  void kill() {
    program.kill();
  }

  /** SIGTERM, and does not wait. */
  void terminate() {
    program.terminate();
  }

  /** The response to a probe or scrape. */
  HttpResponse<String> get(String path) {
    try {
      return HTTP.send(
          HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
              .timeout(Duration.ofSeconds(10))
              .build(),
          HttpResponse.BodyHandlers.ofString());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new AssertionError("interrupted while waiting for the operator's response", e);
    }
  }

  int statusOf(String path) {
    try {
      return get(path).statusCode();
    } catch (UncheckedIOException e) {
      return 0;
    }
  }

  /** SIGTERM, as Kubernetes stops it. */
  @Override
  public void close() {
    program.close();
    try {
      Files.deleteIfExists(log);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
