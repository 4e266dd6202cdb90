package io.kserf.simulation.schedule;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Schedules that once broke a rule, or that are hard for the engine. A run that breaks a rule
 * prints its shortest schedule: add that to {@code src/test/resources/schedules}, with a name that
 * describes it.
 */
class KnownSchedulesTest {
  static List<Path> schedules() throws IOException {
    try (Stream<Path> files = Files.list(Path.of("src/test/resources/schedules"))) {
      return files.sorted().toList();
    }
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("schedules")
  void breaksNoRuleAnyMore(Path file) throws IOException {
    ScheduleRunner.run(FaultSchedule.parse(Files.readString(file)));
  }
}
