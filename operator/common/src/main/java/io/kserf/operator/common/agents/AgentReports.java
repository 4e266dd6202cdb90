package io.kserf.operator.common.agents;

import io.kserf.operator.common.util.DiffableMap;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The reports of all agents of a cluster at one moment. Immutable.
 *
 * @param notAnswering the agents that do not answer, or have not been polled yet
 * @param views the views of the observers, sorted by agent
 */
public record AgentReports(
    DiffableMap<AgentReport> byName, DiffableMap<AgentReport> notAnswering, List<AgentView> views) {

  public static final AgentReports NONE =
      new AgentReports(DiffableMap.empty(), DiffableMap.empty(), List.of());

  public static AgentReports of(Collection<AgentReport> reports) {
    var all = NONE;
    for (var report : reports) {
      all = all.with(report.agent().name(), report);
    }
    return all;
  }

  /** Returns these reports with that of one agent replaced, or removed if it is null. */
  public AgentReports with(String agent, @Nullable AgentReport report) {
    return new AgentReports(
        byName.with(agent, report),
        notAnswering.with(agent, report == null || report.answers() ? null : report),
        Stream.concat(
                views.stream().filter(view -> !view.agent().equals(agent)),
                Stream.ofNullable(report).flatMap(it -> it.viewIfAsked().stream()))
            .sorted(Comparator.comparing(AgentView::agent))
            .toList());
  }

  public int size() {
    return byName.size();
  }

  /** The number of agents that answer. */
  public int answering() {
    return byName.size() - notAnswering.size();
  }

  public Optional<AgentReport> of(String agent) {
    return Optional.ofNullable(byName.get(agent));
  }

  public boolean answers(String agent) {
    return byName.get(agent) instanceof AgentReport report && report.answers();
  }

  /** All reports, in no particular order. */
  public Stream<AgentReport> stream() {
    return byName.values().stream();
  }

  /** The sorted names of the agents that answer. */
  public List<String> answeringAgents() {
    return byName.keySet().stream().filter(this::answers).sorted().toList();
  }

  /** The reports of the agents that were polled and did not answer, sorted by name. */
  public List<AgentReport> silent() {
    return notAnswering.values().stream()
        .filter(report -> report.problem() != null)
        .sorted(Comparator.comparing(report -> report.agent().name()))
        .toList();
  }

  /** Returns a new set of the agents and members about which anything has changed. */
  public Set<String> changedSince(AgentReports earlier) {
    var names = AgentView.changedMembers(earlier.views, views);
    names.addAll(byName.differingKeys(earlier.byName));
    return names;
  }
}
