package io.kserf.operator.cluster.workload;

import io.kserf.api.v1alpha1.cluster.Seeds;
import io.kserf.api.v1alpha1.cluster.SerfCluster;
import io.kserf.api.v1alpha1.cluster.SerfClusterSpec;
import io.kserf.api.v1alpha1.members.ObservedMemberStatus;
import io.kserf.node.address.HostPort;
import io.kserf.operator.cluster.members.MemberList;
import io.kserf.operator.common.resources.ClusterNode;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Chooses the addresses that agents join when they start: nodes from different zones, and the
 * external seeds. Nodes whose member is alive are preferred, and among them the current seeds, so
 * that the list changes only when it must. If too few are alive, other nodes fill the list, because
 * they may be alive on the other side of a partition.
 */
public final class SeedList {
  private final Seeds wanted;
  private final SortedMap<String, List<Candidate>> byZone = new TreeMap<>();
  private final Map<String, Candidate> byAddress = new HashMap<>();

  private record Candidate(String name, String zone, String address) {}

  /**
   * @param nodes the nodes that run an agent, sorted by name
   * @param pods by node; a seed has the gossip port of its pod
   */
  public SeedList(SerfClusterSpec spec, List<ClusterNode> nodes, Map<String, AgentPod> pods) {
    wanted = spec.seeds();
    for (var node : nodes) {
      var ports = pods.get(node.name()) instanceof AgentPod pod ? pod.ports() : spec.ports();
      if (node.address().orElse(null) instanceof String ip) {
        var candidate =
            new Candidate(node.name(), node.zone(), new HostPort(ip, ports.gossip()).toString());
        byZone.computeIfAbsent(node.zone(), _ -> new ArrayList<>()).add(candidate);
        byAddress.putIfAbsent(candidate.address(), candidate);
      }
    }
  }

  /**
   * @param known the members as they were last seen; a node without a member may be new
   */
  public List<String> choose(SerfCluster cluster, MemberList known) {
    var current =
        Stream.ofNullable(cluster.getStatus())
            .flatMap(status -> status.seeds().stream())
            .map(byAddress::get)
            .flatMap(Stream::ofNullable)
            .toList();
    Predicate<Candidate> isAlive =
        node ->
            known.get(node.name()).stream()
                .allMatch(it -> it.status() == ObservedMemberStatus.ALIVE);
    var chosen = alternateZones(current, isAlive, wanted.count());
    chosen.addAll(alternateZones(current, isAlive.negate(), wanted.count() - chosen.size()));
    // Sorting makes the order independent of the current seeds.
    chosen.sort(Comparator.comparing(Candidate::name));
    return Stream.concat(chosen.stream().map(Candidate::address), wanted.additional().stream())
        .distinct()
        .toList();
  }

  /** Takes one matching node of each zone in turn, and in each zone the current seeds first. */
  private List<Candidate> alternateZones(
      List<Candidate> current, Predicate<Candidate> matches, int limit) {
    var zones = new ArrayDeque<Iterator<Candidate>>();
    byZone.forEach(
        (zone, nodes) ->
            zones.add(
                Stream.concat(current.stream().filter(it -> it.zone().equals(zone)), nodes.stream())
                    .distinct()
                    .filter(matches)
                    .iterator()));
    var taken = new ArrayList<Candidate>();
    while (taken.size() < limit && zones.poll() instanceof Iterator<Candidate> zone) {
      if (zone.hasNext()) {
        taken.add(zone.next());
        zones.add(zone);
      }
    }
    return taken;
  }
}
