package io.kserf.simulation.scenario;

import io.kserf.simulation.schedule.RandomScheduleGenerator;
import java.time.Duration;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Two minutes of random faults, then none: whatever happened, all members have to see each other
 * again. Every build runs the same few seeds. {@code -Dkserf.seeds=1000-1999} runs others; the
 * test's name contains the seed.
 */
class ChaosTest {
  private static final String EVERY_BUILD = "1-5";

  static LongStream seeds() {
    String[] bounds = System.getProperty("kserf.seeds", EVERY_BUILD).split("-", 2);
    return LongStream.rangeClosed(
        Long.parseLong(bounds[0]), Long.parseLong(bounds[bounds.length - 1]));
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void allMembersFindEachOtherAfterAnyFault(long seed) {
    Matrix.run(RandomScheduleGenerator.of(12, seed, 40, Duration.ofMinutes(2)));
  }
}
