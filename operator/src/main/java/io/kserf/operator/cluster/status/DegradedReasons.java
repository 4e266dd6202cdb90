package io.kserf.operator.cluster.status;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.kserf.api.v1alpha1.members.ObservedMemberStatus;
import io.kserf.operator.cluster.members.MemberList;
import io.kserf.operator.cluster.plan.ObservedState;
import io.kserf.operator.cluster.plan.Rollout;
import io.kserf.operator.cluster.workload.AgentPod;
import io.kserf.operator.common.agents.AgentReport;
import io.kserf.operator.common.resources.Problem;
import io.kserf.operator.common.resources.ResourceNames;
import io.kserf.operator.common.util.Listing;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Collects the causes of the Degraded condition, most important first and without duplicates. */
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

    observed.conflictingObjects().forEach(object -> problems.add(nameConflict(object)));
    observed.rejectedWrite().ifPresent(problems::add);
    noPods(observed).ifPresent(problems::add);
    // Each node is reported once, with its most specific problem.
    var reportedNodes = new HashSet<String>();
    BiConsumer<String, Problem> report =
        (node, problem) -> {
          if (reportedNodes.add(node)) {
            problems.add(problem);
          }
        };
    observed.hostPortConflicts().forEach(report);
    for (var pod : observed.agents().unsettledPods()) {
      pod.failure().ifPresent(message -> report.accept(pod.node(), stopped(pod, message)));
    }
    if (rollout.isOverdue(observed)) {
      rollout
          .update()
          .orElseThrow()
          .waitingFor()
          .forEach(node -> report.accept(node, overdue(node, observed)));
    }
    problems.addAll(GossipConnectivity.of(observed, memberList));
    failedAgents(observed, memberList).forEach(report);
    observed.reports().silent().stream()
        .filter(observed::isUnresponsive)
        .forEach(silent -> report.accept(silent.agent().name(), unreachable(silent)));
    failedExternalMembers(memberList).ifPresent(problems::add);
    observed
        .commandFailures()
        .forEach(
            failure -> problems.add(Problem.temporary("AgentCommandFailed", failure.message())));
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
                "external members have failed: %s; restart them, or remove them from the cluster"
                    .formatted(Listing.ofFirst(ClusterStatusFactory.MAX_LISTED, names, ", "))));
  }

  /** Reported from the start of the rollback until the next rotation starts. */
  private static Optional<Problem> rolledBackRotation(ObservedState observed) {
    return observed
        .keys()
        .managedKeyring()
        .map(managed -> managed.rotationState().refusal())
        .filter(refusal -> !refusal.isEmpty())
        .map(refusal -> "the last key rotation was rolled back: " + refusal)
        .map(message -> Problem.temporary("KeyRotationRolledBack", message));
  }

  /** Detects that an admission policy or a quota prevents the DaemonSet from creating pods. */
  private static Optional<Problem> noPods(ObservedState observed) {
    boolean waits = observed.isConnecting() || !observed.template().seenByController();
    return waits || observed.nodes().isEmpty() || !observed.pods().isEmpty()
        ? Optional.empty()
        : Optional.of(
            Problem.temporary(
                "NoPods",
                "DaemonSet %s has no pods, and its Events show why: the namespace must allow the host network and spec.agent.priorityClassName"
                    .formatted(ResourceNames.agents(observed.cluster()))));
  }

  /** An object of another owner has the name that the cluster needs. */
  static Problem nameConflict(HasMetadata object) {
    return Problem.permanent(
        "NameTaken",
        "%s %s does not belong to this SerfCluster, so the operator does not change it: delete or rename it, or give the SerfCluster another name"
            .formatted(object.getKind(), ResourceNames.nameOf(object)));
  }

  private static Problem stopped(AgentPod pod, String message) {
    var node = pod.node();
    if (IMAGE_PROBLEM.matcher(message).lookingAt()) {
      return Problem.temporary(
          "ImageNotPulled",
          "node %s cannot pull the agent's image: %s; correct spec.agent.image, or add the registry's credentials to spec.agent.imagePullSecrets"
              .formatted(node, message));
    }
    return pod.cannotBind()
        ? Problem.temporary(
            "PortInUse",
            "the agent on node %s cannot use its port: %s; stop the program that uses it there, or change spec.ports"
                .formatted(node, message))
        : Problem.temporary(
            "AgentStopped", "the agent on node %s stopped: %s".formatted(node, message));
  }

  private static Problem overdue(String node, ObservedState observed) {
    return Problem.temporary(
        "UpdateStalled",
        "the agent on node %s was replaced and is not %s again: the update waits for it; check its pod, or revert spec.agent"
            .formatted(node, observed.view().isAlive(node) ? "ready" : "alive in the cluster"));
  }

  private static Map<String, Problem> failedAgents(ObservedState observed, MemberList memberList) {
    var nodes = observed.nodeNames();
    var causes =
        observed.reports().silent().stream()
            .collect(Collectors.toMap(it -> it.agent().name(), it -> " (" + it.problem() + ")"));
    var problems = new TreeMap<String, Problem>();
    for (var member : memberList.noteworthy()) {
      var name = member.name();
      if (member.status() == ObservedMemberStatus.FAILED && nodes.contains(name)) {
        var message = "the agent on node " + name + " has failed" + causes.getOrDefault(name, "");
        problems.put(name, Problem.temporary("AgentFailed", message));
      }
    }
    return problems;
  }

  private static Problem unreachable(AgentReport report) {
    return Problem.temporary(
        "AgentUnreachable",
        "the agent on node %s does not answer the operator: %s"
            .formatted(report.agent().name(), problemWithHint(report)));
  }

  /** Some network plugins reject the connections that a NetworkPolicy denies. */
  static String problemWithHint(AgentReport report) {
    var problem = String.valueOf(report.problem());
    return problem.contains("connection refused")
        ? problem + "; also check whether a NetworkPolicy blocks the operator's egress"
        : problem;
  }
}
