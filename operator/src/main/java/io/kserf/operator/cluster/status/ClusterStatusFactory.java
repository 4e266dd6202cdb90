package io.kserf.operator.cluster.status;

import io.kserf.api.v1alpha1.cluster.AgentCounts;
import io.kserf.api.v1alpha1.cluster.MemberCounts;
import io.kserf.api.v1alpha1.cluster.SerfCluster;
import io.kserf.api.v1alpha1.cluster.SerfClusterStatus;
import io.kserf.api.v1alpha1.cluster.SerfClusterStatusBuilder;
import io.kserf.api.v1alpha1.common.Condition;
import io.kserf.api.v1alpha1.members.ObservedMemberStatus;
import io.kserf.operator.agents.NoReachableAgentException;
import io.kserf.operator.cluster.members.MemberList;
import io.kserf.operator.cluster.members.MemberSummary;
import io.kserf.operator.cluster.plan.AgentPlan;
import io.kserf.operator.cluster.plan.KeyringPlanExecutor;
import io.kserf.operator.cluster.plan.ObservedState;
import io.kserf.operator.common.resources.Conditions;
import io.kserf.operator.common.resources.Problem;
import io.kserf.operator.common.util.Listing;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Computes the status of a SerfCluster. A pure function of the observed state. */
public final class ClusterStatusFactory {
  public static final String CONVERGED = "Converged";
  public static final String DEGRADED = "Degraded";

  /** The maximum number of problems or members that a message lists. */
  static final int MAX_LISTED = 5;

  private ClusterStatusFactory() {}

  public static SerfClusterStatus of(
      ObservedState observed,
      AgentPlan plan,
      KeyringPlanExecutor.Plans keys,
      MemberList memberList) {
    var previous =
        Optional.ofNullable(observed.cluster().getStatus()).orElse(SerfClusterStatus.empty());
    return builder(memberList, conditions(observed, plan, keys, memberList, previous))
        .observedGeneration(observed.cluster().getMetadata().getGeneration())
        .agents(new AgentCounts(observed.nodes().size(), observed.agents().nodes().readyPods()))
        .update(plan.rollout().update().orElse(null))
        .seeds(observed.seeds())
        .keys(KeyStatusFactory.keys(observed, keys.keyring(), previous))
        .encryption(KeyStatusFactory.encryption(observed, keys.migration(), previous))
        .build();
  }

  /** The part of a status that follows from the members and the conditions. */
  public static SerfClusterStatusBuilder builder(
      MemberList memberList, List<Condition> conditions) {
    var listed = MemberSummary.of(memberList);
    return SerfClusterStatusBuilder.builder()
        .memberCounts(counts(memberList))
        .members(listed)
        .membersTruncated(memberList.size() > listed.size() ? Boolean.TRUE : null)
        .reason(reason(conditions).orElse(null))
        .conditions(conditions);
  }

  /**
   * The value of the REASON column. Degraded comes first, because it names the cause of the other
   * conditions.
   */
  private static Optional<String> reason(List<Condition> conditions) {
    return reasonIf(conditions, DEGRADED, Condition.Status.TRUE)
        .or(() -> reasonIf(conditions, Conditions.READY, Condition.Status.FALSE))
        .or(() -> reasonIf(conditions, Conditions.READY, Condition.Status.UNKNOWN))
        .or(() -> reasonIf(conditions, CONVERGED, Condition.Status.FALSE));
  }

  private static Optional<String> reasonIf(
      List<Condition> conditions, String type, Condition.Status status) {
    return conditions.stream()
        .filter(condition -> condition.type().equals(type) && condition.status() == status)
        .map(Condition::reason)
        .findFirst();
  }

  /** The previous status, with the problem that keeps the cluster from being reconciled. */
  public static SerfClusterStatus failed(SerfCluster cluster, Problem problem, Instant now) {
    var previous = Optional.ofNullable(cluster.getStatus()).orElse(SerfClusterStatus.empty());
    var conditions =
        new Conditions(previous.conditions(), cluster.getMetadata().getGeneration(), now)
            .keepPrevious(Conditions.READY)
            .setUnfinished(problem);
    if (cluster.getSpec().spectate() == null) {
      conditions.keepPrevious(CONVERGED).keepPrevious(KeyStatusFactory.SYNCED);
    }
    conditions.setTrue(DEGRADED, problem.reason(), problem.message());
    return SerfClusterStatusBuilder.builder(previous)
        .reason(problem.reason())
        .conditions(conditions.list())
        .build();
  }

  private static MemberCounts counts(MemberList members) {
    return new MemberCounts(
        members.alive(),
        members.count(ObservedMemberStatus.LEAVING),
        members.count(ObservedMemberStatus.FAILED),
        members.count(ObservedMemberStatus.LEFT),
        members.size(),
        (int)
            members.noteworthy().stream().filter(it -> Boolean.TRUE.equals(it.external())).count());
  }

  private static List<Condition> conditions(
      ObservedState observed,
      AgentPlan plan,
      KeyringPlanExecutor.Plans keys,
      MemberList memberList,
      SerfClusterStatus previous) {
    var generation = observed.cluster().getMetadata().getGeneration();
    var carriedOut =
        previous.condition(Conditions.READY).map(Condition::observedGeneration).orElse(0L);
    var alive = countAlive(observed, memberList);
    var unready = specProblem(observed).or(() -> whyNotReady(observed, alive));
    var leftToDo =
        whatIsLeftToDo(observed, plan, keys)
            .or(() -> carriedOut.equals(generation) ? Optional.empty() : unready);
    boolean isCarriedOut = leftToDo.isEmpty() && !observed.cluster().getSpec().suspend();

    // kubectl wait ignores a condition that refers to an older generation. So Ready keeps the last
    // generation that was fully applied.
    var ready =
        new Conditions(
            previous.conditions(), isCarriedOut ? generation : carriedOut, observed.now());
    addReady(ready, observed, unready, alive);
    var others = new Conditions(previous.conditions(), generation, observed.now());
    addReconciling(others, observed, leftToDo);
    addConverged(others, observed, plan);
    KeyStatusFactory.addKeyringSynced(others, observed, keys);
    addDegraded(others, DegradedReasons.of(observed, plan.rollout(), memberList));
    return Stream.concat(ready.list().stream(), others.list().stream()).toList();
  }

  private static void addReady(
      Conditions conditions, ObservedState observed, Optional<Problem> unready, long alive) {
    if (observed.isUndecided() && specProblem(observed).isEmpty()) {
      conditions.keepPrevious(Conditions.READY);
    } else {
      var reason = unready.map(Problem::reason).orElse("MostAgentsAlive");
      var message = unready.map(Problem::message).orElse(aliveText(observed, alive));
      conditions.set(Conditions.READY, unready.isEmpty(), reason, message);
    }
  }

  private static long countAlive(ObservedState observed, MemberList memberList) {
    var nodes = observed.nodeNames();
    return nodes.size()
        - observed.agents().unsettled().stream()
            .filter(nodes::contains)
            .map(memberList::get)
            .filter(
                member -> member.filter(it -> it.status() == ObservedMemberStatus.ALIVE).isEmpty())
            .count();
  }

  private static String aliveText(ObservedState observed, long alive) {
    return "%d of %d agents are alive in the cluster".formatted(alive, observed.nodes().size());
  }

  private static Optional<Problem> whyNotReady(ObservedState observed, long alive) {
    int desired = observed.nodes().size();
    if (desired == 0) {
      return Optional.of(Problem.temporary("NoNodes", "no node matches spec.nodeSelector"));
    }
    if (observed.view().isUnknown()) {
      var silence =
          Problem.temporary(NoReachableAgentException.REASON, noAnswer(observed, desired));
      return Optional.of(objectProblem(observed).orElse(silence));
    }
    var message = aliveText(observed, alive) + ", and a majority is needed";
    return alive * 2 > desired
        ? Optional.empty()
        : Optional.of(Problem.temporary("TooFewAgentsAlive", message));
  }

  /** Why no agent can run with this spec. */
  private static Optional<Problem> specProblem(ObservedState observed) {
    return observed.credentials().problem().or(observed::portConflict);
  }

  /** Why an object that the agents need cannot be written. */
  private static Optional<Problem> objectProblem(ObservedState observed) {
    return observed.conflictingObjects().stream()
        .findFirst()
        .map(DegradedReasons::nameConflict)
        .or(observed::rejectedWrite);
  }

  private static String noAnswer(ObservedState observed, int desired) {
    var first =
        observed.reports().silent().stream()
            .findFirst()
            .map(
                report ->
                    ", such as "
                        + report.agent().name()
                        + ": "
                        + DegradedReasons.problemWithHint(report))
            .orElse(", because none of their pods has an address yet");
    return "none of %d agents answers the operator%s".formatted(desired, first);
  }

  private static void addReconciling(
      Conditions conditions, ObservedState observed, Optional<Problem> leftToDo) {
    if (observed.cluster().getSpec().suspend()) {
      conditions.setReconciled(
          "Suspended", "spec.suspend is true, so the operator makes no changes");
    } else if (observed.isUndecided() && !observed.isSpecNew()) {
      conditions.keepPrevious(Conditions.RECONCILING);
    } else {
      leftToDo.ifPresentOrElse(
          conditions::setUnfinished,
          () -> conditions.setReconciled("UpToDate", "the cluster matches its spec"));
    }
  }

  /** The first step that remains before the cluster matches its spec. */
  private static Optional<Problem> whatIsLeftToDo(
      ObservedState observed, AgentPlan plan, KeyringPlanExecutor.Plans keys) {
    var specProblem = specProblem(observed);
    if (specProblem.isPresent()) {
      return specProblem;
    }
    if (observed.isSpecNew()) {
      return Optional.of(Problem.temporary("Applying", "the new spec is being applied"));
    }
    var objectProblem = objectProblem(observed);
    if (objectProblem.isPresent()) {
      return objectProblem;
    }
    var rollout = plan.rollout();
    if (!observed.template().seenByController()) {
      return Optional.of(Problem.temporary("RollingOut", "waiting for the DaemonSet controller"));
    }
    if (!rollout.isComplete()) {
      return Optional.of(
          rollout.isOverdue(observed)
              ? Problem.permanent("UpdateStalled", rollout.progress())
              : Problem.temporary("RollingOut", rollout.progress()));
    }
    if (plan.hasJoins()) {
      return Optional.of(Problem.temporary("Joining", "agents are joining the cluster"));
    }
    if (plan.hasTagChanges()) {
      return Optional.of(Problem.temporary("ChangingTags", "the agents' tags are being updated"));
    }
    return KeyStatusFactory.requestedChange(observed, keys);
  }

  private static void addConverged(Conditions conditions, ObservedState observed, AgentPlan plan) {
    var view = observed.view();
    var voters = view.voters().size();
    if (observed.isUndecided()) {
      conditions.keepPrevious(CONVERGED);
    } else if (view.isUnknown()) {
      conditions.setUnknown(
          CONVERGED, NoReachableAgentException.REASON, "no agent reports its view of the cluster");
    } else if (!observed.disputed().isEmpty()) {
      conditions.setFalse(
          CONVERGED,
          "ViewsDiffer",
          "the %d sampled agents disagree about %s"
              .formatted(voters, Listing.ofFirst(MAX_LISTED, observed.disputed(), ", ")));
    } else if (plan.hasJoins()) {
      conditions.setFalse(CONVERGED, "MembersMissing", missingMembers(observed, plan));
    } else if (!view.disputed().isEmpty()) {
      // A change is still propagating. Writing each intermediate state would only delay the final
      // one.
      conditions.keepPrevious(CONVERGED);
    } else {
      conditions.setTrue(
          CONVERGED,
          "Converged",
          voters == 1
              ? "the only sampled agent sees the whole cluster"
              : "the %d sampled agents see the same cluster".formatted(voters));
    }
  }

  private static String missingMembers(ObservedState observed, AgentPlan plan) {
    var seeds = plan.missingSeeds(observed);
    return seeds.isEmpty()
        ? "not all agents are in one cluster"
        : "these entries of spec.seeds.additional are not in the cluster: %s"
            .formatted(Listing.ofFirst(MAX_LISTED, seeds, ", "));
  }

  /** Adds the condition Degraded, with the reason of the first problem. */
  public static void addDegraded(Conditions conditions, List<Problem> problems) {
    if (problems.isEmpty()) {
      conditions.setFalse(DEGRADED, "AsExpected", "no problems were found");
    } else {
      conditions.setTrue(
          DEGRADED,
          problems.getFirst().reason(),
          Listing.ofFirst(MAX_LISTED, problems.stream().map(Problem::message).toList(), "; "));
    }
  }
}
