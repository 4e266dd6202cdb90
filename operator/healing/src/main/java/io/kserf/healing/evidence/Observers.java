package io.kserf.healing.evidence;

import io.fabric8.kubernetes.api.model.Node;
import io.kserf.healing.evidence.Evidence.MemberState;
import io.kserf.healing.evidence.Evidence.PeerReport;
import io.kserf.operator.common.agents.AgentReports;
import io.kserf.operator.common.agents.AgentSample;
import io.kserf.operator.common.agents.AgentView;
import io.kserf.operator.common.agents.MemberObservation;
import io.kserf.operator.common.resources.ClusterNode;
import io.kserf.operator.common.resources.ResourceNames;
import io.kserf.operator.common.util.Instants;
import io.netty.util.NetUtil;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * The reports about each Node's member from the agents that stream their view, at one moment. A
 * member counts only if it has one of the Node's addresses. Pure.
 */
final class Observers {
  private final List<AgentView> views;
  private final Map<String, Node> nodes;

  /**
   * @param reports the reports of the other agents that list the member
   * @param address the member's address; empty if there are no reports
   */
  record ReportedMember(List<PeerReport> reports, String address) {
    /**
     * Agents that have restarted do not list a member that failed before.
     *
     * @param hasFailed whether the operator, a healing or the Node remembers that the member has
     *     failed
     */
    MemberState state(boolean hasFailed) {
      if (reports.isEmpty()) {
        return hasFailed ? MemberState.FAILED : MemberState.ABSENT;
      }
      return majority();
    }

    MemberState majority() {
      if (most(MemberState::isLost)) {
        return most(MemberState.FAILED::equals) ? MemberState.FAILED : MemberState.UNREACHABLE;
      }
      return most(MemberState.ABSENT::equals) ? MemberState.ABSENT : MemberState.ALIVE;
    }

    private boolean most(Predicate<MemberState> agrees) {
      int agreeing = 0;
      for (var report : reports) {
        agreeing += agrees.test(report.state()) ? 1 : 0;
      }
      return agreeing * 2 > reports.size();
    }
  }

  /**
   * @param nodes all Nodes, by name
   */
  Observers(List<AgentView> views, Map<String, Node> nodes) {
    this.views = views;
    this.nodes = nodes;
  }

  boolean isEmpty() {
    return views.isEmpty();
  }

  /**
   * Whether the operator reaches most of the agents that should answer. An agent's pod exists for a
   * while before its node has joined, and after its node has gone.
   */
  boolean reachesMajority(AgentReports reports, Predicate<Node> isLeaving, Instant now) {
    if (AgentSample.reachesMajority(reports)) {
      return true;
    }
    int expected = reports.size();
    for (var report : reports.silent()) {
      var node = nodes.get(report.agent().name());
      if (node == null
          || isLeaving.test(node)
          || isCordonedAndShutDown(node)
          || isJoining(node, now)) {
        expected--;
      }
    }
    return !isEmpty() && reports.answering() * 2 > expected;
  }

  /** The node is cordoned, and its member has left. In a partition, the member would fail. */
  private boolean isCordonedAndShutDown(Node node) {
    return Boolean.TRUE.equals(node.getSpec().getUnschedulable())
        && memberOf(node).majority() == MemberState.ABSENT;
  }

  private boolean isJoining(Node node, Instant now) {
    var createdAt = Instant.parse(node.getMetadata().getCreationTimestamp());
    return Instants.isWithin(createdAt, Timings.BOOT_TIME, now)
        && memberOf(node).reports().isEmpty()
        && ReportedCondition.of(node, ReportedCondition.REACHABLE).isAbsent();
  }

  ReportedMember memberOf(Node node) {
    var name = ResourceNames.nameOf(node);
    var reports = new ArrayList<PeerReport>(views.size());
    var ip = "";
    var checked = ""; // Agents nearly always agree on the address, so it is parsed once.
    for (var view : views) {
      if (view.agent().equals(name)
          || !(view.members().get(name) instanceof MemberObservation member)) {
        continue;
      }
      if (!member.address().equals(checked)) {
        var candidate = ipOf(member);
        if (!hasAddress(node, candidate)) {
          continue;
        }
        checked = member.address();
        ip = candidate;
      }
      var zone = nodes.get(view.agent()) instanceof Node peer ? ClusterNode.zoneOf(peer) : "";
      reports.add(new PeerReport(zone, stateOf(member)));
    }
    return new ReportedMember(reports, ip);
  }

  private static MemberState stateOf(MemberObservation member) {
    return switch (member.status()) {
      case ALIVE -> member.isUnreachable() ? MemberState.UNREACHABLE : MemberState.ALIVE;
      case FAILED -> MemberState.FAILED;
      case LEAVING, LEFT -> MemberState.ABSENT;
    };
  }

  private static String ipOf(MemberObservation member) {
    return member
        .address()
        .substring(0, member.address().lastIndexOf(':'))
        .replace("[", "")
        .replace("]", "");
  }

  /** Whether a Node that is newer than the lost one has its address. */
  static boolean hasTakenAddress(Node other, Node lost, String ip) {
    var created = other.getMetadata().getCreationTimestamp();
    return created.compareTo(lost.getMetadata().getCreationTimestamp()) > 0
        && hasAddress(other, ip);
  }

  /**
   * Compares addresses by value, because a Node and a member may write the same IPv6 address
   * differently.
   */
  static boolean hasAddress(Node node, String ip) {
    for (var address : node.getStatus().getAddresses()) {
      if (address.getAddress().equals(ip)
          || (ip.contains(":")
              && Arrays.equals(
                  NetUtil.createByteArrayFromIpAddressString(address.getAddress()),
                  NetUtil.createByteArrayFromIpAddressString(ip)))) {
        return true;
      }
    }
    return false;
  }
}
