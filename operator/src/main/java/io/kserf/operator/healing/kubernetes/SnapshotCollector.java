package io.kserf.operator.healing.kubernetes;

import io.fabric8.kubernetes.api.model.Node;
import io.kserf.api.v1alpha1.ObservedMember;
import io.kserf.api.v1alpha1.ObservedMemberBuilder;
import io.kserf.api.v1alpha1.ObservedMemberStatus;
import io.kserf.operator.agentclient.AgentReport;
import io.kserf.operator.healing.ClusterSnapshot;
import io.kserf.operator.healing.Healing;
import io.kserf.operator.healing.NodeSnapshot;
import io.kserf.operator.healing.NodeSnapshot.PeerReport;
import io.kserf.operator.healing.NodeSnapshotBuilder;
import io.kserf.operator.membership.AgentView;
import io.kserf.operator.membership.TargetMatcher;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Collects all that is known about the nodes that a policy selects. The Leases of nodes whose
 * member has failed are read again, as the watch may lag behind.
 */
final class SnapshotCollector {
  /** So many Leases are always read one by one. */
  private static final int MIN_SINGLE_READS = 20;

  /**
   * If a larger share of the nodes has failed, all Leases are listed. A list of thousands may take
   * so long that it is no evidence, so one failed rack must not cause it.
   */
  private static final double MAX_SHARE_OF_SINGLE_READS = 0.05;

  private static final Set<String> CONTROL_PLANE_LABELS =
      Set.of("node-role.kubernetes.io/control-plane", "node-role.kubernetes.io/master");

  private final NodeLeaseTracker leases;
  private final TransitionTimes transitionTimes;
  private final PortProbeCache portProbeCache;
  private final Clock clock;

  /** Whether kubelets of this cluster reached the API server at the last check. */
  private boolean kubeletsReachApiServer = true;

  /** Since when they reach it, after a time when they did not. */
  private Instant kubeletsReachableSince = Instant.MIN;

  /**
   * @param systemClock the clock that the members' transition times come from
   * @param clock for all ages
   */
  SnapshotCollector(NodeLeaseTracker leases, InstantSource systemClock, Clock clock) {
    this.leases = leases;
    this.transitionTimes = new TransitionTimes(systemClock, clock);
    this.portProbeCache = new PortProbeCache(clock);
    this.clock = clock;
  }

  /**
   * @param members of the cluster
   * @param nodeReports of its agents
   * @param healings that are under way
   */
  ClusterSnapshot collect(
      TargetMatcher selector,
      Collection<ObservedMember> members,
      NodeReports nodeReports,
      List<Healing> healings,
      NodeReader nodeReader) {
    var membersByName =
        members.stream()
            .filter(member -> member.node() != null)
            .collect(
                Collectors.toMap(ObservedMember::name, Function.identity(), (one, other) -> one));
    var nodes = nodes(membersByName.keySet(), healings, nodeReader);
    transitionTimes.retain(membersByName.keySet());
    var selected = new ArrayList<NodeSnapshot>();
    var unselected = new HashSet<String>();
    var healingsByNode =
        healings.stream().collect(Collectors.toMap(Healing::node, Function.identity()));
    nodes.forEach(
        (name, node) -> {
          var healing = healingsByNode.get(name);
          // Every node here is a member's or being healed.
          var member =
              Optional.ofNullable(membersByName.get(name))
                  .orElseGet(() -> formerMember(Objects.requireNonNull(healing)));
          boolean isPaused = healing != null && PolicySettingsMapper.isPaused(node);
          boolean isSelected =
              !membersByName.containsKey(name) || selector.matches(member) || isPaused;
          if (isSelected && (healing != null || member.status() != ObservedMemberStatus.LEFT)) {
            selected.add(snapshotOf(member, node));
          } else if (healing != null) {
            unselected.add(name);
          }
        });
    // Probes first, as that takes a while, and agents' reports and Leases must be recent.
    var portProbes =
        portProbeCache.get(
            selected, AgentReport.suspects(nodeReports.reports()), healings, nodeReports);
    var reports = nodeReports.reports();
    var leasesReadAt = readLeases(selected, membersByName.values(), nodeReader);
    var answering = reports.stream().filter(AgentReport::answers).toList();
    var answeringNames =
        answering.stream().map(report -> report.agent().name()).collect(Collectors.toSet());
    var views = answering.stream().flatMap(report -> report.viewIfAsked().stream()).toList();
    return new ClusterSnapshot(
        Instant.now(clock).truncatedTo(ChronoUnit.MILLIS),
        selected.stream()
            .map(
                node ->
                    NodeSnapshotBuilder.builder(node)
                        .peerReports(peerReports(node.name(), membersByName, views))
                        .agentAnswers(answeringNames.contains(node.name()))
                        .lease(leases.of(node.name(), kubeletsReachableSince))
                        .portProbe(Optional.ofNullable(portProbes.get(node.name())))
                        .build())
            .toList(),
        unselected,
        Optional.empty(),
        reports.size(),
        answering.size(),
        leasesReadAt);
  }

  /**
   * The Node objects of members and of nodes being healed. A node being healed counts as gone only
   * if the API server confirms it: a watch that lags behind must not end a healing.
   */
  private static Map<String, Node> nodes(
      Set<String> members, List<Healing> healings, NodeReader nodeReader) {
    var nodes = new HashMap<String, Node>();
    members.forEach(name -> nodeReader.watched(name).ifPresent(node -> nodes.put(name, node)));
    for (var healing : healings) {
      if (!nodes.containsKey(healing.node())) {
        nodeReader.read(healing.node()).ifPresent(node -> nodes.put(healing.node(), node));
      }
    }
    return nodes;
  }

  /** Stands for a node being healed that is no longer a member. */
  private static ObservedMember formerMember(Healing healing) {
    return ObservedMemberBuilder.builder()
        .name(healing.node())
        .address("")
        .node(healing.node())
        .zone(healing.zone())
        .status(ObservedMemberStatus.LEFT)
        .lastTransitionTime(healing.failureTime())
        .build();
  }

  /** The node as Kubernetes and the list of members show it. */
  private NodeSnapshot snapshotOf(ObservedMember member, Node node) {
    var labels = Optional.ofNullable(node.getMetadata().getLabels()).orElse(Map.of());
    var since = transitionTimes.of(member);
    return NodeSnapshotBuilder.builder()
        .name(member.name())
        .zone(zoneOf(member))
        .controlPlane(labels.keySet().stream().anyMatch(CONTROL_PLANE_LABELS::contains))
        .paused(PolicySettingsMapper.isPaused(node))
        .exemption(NodeExemption.of(node, Duration.between(since, clock.instant())))
        .status(member.status())
        .statusSince(since)
        .peerReports(List.of())
        .agentAnswers(false)
        .lease(Optional.empty())
        .ready(ready(node))
        .portProbe(Optional.empty())
        .build();
  }

  private static String zoneOf(ObservedMember member) {
    return Objects.requireNonNullElse(member.zone(), "");
  }

  /** What each other agent reports itself, not the view of the majority. */
  private static List<PeerReport> peerReports(
      String node, Map<String, ObservedMember> membersByName, List<AgentView> views) {
    return views.stream()
        .filter(view -> !view.agent().equals(node))
        .flatMap(
            view ->
                view.of(node).stream()
                    .map(
                        member ->
                            new PeerReport(
                                view.agent(),
                                Optional.ofNullable(membersByName.get(view.agent()))
                                    .map(SnapshotCollector::zoneOf)
                                    .orElse(""),
                                member.status(),
                                view.suspects().contains(node))))
        .toList();
  }

  /** The condition Ready; empty if the node has none. */
  static Optional<Boolean> ready(Node node) {
    return node.getStatus().getConditions().stream()
        .filter(condition -> "Ready".equals(condition.getType()))
        .map(condition -> "True".equals(condition.getStatus()))
        .findFirst();
  }

  /**
   * Reads the Leases of failed nodes, healed or not: only they show that a kubelet is back without
   * its agent.
   *
   * @return when they were requested; empty if no node has failed, or if kubelets do not reach the
   *     API server
   */
  private Optional<Instant> readLeases(
      List<NodeSnapshot> nodes, Collection<ObservedMember> members, NodeReader nodeReader) {
    var alive =
        members.stream()
            .filter(member -> member.status() == ObservedMemberStatus.ALIVE)
            .map(ObservedMember::name)
            .toList();
    var failed = nodes.stream().filter(NodeSnapshot::hasFailed).map(NodeSnapshot::name).toList();
    if (failed.isEmpty()) {
      checkKubelets(alive); // A member may fail right after the kubelets were cut off for a while.
      return Optional.empty();
    }
    var requestedAt = Instant.now(clock).truncatedTo(ChronoUnit.MILLIS);
    boolean areMany =
        failed.size() > Math.max(MIN_SINGLE_READS, MAX_SHARE_OF_SINGLE_READS * members.size());
    leases.readLeases(() -> areMany ? nodeReader.leases() : nodeReader.leases(failed));
    if (leases.areOverdue(alive)) {
      leases.readLeases(nodeReader::leases); // The watch may lag behind.
    }
    checkKubelets(alive);
    return kubeletsReachApiServer ? Optional.of(requestedAt) : Optional.empty();
  }

  /**
   * Checks whether this cluster's kubelets reach the API server: those of other clusters may reach
   * it when they do not.
   *
   * @param alive members that are alive
   */
  private void checkKubelets(List<String> alive) {
    boolean hadReachedApiServer = kubeletsReachApiServer;
    kubeletsReachApiServer = !leases.areOverdue(alive);
    if (!kubeletsReachApiServer || !hadReachedApiServer) {
      kubeletsReachableSince = Instant.now(clock).truncatedTo(ChronoUnit.MILLIS);
    }
  }
}
