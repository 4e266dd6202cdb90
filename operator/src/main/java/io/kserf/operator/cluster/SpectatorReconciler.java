package io.kserf.operator.cluster;

import static io.kserf.operator.cluster.status.ClusterStatusFactory.CONVERGED;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import io.kserf.api.v1alpha1.cluster.SerfCluster;
import io.kserf.api.v1alpha1.cluster.SerfClusterStatus;
import io.kserf.api.v1alpha1.cluster.Spectate;
import io.kserf.operator.agents.membership.ClusterView;
import io.kserf.operator.cluster.encryption.UserKeyring;
import io.kserf.operator.cluster.members.MemberList;
import io.kserf.operator.cluster.members.MemberSliceStore;
import io.kserf.operator.cluster.members.NodeMetadata;
import io.kserf.operator.cluster.spectator.ClusterSpectator;
import io.kserf.operator.cluster.spectator.SpectatorEventSource;
import io.kserf.operator.cluster.status.ClusterStatusFactory;
import io.kserf.operator.cluster.status.DegradedReasons;
import io.kserf.operator.cluster.status.StatusWriter;
import io.kserf.operator.common.resources.Conditions;
import io.kserf.operator.common.resources.Problem;
import io.kserf.operator.common.resources.ProblemException;
import io.kserf.operator.kubernetes.watches.EventSources;
import io.kserf.spectator.ViewComparison;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * Reports the members of a SerfCluster with {@code spec.spectate} in its status and slices. Such a
 * SerfCluster has no agents and owns no other objects. If no member answers, the last known state
 * is kept.
 */
final class SpectatorReconciler {
  /**
   * No event signals that members have stopped or resumed answering, so the cluster is rechecked
   * periodically.
   */
  private static final Duration RECHECK_INTERVAL = Duration.ofSeconds(5);

  private static final NodeMetadata NO_NODES = NodeMetadata.of(Set.of());

  private final SpectatorEventSource spectators = new SpectatorEventSource();
  private final StatusWriter statusWriter;
  private final Clock clock;

  SpectatorReconciler(StatusWriter statusWriter, Clock clock) {
    this.statusWriter = statusWriter;
    this.clock = clock;
  }

  EventSource<?, SerfCluster> eventSource() {
    return spectators;
  }

  UpdateControl<SerfCluster> reconcile(
      SerfCluster cluster,
      Spectate external,
      MemberSliceStore slices,
      Context<SerfCluster> context) {
    var keyringProblem = follow(cluster, external, context.getClient());
    if (EventSources.isDeleted(cluster, context)) {
      spectators.onResourceDeleted(cluster);
      return UpdateControl.noUpdate();
    }
    var spectator = context.getSecondaryResource(ClusterSpectator.class);
    var view = spectator.map(ClusterSpectator::view).orElseGet(ClusterView::unknown);
    var outage =
        spectator
            .flatMap(ClusterSpectator::outage)
            .map(why -> Problem.temporary("NoMemberAnswers", why));
    var problem = keyringProblem.or(() -> outage);
    if (view.isUnknown() && problem.isEmpty()) {
      // The first member has not answered yet.
      return UpdateControl.<SerfCluster>noUpdate().rescheduleAfter(RECHECK_INTERVAL);
    }
    var now = clock.instant().truncatedTo(ChronoUnit.SECONDS);
    var memberList = slices.read(context).merge(view, NO_NODES, now);
    boolean isAnswering = !view.isUnknown() && outage.isEmpty();
    var comparison = spectator.flatMap(ClusterSpectator::comparison);
    var status = status(cluster, memberList, isAnswering, comparison, problem, now);
    return statusWriter.write(cluster, slices, memberList, status, RECHECK_INTERVAL, context);
  }

  /** Starts or updates the spectator, and returns the problem with its keys, if there is one. */
  private Optional<Problem> follow(
      SerfCluster cluster, Spectate external, KubernetesClient client) {
    try {
      var keyring =
          Optional.ofNullable(external.secretRef())
              .map(ref -> UserKeyring.read(cluster, "spec.spectate.secretRef", ref, client));
      spectators.follow(cluster, external, keyring);
      return Optional.empty();
    } catch (ProblemException e) {
      // A running spectator keeps its keys, which may still be valid.
      return Optional.of(e.problem());
    }
  }

  private static SerfClusterStatus status(
      SerfCluster cluster,
      MemberList memberList,
      boolean isAnswering,
      Optional<ViewComparison> comparison,
      Optional<Problem> problem,
      Instant now) {
    var previous = Objects.requireNonNullElse(cluster.getStatus(), SerfClusterStatus.empty());
    var generation = cluster.getMetadata().getGeneration();
    var conditions = new Conditions(previous.conditions(), generation, now);
    if (isAnswering) {
      conditions.setReady(
          "MembersAnswer",
          "%d of %d members are alive".formatted(memberList.alive(), memberList.size()));
    } else {
      conditions.setNotReady(problem.orElseThrow());
    }
    if (comparison.orElse(null) instanceof ViewComparison views) {
      var reason = views.isUnanimous() ? "Converged" : "ViewsDiffer";
      conditions.set(CONVERGED, views.isUnanimous(), reason, String.join("; ", views.lines()));
    } else {
      conditions.setUnknown(CONVERGED, "NotCompared", "the members have not been compared yet");
    }
    var degraded = problem.or(() -> DegradedReasons.failedExternalMembers(memberList));
    ClusterStatusFactory.addDegraded(conditions, degraded.stream().toList());
    return ClusterStatusFactory.builder(memberList, conditions.list())
        .observedGeneration(generation)
        .build();
  }
}
