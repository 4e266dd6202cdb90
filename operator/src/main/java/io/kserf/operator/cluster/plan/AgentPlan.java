package io.kserf.operator.cluster.plan;

import io.kserf.node.address.HostPort;
import io.kserf.operator.agents.AgentCommand;
import io.kserf.operator.agents.membership.ClusterView;
import io.kserf.operator.agents.membership.Partitions;
import io.kserf.operator.common.agents.MemberObservation;
import io.netty.util.NetUtil;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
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
    // All observers see the settled agents, so those are in one partition.
    var partitions =
        observed.agents().unsettled().stream().anyMatch(observed.reports()::answers)
            ? Partitions.of(observed.reports().answeringAgents(), view.views())
            : List.<Set<String>>of();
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
    var seeds = observed.cluster().getSpec().seeds().additional();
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
    return Optional.ofNullable(observed.agents().nodes().pods().get(agent)).stream()
        .flatMap(
            pod ->
                pod.address().map(ip -> new HostPort(ip, pod.ports().gossip()).toString()).stream())
        .toList();
  }

  /** Joins external seeds again after they were lost. */
  private static List<AgentCommand> joinsOfExternalSeeds(ObservedState observed, ClusterView view) {

    return observed.cluster().getSpec().seeds().additional().stream()
        .filter(seed -> !isInCluster(seed, observed, view))
        .<AgentCommand>map(seed -> new AgentCommand.Join(view.voters().getFirst(), List.of(seed)))
        .toList();
  }

  /**
   * A seed that is an IP address is in the cluster if an alive member has that address. A host name
   * cannot be compared, so it counts as joined while any external member is alive.
   */
  private static boolean isInCluster(String seed, ObservedState observed, ClusterView view) {
    var alive = view.members().values().stream().filter(MemberObservation::isAlive);
    return isAddress(seed)
        ? alive
            .map(MemberObservation::address)
            .anyMatch(HostPort.tryParse(seed).map(AgentPlan::normalized).orElse(seed)::equals)
        : alive.anyMatch(
            member -> !observed.agents().nodes().metadata().agents().contains(member.name()));
  }

  private static boolean isAddress(String seed) {
    return seed.startsWith("[") || seed.matches("[0-9.]+(:[0-9]+)?");
  }

  /** Returns the notation that member lists use. An IPv6 address has many notations. */
  private static String normalized(HostPort seed) {
    var ip = NetUtil.createInetAddressFromIpAddressString(seed.host());
    return new HostPort(ip == null ? seed.host() : NetUtil.toAddressString(ip), seed.port())
        .toString();
  }

  private static List<AgentCommand> tagChanges(ObservedState observed, ClusterView view) {
    var nodes = observed.agents().nodes();
    var commands = new ArrayList<AgentCommand>();
    for (var agent : observed.agents().unsettled()) {
      var node = nodes.nodes().get(agent);
      if (node != null && observed.reports().answers(agent) && view.isAlive(agent)) {
        tagChange(agent, nodes.desiredTags(node), view.tagsOf(agent)).ifPresent(commands::add);
      }
    }
    return commands;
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
