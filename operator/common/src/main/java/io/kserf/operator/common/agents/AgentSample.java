package io.kserf.operator.common.agents;

import java.util.Comparator;
import java.util.SplittableRandom;

/**
 * Decides whether the operator reaches most agents, and so is not on the minority side of a
 * partition. Pure.
 *
 * <p>A new operator needs minutes to poll thousands of agents. So it polls a random sample first,
 * and relies on that sample until the other agents have decided the question. The sample is fixed
 * before any agent is polled, and an agent that has not answered yet counts against the operator.
 * Counting only finished polls would be wrong: answers arrive at once, and timeouts much later.
 */
public final class AgentSample {
  public static final int SIZE = 100;

  /**
   * If the operator reaches at most half of all agents, the probability that this many sampled
   * agents answer is below one in a billion.
   */
  static final int MIN_ANSWERS = 80;

  /** A pseudo-random order. Sorting by name would group agents by zone or rack. */
  public static final Comparator<AgentEndpoint> RANDOM_ORDER =
      Comparator.comparingLong(agent -> new SplittableRandom(agent.name().hashCode()).nextLong());

  private AgentSample() {}

  public static boolean reachesMajority(AgentReports reports) {
    if (reports.answering() * 2 > reports.size()) {
      return true;
    }
    return reports.silent().size() * 2 < reports.size()
        && reports.stream()
                .sorted(Comparator.comparing(AgentReport::agent, RANDOM_ORDER))
                .limit(SIZE)
                .filter(AgentReport::answers)
                .count()
            >= MIN_ANSWERS;
  }
}
