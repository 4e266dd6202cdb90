package io.kserf.simulation.schedule;

import static io.kserf.simulation.schedule.FaultSchedule.range;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/** Faults that a cluster of any size must survive: the rows of the matrix. */
public enum FaultPattern {
  LOSS_0("no loss"),
  LOSS_5("5 % loss"),
  LOSS_20("20 % loss"),
  LOSS_50("50 % loss"),
  PARTITION("a third cut off"),
  ONE_WAY("some deaf, some mute"),
  SLOW("a tenth slow"),
  FROZEN("a tenth frozen"),
  RESTART("one after the other restarts"),
  MASS_RESTART("half restart at once, some without disk"),
  CLOCK_JUMP("clocks jump"),
  KEY_ROTATION("new keys under loss"),
  FORGED_MESSAGES("forged messages");

  /**
   * The duration of each fault. If a third of 1,000 members is cut off for this long, most members
   * on each side see the other side as failed.
   */
  private static final double FAULT_SECONDS = 25;

  private final String text;

  FaultPattern(String text) {
    this.text = text;
  }

  /** The description that tables show. */
  public String text() {
    return text;
  }

  /** The schedule of a cluster with these faults, one after the other. */
  public static FaultSchedule schedule(int nodes, long seed, List<FaultPattern> faults) {
    var steps = new ArrayList<Step>();
    var random = new SplittableRandom(seed);
    double at = 1;
    for (FaultPattern pattern : faults) {
      pattern.addSteps(steps, at, nodes, random);
      at += FAULT_SECONDS;
      steps.add(new Step(at, FaultAction.HEAL));
      steps.add(new Step(at, FaultAction.LAG, range(0, nodes - 1), 0));
      at += 20;
    }
    return new FaultSchedule(nodes, seed, faults.contains(KEY_ROTATION), steps);
  }

  private void addSteps(List<Step> steps, double at, int nodes, SplittableRandom random) {
    int tenth = Math.max(1, nodes / 10);
    int first = random.nextInt(nodes - tenth);
    String some = range(first, first + tenth - 1);
    switch (this) {
      case LOSS_0 -> steps.add(new Step(at, FaultAction.EVENT, first, "deploy"));
      case LOSS_5 -> addLoss(steps, at, 0.05, first);
      case LOSS_20 -> addLoss(steps, at, 0.2, first);
      case LOSS_50 -> addLoss(steps, at, 0.5, first);
      case PARTITION -> steps.add(new Step(at, FaultAction.PARTITION, range(0, nodes / 3)));
      case ONE_WAY -> {
        steps.add(new Step(at, FaultAction.DEAF, some));
        steps.add(new Step(at, FaultAction.MUTE, (first + tenth) % nodes));
      }
      case SLOW -> steps.add(new Step(at, FaultAction.LAG, some, 700));
      case FROZEN -> steps.add(new Step(at, FaultAction.FREEZE, some, 16_000));
      case RESTART -> {
        for (int i = 0; i < 5; i++) {
          int host = random.nextInt(nodes);
          steps.add(new Step(at + 5 * i, FaultAction.CRASH, host));
          steps.add(new Step(at + 5 * i + 3, FaultAction.START, host));
        }
      }
      case MASS_RESTART -> {
        String half = range(0, nodes / 2);
        steps.add(new Step(at, FaultAction.CRASH, half));
        steps.add(new Step(at + 1, FaultAction.WIPE, range(0, tenth)));
        steps.add(new Step(at + 10, FaultAction.START, half));
      }
      case CLOCK_JUMP -> {
        steps.add(new Step(at, FaultAction.JUMP, some, 3_600_000));
        steps.add(new Step(at + 10, FaultAction.JUMP, first, -5_000));
      }
      case FORGED_MESSAGES -> {
        steps.add(new Step(at, FaultAction.INVENT, some, 1));
        steps.add(new Step(at, FaultAction.ATTACK, some, 10_000));
      }
      case KEY_ROTATION -> {
        steps.add(new Step(at, FaultAction.LOSS, 0.1));
        steps.add(new Step(at + 1, FaultAction.KEY, first, "install", 1));
        // Repeated for members that have missed the first one.
        steps.add(new Step(at + 12, FaultAction.HEAL));
        steps.add(new Step(at + 13, FaultAction.KEY, first, "install", 1));
        steps.add(new Step(at + 21, FaultAction.KEY, first, "use", 1));
      }
    }
  }

  private static void addLoss(List<Step> steps, double at, double share, int sender) {
    steps.add(new Step(at, FaultAction.LOSS, share));
    steps.add(new Step(at + 1, FaultAction.EVENT, sender, "deploy"));
  }
}
