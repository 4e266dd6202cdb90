package io.kserf.operator.common.agents;

import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The status of one agent.
 *
 * @param answers whether the agent answered the last request
 * @param since when {@code answers} last changed
 * @param problem why the agent does not answer; null if it answers or has not been polled yet
 * @param view the cluster as the agent sees it; null if it does not answer or is not an observer
 */
public record AgentReport(
    AgentEndpoint agent,
    boolean answers,
    Instant since,
    @Nullable String problem,
    @Nullable AgentView view) {

  public static AgentReport unknown(AgentEndpoint agent, Instant now) {
    return new AgentReport(agent, false, now, null, null);
  }

  public AgentReport answering(@Nullable AgentView seen, Instant now) {
    return new AgentReport(agent, true, answers ? since : now, null, seen);
  }

  /** The view of an agent that does not answer is dropped. */
  public AgentReport unreachable(String why, Instant now) {
    return new AgentReport(agent, false, answers ? now : since, why, null);
  }

  public Optional<AgentView> viewIfAsked() {
    return Optional.ofNullable(view);
  }
}
