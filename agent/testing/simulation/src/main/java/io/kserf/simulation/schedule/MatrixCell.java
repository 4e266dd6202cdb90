package io.kserf.simulation.schedule;

import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/**
 * One cell of the fault matrix.
 *
 * @param nodes the number of members
 * @param faults applied in this order
 */
public record MatrixCell(int nodes, List<FaultPattern> faults) {
  private static final int SMALLEST = 10;

  /** One cell for each fault and each cluster size: 10, 100 and so on, up to {@code nodes}. */
  public static List<MatrixCell> ofOneFaultEach(int nodes) {
    var sizes = IntStream.iterate(SMALLEST, size -> size < nodes, size -> 10 * size);
    return IntStream.concat(sizes, IntStream.of(nodes))
        .boxed()
        .flatMap(
            size ->
                Arrays.stream(FaultPattern.values())
                    // The effect of one attacker does not depend on the cluster size.
                    .filter(pattern -> pattern != FaultPattern.FORGED_MESSAGES || size == SMALLEST)
                    .map(pattern -> new MatrixCell(size, List.of(pattern))))
        .toList();
  }

  /** One cluster with all faults. */
  public static MatrixCell ofAllFaults(int nodes) {
    return new MatrixCell(nodes, List.of(FaultPattern.values()));
  }

  public FaultSchedule schedule(long seed) {
    return FaultPattern.schedule(nodes, seed, faults);
  }

  /** The description that tables show. */
  public String text() {
    return faults.size() == 1 ? faults.getFirst().text() : "all, one after the other";
  }

  @Override
  public String toString() {
    return "%s, %d members".formatted(text(), nodes);
  }
}
