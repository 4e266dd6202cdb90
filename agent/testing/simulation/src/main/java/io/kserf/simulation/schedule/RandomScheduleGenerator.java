package io.kserf.simulation.schedule;

import static io.kserf.simulation.schedule.FaultSchedule.range;

import java.time.Duration;
import java.util.ArrayList;
import java.util.SplittableRandom;

/** Generates random schedules: any fault may happen to any member at any time. */
public final class RandomScheduleGenerator {
  private RandomScheduleGenerator() {}

  /**
   * @param duration the period during which faults occur
   */
  public static FaultSchedule of(int nodes, long seed, int steps, Duration duration) {
    var random = new SplittableRandom(seed);
    var made = new ArrayList<Step>();
    for (int i = 0; i < steps; i++) {
      made.add(step(random.nextDouble(duration.toSeconds()), nodes, random));
    }
    return new FaultSchedule(nodes, seed, false, made);
  }

  private static Step step(double at, int nodes, SplittableRandom random) {
    int host = random.nextInt(nodes);
    int last = Math.min(nodes - 1, host + random.nextInt(3));
    String hosts = range(host, last);
    return switch (random.nextInt(17)) {
      case 0 -> new Step(at, FaultAction.PARTITION, range(0, random.nextInt(nodes)));
      case 1 -> new Step(at, FaultAction.LOSS, random.nextInt(40) / 100.0);
      case 2 -> new Step(at, FaultAction.DEAF, hosts);
      case 3 -> new Step(at, FaultAction.MUTE, hosts);
      case 4 -> new Step(at, FaultAction.LAG, hosts, random.nextInt(1_500));
      case 5 -> new Step(at, FaultAction.FREEZE, hosts, random.nextInt(10_000));
      case 6 -> new Step(at, FaultAction.JUMP, hosts, random.nextInt(60_000));
      case 7 -> new Step(at, FaultAction.EVENT, host, "event-" + Math.round(1_000 * at));
      case 8 -> new Step(at, FaultAction.CRASH, hosts);
      case 9 -> new Step(at, FaultAction.WIPE, hosts);
      case 13 -> new Step(at, FaultAction.SEVER, host, random.nextInt(nodes));
      case 12 -> new Step(at, FaultAction.ATTACK, hosts, random.nextInt(10_000));
      case 10, 11 -> new Step(at, FaultAction.START, hosts);
      case 14 -> new Step(at, FaultAction.DELAY, hosts, random.nextInt(4_000));
      case 15 -> new Step(at, FaultAction.OUTAGE, hosts, random.nextInt(8_000));
      default -> new Step(at, FaultAction.HEAL);
    };
  }
}
