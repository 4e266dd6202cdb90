package io.kserf.operator.cluster.status;

import io.kserf.api.v1alpha1.members.ObservedMember;
import io.kserf.api.v1alpha1.members.ObservedMemberStatus;
import io.kserf.operator.agents.connection.BlockedPath;
import io.kserf.operator.cluster.members.MemberList;
import io.kserf.operator.cluster.plan.ObservedState;
import io.kserf.operator.conditions.Problem;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds agents whose gossip is blocked on the network, such as by a host's firewall. Pure.
 *
 * <p>If an agent answers the operator, but the cluster reports it as failed or does not list it,
 * its gossip is blocked. Most firewalls block only incoming packets: then the agent refutes its
 * failure with each push/pull that it starts, and fails again soon after. If only UDP or only TCP
 * is blocked, the cluster stays together, and agents report the broken paths.
 */
final class GossipConnectivity {
  /** Enough time for a reachable agent to refute its failure, or to join. */
  private static final Duration SETTLE_TIME = Duration.ofSeconds(20);

  /** Fewer failures may be packet loss. */
  private static final int MIN_FAILURES = 3;

  /** In a cluster of N members, each member probes each other one about every N seconds. */
  private static final int SECONDS_PER_MEMBER = 3;

  private static final int MIN_SECONDS = 60;

  private GossipConnectivity() {}

  static List<Problem> of(ObservedState observed, MemberList memberList) {
    var recent = recentFrom(observed, memberList);
    var paths =
        observed.blockedPaths().stream().filter(path -> !path.lastSeen().isBefore(recent)).toList();
    var unreachable = unreachableAgents(observed, memberList, paths, recent);
    var others =
        paths.stream()
            .filter(path -> observed.view().isAlive(path.to()))
            .filter(path -> unreachable.stream().noneMatch(agent -> involves(agent, path)))
            .toList();
    var problems = new ArrayList<Problem>();
    unreachable.forEach(
        agent ->
            problems.add(Problem.temporary("GossipBlocked", unreachableMessage(agent, observed))));
    problems.addAll(transportProblems(observed, others.stream().filter(BlockedPath::udp).toList()));
    problems.addAll(
        transportProblems(observed, others.stream().filter(path -> !path.udp()).toList()));
    return List.copyOf(problems);
  }

  private static Instant recentFrom(ObservedState observed, MemberList memberList) {
    return observed
        .now()
        .minusSeconds(Math.max(MIN_SECONDS, SECONDS_PER_MEMBER * memberList.members().size()));
  }

  /** Names of agents that answer the operator, but whose gossip does not reach the others. */
  private static List<String> unreachableAgents(
      ObservedState observed, MemberList memberList, List<BlockedPath> paths, Instant recent) {
    var members =
        memberList.members().stream()
            .collect(Collectors.toMap(ObservedMember::name, Function.identity()));
    if (observed.answeringAgents().size() < 2) {
      return List.of();
    }
    return observed.reports().stream()
        .filter(report -> report.answers())
        .filter(report -> report.since().plus(SETTLE_TIME).isBefore(observed.now()))
        .map(report -> report.agent().name())
        .filter(
            agent -> {
              var member = Optional.ofNullable(members.get(agent));
              return isLost(member, observed)
                  || member.filter(known -> isFlapping(known, paths, recent)).isPresent();
            })
        .filter(
            agent ->
                observed.commandFailures().stream()
                    .noneMatch(why -> isEncryptionFailure(agent, why)))
        .toList();
  }

  /**
   * Whether the member has just failed or returned, receives no datagrams, and no other member
   * reaches it by TCP: that one would report a broken path.
   */
  private static boolean isFlapping(
      ObservedMember member, List<BlockedPath> paths, Instant recent) {
    return Optional.ofNullable(member.lastTransitionTime())
            .filter(since -> !since.isBefore(recent))
            .isPresent()
        && paths.stream().noneMatch(path -> path.to().equals(member.name()))
        && paths.stream()
                .filter(path -> path.udp() && path.from().equals(member.name()))
                .mapToInt(BlockedPath::failures)
                .sum()
            >= MIN_FAILURES;
  }

  private static boolean isLost(Optional<ObservedMember> member, ObservedState observed) {
    return member
        .map(
            known ->
                known.status() == ObservedMemberStatus.FAILED
                    && Optional.ofNullable(known.lastTransitionTime())
                        .filter(since -> since.plus(SETTLE_TIME).isBefore(observed.now()))
                        .isPresent())
        .orElse(!observed.view().isUnknown());
  }

  /** Whether the keys are the cause, and not the network. */
  private static boolean isEncryptionFailure(String agent, String commandFailure) {
    return commandFailure.startsWith(agent + " ") && commandFailure.contains("encrypt");
  }

  private static String unreachableMessage(String agent, ObservedState observed) {
    int port = observed.cluster().getSpec().ports().gossip();
    return "the agent on node %s answers the operator, but the others do not receive its gossip: open port %d, UDP and TCP, on that node and between it and the others (host firewall, security group)"
        .formatted(agent, port);
  }

  /**
   * Reports the fewest members that explain all broken paths, those with most broken paths first.
   * The direction does not matter, as a lost answer looks like a lost request.
   *
   * @param paths all of one transport
   */
  private static List<Problem> transportProblems(ObservedState observed, List<BlockedPath> paths) {
    var unexplained = paths;
    var problems = new ArrayList<Problem>();
    while (!unexplained.isEmpty()) {
      var culprit = mostAffectedMember(unexplained);
      var explained = unexplained.stream().filter(path -> involves(culprit, path)).toList();
      if (explained.stream().mapToInt(BlockedPath::failures).sum() >= MIN_FAILURES) {
        problems.add(transportProblem(culprit, explained, observed));
      }
      unexplained = unexplained.stream().filter(path -> !involves(culprit, path)).toList();
    }
    return problems;
  }

  private static boolean involves(String member, BlockedPath path) {
    return path.from().equals(member) || path.to().equals(member);
  }

  /**
   * The member with the most partners; of two that have only each other, the one that the other
   * reports.
   */
  private static String mostAffectedMember(List<BlockedPath> paths) {
    var partners = new TreeMap<String, Set<String>>();
    for (var path : paths) {
      partners.computeIfAbsent(path.from(), _ -> new TreeSet<>()).add(path.to());
      partners.computeIfAbsent(path.to(), _ -> new TreeSet<>()).add(path.from());
    }
    return partners.entrySet().stream()
        .max(
            Comparator.<Map.Entry<String, Set<String>>>comparingInt(each -> each.getValue().size())
                .thenComparing(
                    each -> paths.stream().filter(path -> path.to().equals(each.getKey())).count()))
        .map(Map.Entry::getKey)
        .orElseThrow();
  }

  private static Problem transportProblem(
      String culprit, List<BlockedPath> paths, ObservedState observed) {
    boolean udp = paths.getFirst().udp();
    int port = observed.cluster().getSpec().ports().gossip();
    var reporters = names(paths, path -> path.to().equals(culprit), BlockedPath::from);
    var reported = names(paths, path -> path.from().equals(culprit), BlockedPath::to);
    boolean isReported = !reporters.isEmpty();
    boolean isPair =
        udp && Stream.concat(reporters.stream(), reported.stream()).distinct().count() == 1;
    return Problem.temporary(
        udp ? "DatagramsBlocked" : "StreamsBlocked",
        "%s %s %s by %s: open port %d/%s on %s (host firewall, security group)"
            .formatted(
                isReported ? String.join(", ", reporters) : culprit,
                reporters.size() > 1 ? "do not reach" : "does not reach",
                isReported ? culprit : String.join(", ", reported),
                udp ? "UDP, only by TCP" : "TCP",
                port,
                udp ? "udp" : "tcp",
                isPair ? "both and between them" : culprit + " and between it and the others"));
  }

  private static SortedSet<String> names(
      List<BlockedPath> paths, Predicate<BlockedPath> which, Function<BlockedPath, String> name) {
    return paths.stream().filter(which).map(name).collect(Collectors.toCollection(TreeSet::new));
  }
}
