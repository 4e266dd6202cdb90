package io.kserf.operator.cluster.plan;

import io.kserf.operator.agents.membership.ClusterView;
import io.kserf.operator.cluster.workload.AgentPod;
import io.kserf.operator.common.agents.AgentReport;
import io.kserf.operator.common.agents.AgentReports;
import io.kserf.operator.common.resources.ClusterNode;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The agents of a cluster at one moment: what Kubernetes, the agents themselves and the other
 * members report. Nearly all agents are settled, so plans and conditions examine only the others.
 * Immutable.
 *
 * @param view the cluster as most observers see it
 * @param unsettled the names of the nodes, pods and agents that are not {@linkplain #isSettled
 *     settled}
 */
public record AgentInventory(
    AgentNodes nodes, AgentReports reports, ClusterView view, SortedSet<String> unsettled) {

  public static AgentInventory of(AgentNodes nodes, AgentReports reports) {
    return examine(nodes, reports, ClusterView.merge(reports.views()), allNames(nodes, reports));
  }

  /** Returns the same as {@link #of}, but skips the settled agents whose reports are unchanged. */
  public AgentInventory update(AgentNodes newNodes, AgentReports newReports) {
    var names = newReports.changedSince(reports);
    names.addAll(newNodes.equals(nodes) ? unsettled : allNames(newNodes, newReports));
    return examine(newNodes, newReports, view.update(newReports.views()), names);
  }

  private static Set<String> allNames(AgentNodes nodes, AgentReports reports) {
    var names = new HashSet<>(nodes.nodes().keySet());
    names.addAll(nodes.pods().keySet());
    names.addAll(reports.byName().keySet());
    return names;
  }

  private static AgentInventory examine(
      AgentNodes nodes, AgentReports reports, ClusterView view, Set<String> names) {
    var unsettled = new TreeSet<String>();
    var inventory =
        new AgentInventory(nodes, reports, view, Collections.unmodifiableSortedSet(unsettled));
    names.stream().filter(name -> !inventory.isSettled(name)).forEach(unsettled::add);
    return inventory;
  }

  /**
   * An agent is settled if its pod is ready, it answers, and all observers report it as alive with
   * the right tags. An external member has no agent, and needs nothing either.
   */
  private boolean isSettled(String name) {
    var node = nodes.nodes().get(name);
    var pod = nodes.pods().get(name);
    if (node == null || pod == null) {
      return node == null && pod == null && reports.of(name).isEmpty();
    }
    return pod.ready()
        && pod.failure().isEmpty()
        && reports.answers(name)
        && view.isAlive(name)
        && !view.disputed().contains(name)
        && nodes.desiredTags(node).equals(view.tagsOf(name));
  }

  /** The pods of the unsettled agents, sorted by node. */
  public List<AgentPod> unsettledPods() {
    return unsettled.stream().map(nodes.pods()::get).flatMap(Stream::ofNullable).toList();
  }

  /** The agents on ready nodes that do not work. Agents that cannot open a port come first. */
  public List<AgentPod> brokenPods() {
    return unsettledPods().stream()
        .filter(pod -> nodes.nodes().get(pod.node()) instanceof ClusterNode node && node.ready())
        .filter(pod -> pod.address().isPresent() && !pod.deleting())
        .filter(
            pod ->
                !pod.ready()
                    || reports.of(pod.node()).map(AgentReport::problem).isPresent()
                    || !view.isAlive(pod.node()))
        .sorted(Comparator.comparing(pod -> !pod.cannotBind()))
        .toList();
  }
}
