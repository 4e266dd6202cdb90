package io.kserf.daemon.handler;

import io.kserf.daemon.handler.HandlerOutcome.Done;
import io.kserf.daemon.handler.HandlerOutcome.Failed;
import io.kserf.daemon.handler.HandlerOutcome.TimedOut;
import io.kserf.swim.Log;
import io.kserf.swim.Log.Level;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.stream.Stream;

/** One run of a script or program. Keeps the last {@value #KEPT_OUTPUT_BYTES} bytes of output. */
final class ProgramRun {
  static final int KEPT_OUTPUT_BYTES = 8192;
  private static final Duration SLOW_RUN = Duration.ofSeconds(1);

  /** How long to wait for the output of child processes that outlive the program. */
  private static final Duration LEFTOVER_OUTPUT_TIMEOUT = Duration.ofSeconds(1);

  private final Action.Program program;
  private final Log log;
  private final Process process;
  private final TailBuffer output = new TailBuffer(KEPT_OUTPUT_BYTES);
  private final Thread reader;

  /**
   * Starts the program.
   *
   * @throws IOException if the program cannot be started
   */
  ProgramRun(Action.Program program, HandlerInput input, Log log) throws IOException {
    this.program = program;
    this.log = log;
    var builder = new ProcessBuilder(program.command()).redirectErrorStream(true);
    undoJvmChanges(builder);
    builder.environment().putAll(input.environment());
    process = builder.start();
    reader = Thread.ofVirtual().name("kserf-handler-output").start(this::readOutput);
    Thread.ofVirtual().name("kserf-handler-input").start(() -> writeInput(input.standardInput()));
  }

  /**
   * Restores what the agent was started with: {@code bin/kserf} changes the locale, and the JVM
   * raises the soft limit of open files. The launcher saves both values in the environment.
   */
  private void undoJvmChanges(ProcessBuilder builder) {
    Map<String, String> environment = builder.environment();
    if (environment.remove("KSERF_LC_ALL") instanceof String locale) {
      environment.compute("LC_ALL", (_, _) -> locale.isEmpty() ? null : locale);
    }
    if (environment.remove("KSERF_OPEN_FILES") instanceof String limit
        && limit.matches("[0-9]+")
        && program instanceof Action.Script(String text)) {
      builder.command(new Action.Script("ulimit -S -n " + limit + "; " + text).command());
    }
  }

  private void readOutput() {
    try (var in = process.getInputStream()) {
      in.transferTo(output);
    } catch (IOException _) {
      // The program has exited. Its output so far is kept.
    }
  }

  private void writeInput(byte[] input) {
    try (OutputStream out = process.getOutputStream()) {
      out.write(input);
    } catch (IOException _) {
      // A program does not have to read its input.
    }
  }

  /**
   * Blocks until the program exits, and logs its output.
   *
   * @param event the name of the event in the log
   * @param timeout the time after which the program is killed; zero for no limit
   */
  HandlerOutcome await(String event, Duration timeout) throws InterruptedException {
    boolean exited = exitsWithin(timeout.isZero() ? ChronoUnit.FOREVER.getDuration() : timeout);
    if (!exited) {
      kill();
    }
    reader.join(LEFTOVER_OUTPUT_TIMEOUT);
    logOutput(event);
    if (!exited) {
      return new TimedOut(timeout);
    }
    return process.exitValue() == 0
        ? new Done(output.bytes())
        : new Failed("exit status " + process.exitValue());
  }

  private boolean exitsWithin(Duration timeout) throws InterruptedException {
    if (timeout.compareTo(SLOW_RUN) <= 0) {
      return process.waitFor(timeout);
    }
    if (process.waitFor(SLOW_RUN)) {
      return true;
    }
    warn("slow, execution exceeding 1s");
    return process.waitFor(timeout.minus(SLOW_RUN));
  }

  /** Kills the program and all of its descendants. */
  void kill() {
    // List the descendants first, because they get a new parent when the program exits.
    for (var next : Stream.concat(Stream.of(process.toHandle()), process.descendants()).toList()) {
      next.destroyForcibly();
      next.descendants().forEach(ProcessHandle::destroyForcibly);
    }
  }

  private void logOutput(String event) {
    long written = output.written();
    if (written > KEPT_OUTPUT_BYTES) {
      warn("generated %d bytes of output, truncated to %d".formatted(written, KEPT_OUTPUT_BYTES));
    }
    String text = new String(output.bytes(), StandardCharsets.UTF_8);
    log.log(
        Level.DEBUG,
        () -> "agent: Event '%s' %s output: %s".formatted(event, program.kind(), text));
  }

  private void warn(String problem) {
    String kind = program instanceof Action.Script ? "Script" : "Program";
    log.log(Level.WARN, () -> "agent: %s '%s' %s".formatted(kind, program, problem));
  }
}
