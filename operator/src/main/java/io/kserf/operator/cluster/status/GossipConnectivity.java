package io.kserf.operator.cluster.status;

import static io.kserf.swim.EncryptionMismatch.NONE;

import io.kserf.api.v1alpha1.members.ObservedMember;
import io.kserf.api.v1alpha1.members.ObservedMemberStatus;
import io.kserf.operator.agents.connection.BlockedPath;
import io.kserf.operator.cluster.members.MemberList;
import io.kserf.operator.cluster.plan.ObservedState;
import io.kserf.operator.common.agents.AgentReport;
import io.kserf.operator.common.resources.Problem;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds agents whose gossip does not get through, and reports what was observed. The cause may be a
 * firewall, packet loss or CPU starvation, which look the same from here. Pure.
 *
 * <p>If an agent answers the operator, but the cluster reports it as failed or does not list it,
 * its gossip is not arriving. Most firewalls block only incoming packets. The agent then refutes
 * its failure with each push/pull that it starts, and fails again soon after. If only UDP or only
 * TCP fails, the cluster stays together and the agents report the broken paths.
 */
final class GossipConnectivity {
  /** Enough time for a reachable agent to refute its failure, or to join. */
  private static final Duration SETTLE_TIME = Duration.ofSeconds(20);

  /** Fewer failures than this may be ordinary packet loss. */
  private static final int MIN_FAILURES = 3;

  /** In a cluster of N members, each member probes each other one about every N seconds. */
  private static final int SECONDS_PER_MEMBER = 3;

  private static final int MIN_SECONDS = 60;

  private static final String CAUSES =
      "possible causes are a firewall or security group that blocks port %s, packet loss, and CPU starvation of the agents";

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
    if (!unreachable.isEmpty()) {
      problems.add(gossipProblem(unreachable, observed));
    }
    problems.addAll(transportProblems(observed, others.stream().filter(BlockedPath::udp).toList()));
    problems.addAll(
        transportProblems(observed, others.stream().filter(path -> !path.udp()).toList()));
    return List.copyOf(problems);
  }

  private static Instant recentFrom(ObservedState observed, MemberList memberList) {
    return observed
        .now()
        .minusSeconds(Math.max(MIN_SECONDS, SECONDS_PER_MEMBER * memberList.size()));
  }

  /** Names of agents that answer the operator, but whose gossip does not reach the others. */
  private static List<String> unreachableAgents(
      ObservedState observed, MemberList memberList, List<BlockedPath> paths, Instant recent) {
    if (observed.reports().answering() < 2) {
      return List.of();
    }
    // An agent that flaps may be settled at the moment.
    var candidates = new TreeSet<>(observed.agents().unsettled());
    paths.forEach(path -> candidates.add(path.from()));
    return candidates.stream()
        .flatMap(agent -> observed.reports().of(agent).stream())
        .filter(AgentReport::answers)
        .filter(report -> report.since().plus(SETTLE_TIME).isBefore(observed.now()))
        .map(report -> report.agent().name())
        .filter(agent -> isCutOff(memberList.get(agent).orElse(null), observed, paths, recent))
        .filter(agent -> !hasOtherKeys(agent, observed))
        .toList();
  }

  /**
   * Whether the member is unlisted, has been failed for a while, or flaps. It flaps if it has just
   * failed or recovered, receives no UDP packets, and no other member reaches it by TCP; such a
   * member would report a broken path.
   */
  private static boolean isCutOff(
      @Nullable ObservedMember member,
      ObservedState observed,
      List<BlockedPath> paths,
      Instant recent) {
    if (member == null) {
      return !observed.view().isUnknown();
    }
    if (!(member.lastTransitionTime() instanceof Instant since)) {
      return false;
    }
    if (member.status() == ObservedMemberStatus.FAILED
        && since.plus(SETTLE_TIME).isBefore(observed.now())) {
      return true;
    }
    var own = paths.stream().filter(path -> path.udp() && path.from().equals(member.name()));
    return !since.isBefore(recent)
        && paths.stream().noneMatch(path -> path.to().equals(member.name()))
        && own.mapToInt(BlockedPath::failures).sum() >= MIN_FAILURES;
  }

  /** Whether the cause is a key mismatch and not the network. */
  private static boolean hasOtherKeys(String agent, ObservedState observed) {
    return observed.commandFailures().stream()
        .anyMatch(failure -> failure.agent().equals(agent) && failure.mismatch() != NONE);
  }

  private static Problem gossipProblem(List<String> agents, ObservedState observed) {
    var observation =
        agents.size() == 1
            ? "the agent on node %s answers the operator, but the others do not receive its gossip: "
            : "%2$d agents, such as the one on node %1$s, answer the operator, but the others do not receive their gossip: ";
    var causes = CAUSES.formatted(observed.cluster().getSpec().ports().gossip() + " (UDP and TCP)");
    return Problem.temporary(
        "GossipBlocked", observation.formatted(agents.getFirst(), agents.size()) + causes);
  }

  /**
   * Finds the fewest members that explain all broken paths, describes the one with the most broken
   * paths, and counts the others. The direction of a path does not matter, because a lost response
   * looks like a lost request.
   *
   * @param paths paths that all use the same transport
   */
  private static List<Problem> transportProblems(ObservedState observed, List<BlockedPath> paths) {
    var unexplained = paths;
    var culprits = new LinkedHashMap<String, List<BlockedPath>>();
    while (!unexplained.isEmpty()) {
      var culprit = mostAffectedMember(unexplained);
      var explained = unexplained.stream().filter(path -> involves(culprit, path)).toList();
      if (explained.stream().mapToInt(BlockedPath::failures).sum() >= MIN_FAILURES) {
        culprits.put(culprit, explained);
      }
      unexplained = unexplained.stream().filter(path -> !involves(culprit, path)).toList();
    }
    return Stream.ofNullable(culprits.firstEntry())
        .map(
            worst ->
                transportProblem(worst.getKey(), worst.getValue(), culprits.size() - 1, observed))
        .toList();
  }

  private static boolean involves(String member, BlockedPath path) {
    return path.from().equals(member) || path.to().equals(member);
  }

  /**
   * The member that has broken paths to the most peers. If two members have broken paths only to
   * each other, returns the one that the other reports.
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
      String member, List<BlockedPath> paths, int moreMembers, ObservedState observed) {
    boolean udp = paths.getFirst().udp();
    var peers =
        paths.stream().map(it -> it.to().equals(member) ? it.from() : it.to()).distinct().toList();
    var observation =
        (udp
                ? "UDP probes between %s and %s get no answer, although TCP works"
                : "TCP connections between %s and %s fail")
            .formatted(
                member, peers.size() == 1 ? peers.getFirst() : peers.size() + " other members");
    var extent = moreMembers == 0 ? "" : " (more members with such failures: " + moreMembers + ")";
    var port = observed.cluster().getSpec().ports().gossip() + (udp ? "/udp" : "/tcp");
    return Problem.temporary(
        udp ? "DatagramsBlocked" : "StreamsBlocked",
        observation + extent + ": " + CAUSES.formatted(port));
  }
}
