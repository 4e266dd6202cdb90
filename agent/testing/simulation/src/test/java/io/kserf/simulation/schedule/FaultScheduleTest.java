package io.kserf.simulation.schedule;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kserf.simulation.cluster.OracleViolatedException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class FaultScheduleTest {
  @Test
  void aScheduleThatWasWrittenIsReadAsItWas() {
    var schedule = RandomScheduleGenerator.of(12, 7, 50, Duration.ofMinutes(1));
    assertThat(FaultSchedule.parse("# made up\n\n" + schedule)).isEqualTo(schedule);
    var keys = FaultPattern.schedule(10, 3, List.of(FaultPattern.KEY_ROTATION));
    assertThat(FaultSchedule.parse(keys.toString())).isEqualTo(keys);
  }

  @ParameterizedTest
  @CsvSource({
    "crash 3,          is not a step such as",
    "1s vanish 3,      unknown action",
    "1s freeze 3,      has 1 words after",
    "1s event 0 a b,   has 3 words after"
  })
  void whatIsNoScheduleIsRefusedWithAReason(String line, String why) {
    assertThatThrownBy(() -> FaultSchedule.parse("nodes 5\n" + line))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining(why);
  }

  @Test
  void impossibleStepsAreSkipped() {
    ScheduleRunner.run(
        FaultSchedule.parse(
            "nodes 4\n1s start 1\n2s crash 3\n2s crash 3\n2s freeze 3 100\n3s jump 3 50"));
  }

  @Test
  void aScheduleOfAllFaultsHasTheStepsOfEachOne() {
    var all = List.of(FaultPattern.values());

    assertThat(actions(FaultPattern.schedule(100, 1, all)))
        .containsExactlyElementsOf(
            all.stream()
                .flatMap(fault -> actions(FaultPattern.schedule(100, 1, List.of(fault))).stream())
                .toList());
  }

  private static List<FaultAction> actions(FaultSchedule schedule) {
    return schedule.steps().stream().map(Step::action).toList();
  }

  @ParameterizedTest
  @EnumSource(FaultPattern.class)
  void twoRunsOfAScheduleTakeEquallyLong(FaultPattern pattern) {
    var schedule = FaultPattern.schedule(6, 5, List.of(pattern));
    assertThat(ScheduleRunner.run(schedule)).isEqualTo(ScheduleRunner.run(schedule));
  }

  @Test
  void aClusterWhoseFaultsDoNotEndBreaksARule() {
    // A member is paused for longer than the limit for convergence.
    var schedule =
        FaultSchedule.parse("nodes 4\n1s crash 2\n1.5s start 2\n2s freeze 2 900000\n30s heal");
    assertThat(Shrinker.run(schedule))
        .map(OracleViolatedException::rule)
        .contains(ScheduleRunner.CONVERGENCE_RULE);
  }

  @Test
  void aShrunkScheduleHasOnlyWhatBreaksTheRule() {
    var schedule = RandomScheduleGenerator.of(10, 1, 40, Duration.ofMinutes(1));
    var broken = new OracleViolatedException("rule", "n1");
    // The violation needs two steps that are far apart.
    var needed = List.of(schedule.steps().get(3), schedule.steps().get(31));
    var shrinker =
        new Shrinker(
            500,
            shorter ->
                shorter.steps().containsAll(needed) ? Optional.of(broken) : Optional.empty());
    assertThat(shrinker.shrink(schedule, broken).steps()).isEqualTo(needed);
  }

  @Test
  void aShorterScheduleMustBreakTheSameRule() {
    var schedule = RandomScheduleGenerator.of(10, 1, 10, Duration.ofMinutes(1));
    var shrinker =
        new Shrinker(100, shorter -> Optional.of(new OracleViolatedException("other", "x")));
    assertThat(shrinker.shrink(schedule, new OracleViolatedException("rule", "x")))
        .isEqualTo(schedule);
  }
}
