package io.kserf.operator.cluster.status;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.kserf.api.v1alpha1.members.ObservedMember;
import io.kserf.api.v1alpha1.members.ObservedMemberStatus;
import io.kserf.operator.agents.connection.AgentReport;
import io.kserf.operator.cluster.members.MemberList;
import io.kserf.operator.cluster.plan.ObservedState;
import io.kserf.operator.cluster.plan.Rollout;
import io.kserf.operator.conditions.Listing;
import io.kserf.operator.conditions.Problem;
import io.kserf.operator.kubernetes.ResourceNames;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The reasons of condition {@code Degraded}, the most important first, each once. */
public final class DegradedReasons {
  /** The kubelet's reasons for a container that waits for its image. */
  private static final Pattern IMAGE_PROBLEM =
      Pattern.compile("(ErrImage|ImagePull|ImageInspect|InvalidImageName)");

  private DegradedReasons() {}

  static List<Problem> of(ObservedState observed, Rollout rollout, MemberList memberList) {
    var problems = new ArrayList<Problem>();
    observed.credentials().problem().ifPresent(problems::add);
    observed.keys().warning().ifPresent(problems::add);
    observed.certificates().problem().ifPresent(problems::add);
    observed.portConflict().ifPresent(problems::add);
    observed.outdatedCrds().ifPresent(problems::add);
    observed.conflictingObjects().forEach(object -> problems.add(nameConflict(object)));
    observed.rejectedWrite().ifPresent(problems::add);
    noPods(observed).ifPresent(problems::add);
    var reportedNodes = new HashSet<String>();
    stoppedAgents(observed, reportedNodes, problems);
    overdueAgents(observed, rollout, reportedNodes, problems);
    problems.addAll(GossipConnectivity.of(observed, memberList));
    failedAgents(observed, memberList, reportedNodes, problems);
    silentAgents(observed, reportedNodes, problems);
    failedExternalMembers(memberList).ifPresent(problems::add);
    observed
        .commandFailures()
        .forEach(failure -> problems.add(Problem.temporary("AgentCommandFailed", failure)));
    rolledBackRotation(observed).ifPresent(problems::add);
    problems.addAll(observed.scriptProblems().values());
    return List.copyOf(problems);
  }

  public static Optional<Problem> failedExternalMembers(MemberList memberList) {
    var names = memberList.failedExternalMembers();
    return names.isEmpty()
        ? Optional.empty()
        : Optional.of(
            Problem.temporary(
                "MemberFailed",
                "external members have failed: %s; start them again, or remove them with force-leave"
                    .formatted(Listing.ofFirst(ClusterStatusFactory.MAX_LISTED, names, ", "))));
  }

  /** Reported from the start of the rollback until the next rotation starts. */
  private static Optional<Problem> rolledBackRotation(ObservedState observed) {
    return observed
        .keys()
        .managedKeyring()
        .map(managed -> managed.rotationState().refusal())
        .filter(refusal -> !refusal.isEmpty())
        .map(
            refusal ->
                Problem.temporary(
                    "KeyRotationRolledBack", "the last key rotation was rolled back: " + refusal));
  }

  /** A policy or quota prevents pods. The DaemonSet's Events say which. */
  private static Optional<Problem> noPods(ObservedState observed) {
    boolean waits = observed.isConnecting() || !observed.template().seenByController();
    return waits || observed.nodes().isEmpty() || !observed.pods().isEmpty()
        ? Optional.empty()
        : Optional.of(
            Problem.temporary(
                "NoPods",
                "Kubernetes makes no pods for the agents: kubectl describe daemonset %s shows why (the namespace has to allow the host's network and spec.agent.priorityClassName)"
                    .formatted(ResourceNames.agents(observed.cluster()))));
  }

  /** An object of another owner has the name that the cluster needs. */
  static Problem nameConflict(HasMetadata object) {
    return Problem.permanent(
        "NameTaken",
        "%s %s is not this SerfCluster's, and is left alone: delete or rename it, or give the SerfCluster another name"
            .formatted(object.getKind(), ResourceNames.nameOf(object)));
  }

  private static void stoppedAgents(
      ObservedState observed, Set<String> reportedNodes, List<Problem> problems) {
    for (var pod : observed.pods()) {
      pod.failure()
          .ifPresent(
              message -> {
                reportedNodes.add(pod.node());
                problems.add(stopped(pod.node(), message));
              });
    }
  }

  /** The agent and the scheduler have different messages for a port that is in use. */
  private static Problem stopped(String node, String message) {
    if (IMAGE_PROBLEM.matcher(message).lookingAt()) {
      return Problem.temporary(
          "ImageNotPulled",
          "node %s cannot pull the agent's image: %s; correct spec.agent.image, or give spec.agent.imagePullSecrets the registry's login"
              .formatted(node, message));
    }
    return message.contains("address already in use") || message.contains("free ports")
        ? Problem.temporary(
            "PortInUse",
            "the agent on node %s cannot use its port: %s; stop the program that uses it there (7946 is also the port of MetalLB and Docker Swarm), or change spec.ports"
                .formatted(node, message))
        : Problem.temporary(
            "AgentStopped", "the agent on node %s stopped: %s".formatted(node, message));
  }

  private static void overdueAgents(
      ObservedState observed, Rollout rollout, Set<String> reportedNodes, List<Problem> problems) {
    if (!rollout.isOverdue(observed)) {
      return;
    }
    var view = observed.view();
    rollout.update().stream()
        .flatMap(update -> update.waitingFor().stream())
        .filter(reportedNodes::add)
        .forEach(
            node ->
                problems.add(
                    Problem.temporary(
                        "UpdateStalled",
                        "the agent on node %s was replaced and is not %s again: the update waits for it; see kubectl describe pod on that node, or change spec.agent back"
                            .formatted(
                                node, view.isAlive(node) ? "ready" : "alive in the cluster"))));
  }

  private static void failedAgents(
      ObservedState observed,
      MemberList memberList,
      Set<String> reportedNodes,
      List<Problem> problems) {
    var nodes = observed.nodeNames();
    var silent =
        observed.reports().stream()
            .filter(report -> !report.answers())
            .collect(Collectors.toMap(report -> report.agent().name(), DegradedReasons::problemOf));
    memberList.members().stream()
        .filter(member -> member.status() == ObservedMemberStatus.FAILED)
        .map(ObservedMember::name)
        .filter(nodes::contains)
        .filter(reportedNodes::add)
        .forEach(
            name ->
                problems.add(
                    Problem.temporary(
                        "AgentFailed",
                        "the agent on node %s has failed%s"
                            .formatted(
                                name,
                                Optional.ofNullable(silent.get(name))
                                    .map(why -> " (" + why + ")")
                                    .orElse("")))));
  }

  private static void silentAgents(
      ObservedState observed, Set<String> reportedNodes, List<Problem> problems) {
    observed.reports().stream()
        .filter(observed::isUnresponsive)
        .filter(report -> reportedNodes.add(report.agent().name()))
        .forEach(
            report ->
                problems.add(
                    Problem.temporary(
                        "AgentUnreachable",
                        "the agent on node %s does not answer the operator: %s"
                            .formatted(report.agent().name(), problemOf(report)))));
  }

  private static String problemOf(AgentReport report) {
    return Optional.ofNullable(report.problem()).orElse("it was not reached yet");
  }
}
