package io.kserf.operator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kserf.operator.kube.LoggedProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * A build of the operator in its own process, with the JVM options of its image and with leader
 * election, and the CPU time and memory that it uses.
 */
final class MeasuredOperator implements AutoCloseable {
  /** The container's memory limit, from which the heap follows; by default the chart's. */
  private static final String LIMIT = System.getProperty("membership.limit", "384m");

  private static final Path JDK = Path.of(System.getProperty("java.home"));
  private static final Pattern HEAP_USED = Pattern.compile("(?m)^Total +\\d+ +(\\d+)");
  private static final Duration DEADLINE = Duration.ofMinutes(15);
  private static final Duration IDLE_WINDOW = Duration.ofSeconds(10);
  private static final int MAX_IDLE_CPU_MILLIS = 1500;

  private final Path log;
  private final LoggedProcess process;

  /**
   * @param build the directory {@code operator} of a checkout that was packaged
   * @param node the node on which the operator is said to run
   */
  MeasuredOperator(Path build, Path kubeconfig, String node) throws IOException {
    var jar = build.resolve("target/quarkus-app/quarkus-run.jar");
    assertThat(jar).as("run ./mvnw package first").exists();
    log = Files.createTempFile("kserf-operator-", ".log");
    process =
        LoggedProcess.start(
            log,
            Map.of(
                "JDK_JAVA_OPTIONS",
                System.getProperty("membership.options", ""),
                "KUBECONFIG",
                kubeconfig.toString(),
                "HOSTNAME",
                "operator-on-" + node,
                "KSERF_LEADER_ELECTION",
                "true",
                "KSERF_NODE_NAME",
                node,
                "QUARKUS_HTTP_HOST",
                "127.0.0.1",
                "QUARKUS_HTTP_PORT",
                "0"),
            List.of(
                JDK.resolve("bin/java").toString(),
                "@" + build.resolve("jvm.options"),
                "-XX:MaxRAM=" + LIMIT,
                "-jar",
                jar.toString()));
  }

  /** Fails with the operator's log if it has exited. */
  void assertAlive() {
    assertThat(process.isAlive()).withFailMessage(process::output).isTrue();
  }

  /** Waits until the operator has started and does only its periodic work. */
  void awaitIdle() {
    var last = new long[] {cpuMillis()};
    await("the operator is idle")
        .atMost(DEADLINE)
        .pollDelay(IDLE_WINDOW)
        .pollInterval(IDLE_WINDOW)
        .until(
            () -> {
              long before = last[0];
              last[0] = cpuMillis();
              return last[0] - before < MAX_IDLE_CPU_MILLIS;
            });
  }

  /** User and system time; a tick is a hundredth of a second. */
  long cpuMillis() {
    return (proc("stat", 13) + proc("stat", 14)) * 10;
  }

  /** Resident memory without files, for which a container's limit has to suffice. */
  long residentBytes() {
    return (proc("statm", 1) - proc("statm", 2)) * 4096;
  }

  /** Forces a full collection. */
  long liveHeapBytes() throws IOException {
    var jcmd = JDK.resolve("bin/jcmd").toString();
    var histogram =
        new ProcessBuilder(jcmd, String.valueOf(process.pid()), "GC.class_histogram")
            .redirectErrorStream(true)
            .start();
    var text = new String(histogram.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    var total = HEAP_USED.matcher(text);
    assertThat(total.find()).as(text).isTrue();
    return Long.parseLong(total.group(1));
  }

  private long proc(String file, int field) {
    assertAlive();
    try {
      var text = Files.readString(Path.of("/proc", String.valueOf(process.pid()), file));
      return Long.parseLong(text.strip().split(" ")[field]);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** SIGKILL. */
  void kill() {
    process.kill();
  }

  @Override
  public void close() throws IOException {
    process.close();
    Files.deleteIfExists(log);
  }
}
