package io.kserf.interop;

import static io.kserf.binaries.Patience.DEADLINE;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.kserf.app.KserfWithoutAProcess;
import io.kserf.binaries.FetchedBinary;
import io.kserf.binaries.MissingPrerequisite;
import io.kserf.binaries.Repository;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.opentest4j.TestAbortedException;

/** The programs that clusters are made of. */
public enum Binary {
  /** HashiCorp's serf, in the version that Kserf is compared with. */
  SERF,
  /** The oldest serf version that is still in use. */
  SERF_0_9,
  KSERF;

  private static final String NAMED = System.getProperty("kserf.binary", "");

  /** HashiCorp's oldest version that is available here. */
  static Binary oldestSerf() {
    try {
      SERF_0_9.orSkip();
      return SERF_0_9;
    } catch (TestAbortedException e) {
      return SERF;
    }
  }

  /** Returns the program's path. If the program is missing, skips the test, or fails it in CI. */
  public Path orSkip() {
    return switch (this) {
      case SERF -> FetchedBinary.SERF.orSkip();
      case SERF_0_9 -> FetchedBinary.SERF_0_9.orSkip();
      case KSERF -> built();
    };
  }

  /**
   * Runs a command, or an agent that exits by itself. Kserf runs in this JVM, unless {@code
   * kserf.binary} names an executable.
   *
   * @param environment the only Serf variables that are set
   * @param words the arguments after the program's name
   */
  CommandRun.Result run(Map<String, String> environment, List<String> words) {
    if (this == KSERF && NAMED.isEmpty()) {
      var out = new ByteArrayOutputStream();
      var err = new ByteArrayOutputStream();
      int exitCode =
          KserfWithoutAProcess.run(
              words,
              environment,
              new PrintStream(out, true, UTF_8),
              new PrintStream(err, true, UTF_8));
      return new CommandRun.Result(exitCode, out.toString(UTF_8), err.toString(UTF_8));
    }
    var line = new ArrayList<>(List.of("env", "-u", "SERF_RPC_ADDR", "-u", "SERF_RPC_AUTH"));
    environment.forEach((name, value) -> line.add(name + "=" + value));
    line.add(orSkip().toString());
    line.addAll(words);
    return CommandRun.run(DEADLINE, line);
  }

  /** The program from this build, or the executable that {@code kserf.binary} names. */
  private static Path built() {
    if (!NAMED.isEmpty()) {
      return Path.of(NAMED);
    }
    if (!Files.exists(Repository.path("agent/app/target/quarkus-app/quarkus-run.jar"))) {
      throw MissingPrerequisite.skipOrFail(
          "the tests with kserf agents (run ./mvnw package -pl agent/app -am first)");
    }
    return Repository.path("agent/bin/kserf");
  }
}
