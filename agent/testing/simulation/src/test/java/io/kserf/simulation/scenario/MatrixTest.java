package io.kserf.simulation.scenario;

import io.kserf.simulation.schedule.MatrixCell;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs every fault in clusters of 10 and 20 members, with one fixed seed in each build. {@code
 * kserf-bench matrix} uses three random seeds, which appear in the test names, and clusters of 10,
 * 100 and 1,000 members.
 */
class MatrixTest {
  private static final long FIRST = firstSeed(System.getProperty("kserf.matrix.seeds", "1-1"));
  private static final long LAST = lastSeed(System.getProperty("kserf.matrix.seeds", "1-1"));
  private static final int LARGEST = Integer.getInteger("kserf.matrix.nodes", 20);

  private static long firstSeed(String seeds) {
    return seeds.equals("random")
        ? ThreadLocalRandom.current().nextInt(1_000_000)
        : Long.parseLong(seeds.split("-", 2)[0]);
  }

  private static long lastSeed(String seeds) {
    return seeds.equals("random") ? FIRST + 2 : Long.parseLong(seeds.split("-", 2)[1]);
  }

  static Stream<Arguments> cells() {
    return LongStream.rangeClosed(FIRST, LAST)
        .boxed()
        .flatMap(
            seed ->
                Stream.concat(
                        Stream.of(MatrixCell.ofAllFaults(Math.max(10, LARGEST / 10))),
                        MatrixCell.ofOneFaultEach(LARGEST).stream())
                    .map(cell -> Arguments.of(cell, seed)));
  }

  @ParameterizedTest(name = "{0}, seed {1}")
  @MethodSource("cells")
  void allMembersSeeEachOtherSoonAfter(MatrixCell cell, long seed) {
    Matrix.run(cell.schedule(seed));
  }
}
