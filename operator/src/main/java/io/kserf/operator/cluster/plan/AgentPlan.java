package io.kserf.operator.cluster.plan;

import io.kserf.operator.agents.AgentCommand;
import io.kserf.operator.cluster.workload.ClusterNode;
import io.kserf.operator.cluster.workload.HostAndPort;
import io.kserf.operator.membership.ClusterView;
import io.kserf.operator.membership.Partitions;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The actions to take on the agents. A pure function of the observed state.
 *
 * @param commands the commands that join all agents into one cluster and set their tags
 * @param rollout the replacement of outdated pods
 */
public record AgentPlan(List<AgentCommand> commands, Rollout rollout) {
  /** The number of addresses in a join command. One is enough; the others are fallbacks. */
  private static final int MAX_JOIN_TARGETS = 3;

  public AgentPlan {
    commands = List.copyOf(commands);
  }

  public static AgentPlan from(ObservedState observed) {
    return new AgentPlan(commandsFor(observed), Rollout.from(observed));
  }

  private static List<AgentCommand> commandsFor(ObservedState observed) {
    var view = observed.view();
    if (view.isUnknown()) {
      return List.of();
    }
    var partitions = Partitions.of(observed.answeringAgents(), observed.views());
    return Stream.of(
            joinsOfPartitions(observed, partitions),
            joinsOfExternalSeeds(observed, view),
            tagChanges(observed, view))
        .flatMap(List::stream)
        .toList();
  }

  /** Whether agents or external seeds must still be joined to the cluster. */
  public boolean hasJoins() {
    return commands.stream().anyMatch(AgentCommand.Join.class::isInstance);
  }

  /** Whether the tags of some agents still have to be changed. */
  public boolean hasTagChanges() {
    return commands.stream().anyMatch(AgentCommand.SetTags.class::isInstance);
  }

  /** External seeds that are not in the cluster. */
  public List<String> missingSeeds(ObservedState observed) {
    var seeds = observed.cluster().getSpec().seeds().external();
    return commands.stream()
        .filter(AgentCommand.Join.class::isInstance)
        .flatMap(command -> ((AgentCommand.Join) command).addresses().stream())
        .filter(seeds::contains)
        .distinct()
        .toList();
  }

  /** One agent of each smaller partition joins the largest partition, which merges the two. */
  private static List<AgentCommand> joinsOfPartitions(
      ObservedState observed, List<? extends Collection<String>> partitions) {
    if (partitions.size() < 2) {
      return List.of();
    }
    var targets =
        partitions.getFirst().stream()
            .flatMap(agent -> addressOf(agent, observed).stream())
            .limit(MAX_JOIN_TARGETS)
            .toList();
    return partitions.stream()
        .skip(1)
        .map(partition -> partition.iterator().next())
        .<AgentCommand>map(agent -> new AgentCommand.Join(agent, targets))
        .toList();
  }

  private static List<String> addressOf(String agent, ObservedState observed) {
    return observed.pods().stream()
        .filter(pod -> pod.node().equals(agent))
        .flatMap(pod -> pod.address().map(ip -> HostAndPort.of(ip, pod.ports().gossip())).stream())
        .toList();
  }

  /** Joins external seeds again after they were lost. */
  private static List<AgentCommand> joinsOfExternalSeeds(ObservedState observed, ClusterView view) {
    var agents = observed.answeringAgents();
    if (agents.isEmpty()) {
      return List.of();
    }
    return observed.cluster().getSpec().seeds().external().stream()
        .filter(seed -> !isInCluster(seed, observed, view))
        .<AgentCommand>map(seed -> new AgentCommand.Join(agents.getFirst(), List.of(seed)))
        .toList();
  }

  /**
   * A seed that is an IP address is in the cluster if an alive member has that address. A host name
   * cannot be compared, so it counts as joined while any external member is alive.
   */
  private static boolean isInCluster(String seed, ObservedState observed, ClusterView view) {
    var agents = observed.nodeNames();
    return view.members().values().stream()
        .filter(member -> member.isAlive())
        .anyMatch(
            member ->
                isAddress(seed)
                    ? member.address().equals(HostAndPort.normalized(withPort(seed)))
                    : !agents.contains(member.name()));
  }

  private static boolean isAddress(String seed) {
    return seed.startsWith("[") || seed.matches("[0-9.]+(:[0-9]+)?");
  }

  private static String withPort(String seed) {
    return seed.matches(".*[^\\]]:[0-9]+|\\[.*\\]:[0-9]+") ? seed : seed + ":7946";
  }

  private static List<AgentCommand> tagChanges(ObservedState observed, ClusterView view) {
    var nodes = observed.nodesByName();
    var commands = new ArrayList<AgentCommand>();
    for (var agent : observed.answeringAgents()) {
      var node = nodes.get(agent);
      if (node != null && view.isAlive(agent)) {
        tagChange(agent, desiredTags(observed, node), view.tagsOf(agent)).ifPresent(commands::add);
      }
    }
    return commands;
  }

  /**
   * The tags that an agent should have: the tags in the spec and the selected labels of its node.
   */
  static Map<String, String> desiredTags(ObservedState observed, ClusterNode node) {
    var spec = observed.cluster().getSpec();
    var tags = new TreeMap<>(spec.tags());
    for (var label : spec.nodeLabelsAsTags()) {
      var value = node.labels().get(label);
      if (value != null) {
        tags.put(label, value);
      }
    }
    return tags;
  }

  private static Optional<AgentCommand> tagChange(
      String agent, Map<String, String> desired, Map<String, String> actual) {
    if (desired.equals(actual)) {
      return Optional.empty();
    }
    var set =
        desired.entrySet().stream()
            .filter(tag -> !tag.getValue().equals(actual.get(tag.getKey())))
            .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    var delete = new ArrayList<>(actual.keySet());
    delete.removeAll(desired.keySet());
    delete.sort(null);
    return Optional.of(new AgentCommand.SetTags(agent, set, delete));
  }
}
