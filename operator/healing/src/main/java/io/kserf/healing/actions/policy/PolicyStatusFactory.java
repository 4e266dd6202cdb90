package io.kserf.healing.actions.policy;

import io.kserf.api.v1alpha1.healing.SerfHealingPolicy;
import io.kserf.api.v1alpha1.healing.SerfHealingPolicyStatus;
import io.kserf.api.v1alpha1.healing.SerfHealingPolicyStatus.NodeCounts;
import io.kserf.api.v1alpha1.healing.SerfHealingPolicyStatus.PendingNode;
import io.kserf.api.v1alpha1.healing.SerfHealingPolicyStatusBuilder;
import io.kserf.healing.actions.fence.PreflightSummary;
import io.kserf.healing.diagnosis.Findings;
import io.kserf.healing.diagnosis.NodeHealth;
import io.kserf.healing.evidence.Evidence;
import io.kserf.healing.evidence.GrayFailure;
import io.kserf.healing.permission.Permission.Held;
import io.kserf.operator.common.resources.Conditions;
import io.kserf.operator.common.resources.Problem;
import io.kserf.operator.common.util.Enums;
import io.kserf.operator.common.util.Listing;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.stream.Stream;

/** Builds the status of a SerfHealingPolicy. Pure. */
public final class PolicyStatusFactory {
  private static final String HEALING_ALLOWED = "HealingAllowed";
  private static final String STORM_ACTIVE = "StormActive";
  static final String STEPS_READY = "StepsReady";
  private static final String REPORTING_READY = "ReportingReady";
  private static final String FENCING_READY = "FencingReady";
  private static final String GRAY_FAILURE = "GrayFailure";
  public static final String WIDESPREAD = "WidespreadFailure";
  static final String CONNECTION_RESET_READY = "ConnectionResetReady";

  /** The value of a condition that the operator's I/O has worked out. */
  public interface Readiness {
    boolean isReady();

    String reason();

    String message();
  }

  private final SerfHealingPolicy policy;
  private final SerfHealingPolicyStatus previous;
  private final Instant now;
  private final Conditions conditions;
  private List<String> verifiedSecrets;

  public PolicyStatusFactory(SerfHealingPolicy policy, Instant now) {
    this.policy = policy;
    this.previous = policy.statusOrEmpty();
    verifiedSecrets = previous.verifiedSecrets();
    this.now = now.truncatedTo(ChronoUnit.SECONDS);
    conditions =
        new Conditions(previous.conditions(), policy.getMetadata().getGeneration(), this.now);
  }

  /** Returns the status of a policy that cannot be applied. */
  public SerfHealingPolicyStatus notReady(Problem problem) {
    conditions
        .setNotReady(problem)
        .setFalse(HEALING_ALLOWED, problem.reason(), problem.message())
        .setUnknown(STORM_ACTIVE, problem.reason(), problem.message())
        .keepPrevious(STEPS_READY)
        .keepPrevious(REPORTING_READY);
    Stream.of(FENCING_READY, CONNECTION_RESET_READY, GRAY_FAILURE)
        .filter(type -> previous.condition(type).isPresent())
        .forEach(type -> conditions.setUnknown(type, problem.reason(), problem.message()));
    return SerfHealingPolicyStatusBuilder.builder(previous)
        .observedGeneration(policy.getMetadata().getGeneration())
        .conditions(conditions.list())
        .build();
  }

  /** Adds the result of the fences' preflight check, if the policy has one. */
  public PolicyStatusFactory fencing(Optional<PreflightSummary> preflight) {
    if (preflight.isEmpty()) {
      return this;
    }
    var summary = preflight.get();
    verifiedSecrets = summary.verifiedSecrets();
    if (!summary.failures().isEmpty()) {
      conditions.setFalse(
          FENCING_READY, "PreflightFailed", Listing.ofFirst(3, summary.failures(), "; "));
    } else if (summary.pending() > 0) {
      conditions.setUnknown(
          FENCING_READY, "Checking", "the power states of the nodes are being read");

    } else if (summary.nodes() == 0) {
      conditions.setFalse(
          FENCING_READY,
          "NoRunningNodes",
          "no selected node has a member that is alive, so no method could be checked");
    } else {
      conditions.setTrue(
          FENCING_READY,
          "PreflightPassed",
          "every checked method reports all %d running nodes as on".formatted(summary.nodes()));
    }
    return this;
  }

  /**
   * Adds the state of {@code traffic.resetConnections}.
   *
   * @param readiness empty until this operator knows it
   */
  public PolicyStatusFactory connectionResets(Optional<? extends Readiness> readiness) {
    if (!policy.getSpec().traffic().resetConnections().enabled()) {
      return this;
    }
    if (readiness.isPresent()) {
      var known = readiness.get();
      conditions.set(CONNECTION_RESET_READY, known.isReady(), known.reason(), known.message());
    } else if (previous.condition(CONNECTION_RESET_READY).isEmpty()) {
      conditions.setUnknown(CONNECTION_RESET_READY, "Starting", "the DaemonSet is being created");
    } else {
      conditions.keepPrevious(CONNECTION_RESET_READY);
    }
    return this;
  }

  /**
   * Adds the gray failures, if the policy detects them.
   *
   * @param canaryProblem why the canaries' DaemonSet cannot be written
   */
  public PolicyStatusFactory grayFailures(Findings findings, Optional<String> canaryProblem) {
    if (!policy.getSpec().grayFailures().enabled()) {
      return this;
    }
    var network = findings.cluster().podNetwork();
    var failures =
        findings.examined().stream()
            .flatMap(node -> node.grayFailure().stream())
            .sorted(Comparator.comparing(GrayFailure::kind))
            .toList();
    var messages =
        Stream.concat(network.widespread().stream(), failures.stream().map(GrayFailure::message))
            .toList();
    int nodes = findings.byName().size();
    if (!messages.isEmpty()) {
      var reason =
          network.widespread().isPresent() ? WIDESPREAD : Enums.nameOf(failures.getFirst().kind());
      conditions.setTrue(GRAY_FAILURE, reason, Listing.ofFirst(5, messages, "; "));
    } else if (findings.cluster().insufficientData().isPresent()) {
      conditions.setUnknown(
          GRAY_FAILURE, "InsufficientData", findings.cluster().insufficientData().get());
    } else if (!network.unprobed().isEmpty()) {
      conditions.setUnknown(
          GRAY_FAILURE,
          "CanariesMissing",
          canaryProblem.orElse(
              "no canary pod has answered on %s: check the pods with the label app.kubernetes.io/name=kserf-canary, and that NetworkPolicies allow their TCP ports 9 and 9750"
                  .formatted(Listing.ofFirst(3, network.unprobed(), ", "))));
    } else {
      var message = new StringJoiner("; ").add("the pods of %d nodes are probed".formatted(nodes));
      network.unproven().forEach(message::add);
      conditions.setFalse(GRAY_FAILURE, "NoneFound", message.toString());
    }
    return this;
  }

  /**
   * Returns the status after a pass.
   *
   * @param stepProblems the result of the preflight check; empty until the first check has finished
   * @param writeProblems one line for each node whose pods or condition could not be written
   * @param missingForEndpoints the optional permissions that the operator lacks
   */
  public SerfHealingPolicyStatus of(
      PolicyController.Result result,
      Optional<List<String>> stepProblems,
      List<String> writeProblems,
      List<String> missingForEndpoints,
      List<String> drainedNodes) {
    var budget = result.budget();
    var nodes = result.findings().byName().values();
    var neverHeals = whyItNeverHeals(result.findings());
    if (neverHeals.isPresent()) {
      conditions.setNotReady(neverHeals.get());
    } else {
      conditions.setReady("Active", "%d nodes are watched".formatted(nodes.size()));
    }
    var obstacle = neverHeals.isPresent() ? neverHeals : whyItDoesNotHealNow(result);
    if (obstacle.isPresent()) {
      conditions.setFalse(HEALING_ALLOWED, obstacle.get().reason(), obstacle.get().message());
    } else {
      conditions.setTrue(HEALING_ALLOWED, "WithinLimits", budget.summary());
    }
    conditions.set(
        STORM_ACTIVE,
        budget.isStorm(),
        budget.isStorm() ? "TooManyUnhealthy" : "WithinLimits",
        budget.summary());
    if (stepProblems.isPresent()) {
      report(
          STEPS_READY,
          stepProblems.get(),
          "PreflightPassed",
          "the preflight check of the steps found no problem",
          "PreflightFailed");
    } else {
      conditions.keepPrevious(STEPS_READY);
    }
    boolean dependsOnControllerManager =
        !missingForEndpoints.isEmpty() && nodes.stream().anyMatch(NodeHealth::isControlPlane);
    report(
        REPORTING_READY,
        writeProblems,
        dependsOnControllerManager ? "WithoutEndpoints" : "AsExpected",
        dependsOnControllerManager
            ? "if the node of the leading controller-manager fails, its pods stay in their Services up to 20 s longer, because the operator may not %s"
                .formatted(String.join(", ", missingForEndpoints))
            : "all writes to pods and node conditions have succeeded",
        "WriteFailed");
    int failed = result.findings().count(Evidence.MemberState.FAILED);
    var pending =
        result.waiting().entrySet().stream()
            .limit(SerfHealingPolicyStatus.MAX_PENDING_NODES)
            .map(node -> pendingNode(node.getKey(), node.getValue()))
            .sorted(Comparator.comparing(PendingNode::node))
            .toList();
    return new SerfHealingPolicyStatus(
        policy.getMetadata().getGeneration(),
        new NodeCounts(
            nodes.size(), failed, budget.unhealthy(), budget.maxUnhealthy(), result.active()),
        pending,
        drainedNodes,
        result.markedNodes(),
        verifiedSecrets,
        conditions.list());
  }

  private void report(
      String type, List<String> problems, String goodReason, String goodMessage, String badReason) {
    conditions.set(
        type,
        problems.isEmpty(),
        problems.isEmpty() ? goodReason : badReason,
        problems.isEmpty() ? goodMessage : String.join("; ", problems));
  }

  private Optional<Problem> whyItNeverHeals(Findings findings) {
    if (findings.byName().isEmpty()) {
      return Optional.of(Problem.temporary("NoNodesSelected", "no node matches spec.nodeSelector"));
    }
    return lackOfAgents(findings, 0);
  }

  /**
   * The agents that survive a failure must be a majority, and at least {@code
   * evidence.minObservers}.
   *
   * @param away the number of agents that do not count
   */
  private Optional<Problem> lackOfAgents(Findings findings, int away) {
    int needed = Math.max(3, policy.getSpec().evidence().minObservers() + 1);
    // The pod of a dead node's agent may have been deleted, but its member is still listed.
    int members = findings.byName().size() - findings.count(Evidence.MemberState.ABSENT);
    return Math.max(findings.cluster().agents(), members) - away >= needed
        ? Optional.empty()
        : Optional.of(
            Problem.temporary(
                "TooFewAgents",
                "the SerfCluster has %d agents in service, but healing needs at least %d: when a node fails, the remaining agents must be a majority, and at least as many as evidence.minObservers"
                    .formatted(Math.max(0, findings.cluster().agents() - away), needed)));
  }

  private Optional<Problem> whyItDoesNotHealNow(PolicyController.Result result) {
    if (result.permission() instanceof Held held) {
      return Optional.of(Problem.temporary(Enums.nameOf(held.reason()), held.message()));
    }
    var lack = lackOfAgents(result.findings(), result.budget().away());
    if (lack.isPresent()) {
      return lack;
    }
    var cluster = result.findings().cluster();
    if (cluster.insufficientData().isPresent()) {
      return Optional.of(Problem.temporary("InsufficientData", cluster.insufficientData().get()));
    }
    if (cluster.hasLeaseReadFailed()) {
      return Optional.of(
          Problem.temporary(
              "InsufficientData",
              "the Leases of the suspect nodes cannot be read in time: check the API server and the operator's log"));
    }
    if (result.refusal().isPresent()) {
      return Optional.of(
          Problem.temporary(
              "CreateFailed", "a SerfHealing cannot be created: " + result.refusal().get()));
    }
    return result.findings().cluster().hasProbed()
        ? Optional.empty()
        : Optional.of(
            Problem.temporary(
                "Probing",
                "the agents have not probed the selected nodes yet, so a node that fails now is healed only when its Lease is overdue"));
  }

  /**
   * A node that is already listed keeps its entry, so that a changed number in the message causes
   * no write.
   */
  private PendingNode pendingNode(NodeHealth node, Optional<Held> block) {
    var blockedBy = block.map(held -> held.reason().blockedBy()).orElse(null);
    return previous.pendingNodes().stream()
        .filter(
            pending ->
                pending.node().equals(node.name())
                    && pending.diagnosis() == node.diagnosis()
                    && pending.blockedBy() == blockedBy)
        .findFirst()
        .orElseGet(
            () ->
                new PendingNode(
                    node.name(),
                    node.diagnosis(),
                    blockedBy,
                    block.map(Held::message).orElse(node.finding().evidence()),
                    now));
  }
}
