package io.kserf.playground;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A container, run as a local process. Its pid is stored in a file, so that the next stand-in can
 * kill the process if this stand-in is killed. The file has one line: the pid, the start time, and
 * the start of the last argument, by which {@code deploy/local/lib.sh} recognizes the process.
 */
final class ContainerProcess {
  private static final Logger LOG = LoggerFactory.getLogger(ContainerProcess.class.getName());

  private final Process process;
  private final Path pidFile;

  private ContainerProcess(Process process, Path pidFile) {
    this.process = process;
    this.pidFile = pidFile;
  }

  /**
   * @param log the file to which stdout and stderr are appended; its directory and that of {@code
   *     pidFile} must exist
   * @throws UncheckedIOException if the program cannot be started
   */
  static ContainerProcess start(
      List<String> command,
      Map<String, String> environment,
      Path workingDirectory,
      Path log,
      Path pidFile) {
    try {
      Files.createDirectories(workingDirectory);
      var builder =
          new ProcessBuilder(command)
              .directory(workingDirectory.toFile())
              .redirectErrorStream(true)
              .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()));
      // A container does not inherit the kubelet's environment, except what the launcher needs.
      builder.environment().keySet().retainAll(List.of("PATH", "HOME", "LANG", "KSERF_JAVA_OPTS"));
      builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
      builder.environment().putAll(environment);
      Process process = builder.start();
      process.getOutputStream().close();
      String argument = command.getLast().strip().lines().findFirst().orElse("");
      Files.writeString(
          pidFile, process.pid() + " " + startMillis(process.toHandle()) + " " + argument);
      return new ContainerProcess(process, pidFile);
    } catch (IOException e) {
      throw new UncheckedIOException(
          "cannot start " + command.getFirst() + ": " + e.getMessage(), e);
    }
  }

  /** Kills the processes that an earlier stand-in left behind, identified by pid and start time. */
  static void endLeftOvers(Path pidDirectory) {
    try (Stream<Path> files = Files.list(pidDirectory)) {
      for (Path file : files.toList()) {
        String record = Files.readString(file);
        // The file is incomplete if the stand-in was killed while writing it.
        if (record.matches("\\d+ \\d+ .*")) {
          String[] numbers = record.split(" ");
          ProcessHandle.of(Long.parseLong(numbers[0]))
              .filter(handle -> startMillis(handle) == Long.parseLong(numbers[1]))
              .ifPresent(
                  handle -> {
                    LOG.info("killing leftover process {}", numbers[0]);
                    handle.destroyForcibly();
                    handle.onExit().join();
                  });
        }
        Files.delete(file);
      }
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read the pid files in " + pidDirectory, e);
    }
  }

  private static long startMillis(ProcessHandle handle) {
    return handle.info().startInstant().map(Instant::toEpochMilli).orElse(0L);
  }

  long pid() {
    return process.pid();
  }

  boolean isAlive() {
    return process.isAlive();
  }

  /** Valid only after the process has exited. Signal N gives 128 + N. */
  int exitCode() {
    return process.exitValue();
  }

  /** Sends SIGTERM, and SIGKILL after the grace period. Returns when the process has exited. */
  void stop(Duration grace) throws InterruptedException {
    process.destroy();
    if (!process.waitFor(grace.toMillis(), TimeUnit.MILLISECONDS)) {
      LOG.warn("killing process {}: its grace period is over", pid());
      process.destroyForcibly().waitFor();
    }
    deletePidFile();
  }

  void deletePidFile() {
    try {
      Files.deleteIfExists(pidFile);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot delete " + pidFile, e);
    }
  }
}
