package io.kserf.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SimulatorMainTest {
  private final ByteArrayOutputStream out = new ByteArrayOutputStream();
  private final ByteArrayOutputStream err = new ByteArrayOutputStream();

  private int run(String line) {
    return SimulatorMain.run(List.of(line.split(" ")), printer(out), printer(err), false);
  }

  private static PrintStream printer(ByteArrayOutputStream bytes) {
    return new PrintStream(bytes, true, StandardCharsets.UTF_8);
  }

  private String printed() {
    return out.toString(StandardCharsets.UTF_8);
  }

  private String errors() {
    return err.toString(StandardCharsets.UTF_8);
  }

  @Test
  void aCrashInASmallFastClusterIsReported() {
    assertThat(run("crash --nodes 5 --runs 2 --profile fast")).as(errors()).isZero();

    assertThat(printed()).contains("| FAST ", "the first", "all ", " s ");
    assertThat(errors()).isEmpty();
  }

  @Test
  void aPowerCutIsReportedAsUnreachableAndAsFailed() {
    assertThat(run("power-cut --nodes 5 --runs 2")).as(errors()).isZero();

    assertThat(printed()).containsPattern("unreachable +\\| 2 ").containsPattern("failed +\\| 2 ");
  }

  @ParameterizedTest
  @ValueSource(strings = {"slow-link", "outage"})
  void onlyLongFaultsOfALinkAreCountedAsFailures(String scenario) {
    assertThat(run(scenario + " --nodes 5 --runs 1 --set most-seconds=12")).as(errors()).isZero();

    assertThat(printed())
        .containsPattern(" 3.00 s +\\| 1 +\\| 0 ")
        .containsPattern(" 12.0+ s +\\| 1 +\\| 1 ");
  }

  @Test
  void everyFaultHasARowOfFalseFailures() {
    assertThat(run("false-failures --nodes 3 --duration 10s")).as(errors()).isZero();

    assertThat(printed()).contains("30 % loss", "pauses of 5 s");
  }

  /** Runs each scenario in a small cluster. The same seed prints the same bytes. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "crash --nodes 8 --runs 1",
        "flipflop --nodes 12 --set bad=1 --duration 40s",
        "fleet --nodes 12 --duration 1m",
        "steady --nodes 8 --duration 10s --set settle-minutes=0.5",
        "zones --nodes 6 --duration 10s",
        "chaos --nodes 5 --runs 2 --set steps=20 --duration 1m"
      })
  void theSameSeedPrintsTheSameToTheByte(String line) {
    assertThat(run(line + " --seed 3")).as(errors()).isZero();
    String first = printed();
    out.reset();
    assertThat(run(line + " --seed 3")).isZero();
    assertThat(printed()).isEqualTo(first).endsWith("kserf-sim " + line + " --seed 3\n");
  }

  @Test
  void anotherSeedPrintsOtherFigures() {
    run("crash --nodes 8 --runs 1 --seed 3");
    String first = printed();
    out.reset();
    run("crash --nodes 8 --runs 1 --seed 4");
    assertThat(printed()).isNotEqualTo(first);
  }

  /**
   * One member stays paused until long after the faults have ended, so the cluster cannot converge.
   */
  @Test
  void aScheduleThatBreaksARuleIsPrintedShortened(@TempDir Path directory) throws IOException {
    Path file = directory.resolve("a.schedule");
    Files.writeString(
        file, "nodes 5\n1s event 0 hello\n1s crash 3\n2s start 3\n2s freeze 2 900000\n30s heal\n");
    assertThat(run("schedule --set file=" + file)).isEqualTo(1);
    assertThat(errors())
        .contains("views converge", "nodes 5", "2.000s freeze 2 900000")
        .doesNotContain("hello", "crash", "start");
  }
}
