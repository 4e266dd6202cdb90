package io.kserf.operator.agents.connection;

import io.kserf.operator.common.agents.AgentReport;
import io.kserf.operator.common.agents.AgentReports;
import io.kserf.operator.common.agents.AgentSample;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Queue;
import java.util.SequencedSet;

/**
 * Selects which of the answering agents of a large cluster are polled again. Agents that do not
 * answer are retried by their own connections. Thread-safe.
 *
 * <p>Gossip, the watch of the pods and the agents themselves report what needs a poll. None of them
 * shows that the operator has lost its own path to agents, and healing must stop once the operator
 * no longer {@linkplain AgentSample#reachesMajority reaches a majority}. So each batch also samples
 * one agent, in a random order, and a whole batch of agents while there is a sign of such a fault.
 * If half of the agents are cut off, every second sample is such a sign.
 */
public final class PollSchedule {
  /** The limit for the requested polls in one batch, and for the samples. */
  static final int BATCH_SIZE = 25;

  private final SequencedSet<String> requested = new LinkedHashSet<>();
  private final Queue<String> notSampled = new ArrayDeque<>();
  private int urgentSamples;

  /** Queues a poll for each of these agents, unless one is queued already. */
  public synchronized void request(Collection<String> agents) {
    requested.addAll(agents);
  }

  /** Records that an agent has stopped answering, so others may have stopped too. */
  public synchronized void onAgentLost() {
    urgentSamples = AgentSample.SIZE;
  }

  /** Returns the names of the agents to poll now. */
  public synchronized List<String> nextBatch(AgentReports reports) {
    var batch = new ArrayList<String>();
    while (batch.size() < BATCH_SIZE && !requested.isEmpty()) {
      var agent = requested.removeFirst();
      if (reports.answers(agent)) {
        batch.add(agent);
      }
    }
    batch.addAll(nextSamples(reports));
    return batch;
  }

  private List<String> nextSamples(AgentReports reports) {
    if (notSampled.isEmpty()) {
      reports.stream()
          .map(AgentReport::agent)
          .sorted(AgentSample.RANDOM_ORDER)
          .forEach(agent -> notSampled.add(agent.name()));
    }
    // If many agents are silent, the loss of a few more can end the majority.
    boolean areManySilent = reports.silent().size() * 10 > reports.size();
    int count = urgentSamples > 0 || areManySilent ? BATCH_SIZE : 1;
    var samples = new ArrayList<String>();
    while (samples.size() < count && notSampled.poll() instanceof String agent) {
      if (reports.answers(agent)) {
        samples.add(agent);
      }
    }
    urgentSamples = Math.max(0, urgentSamples - samples.size());
    return samples;
  }
}
