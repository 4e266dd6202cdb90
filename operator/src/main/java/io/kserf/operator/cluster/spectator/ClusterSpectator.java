package io.kserf.operator.cluster.spectator;

import io.kserf.api.v1alpha1.members.ObservedMemberStatus;
import io.kserf.operator.agents.RepeatedWork;
import io.kserf.operator.agents.membership.ClusterView;
import io.kserf.operator.common.agents.AgentView;
import io.kserf.operator.common.agents.MemberObservation;
import io.kserf.serf.MemberStatus;
import io.kserf.serf.SerfException;
import io.kserf.serf.SerfMember;
import io.kserf.spectator.Spectator;
import io.kserf.spectator.SpectatorConfig;
import io.kserf.spectator.ViewCollector;
import io.kserf.spectator.ViewComparison;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Follows one cluster. Thread-safe. */
public final class ClusterSpectator implements AutoCloseable {
  /** Comparisons are rare, because each one fetches the full state of every member. */
  private static final Duration COMPARISON_INTERVAL = Duration.ofMinutes(5);

  private final Spectator spectator;
  private final Thread comparisons;
  private volatile Optional<ViewComparison> comparison = Optional.empty();

  /**
   * @param onChange called after each change of a member
   */
  ClusterSpectator(SpectatorConfig config, Runnable onChange) {
    spectator = Spectator.startInBackground(config);
    var _ = spectator.watchMembers().subscribe(_ -> onChange.run());
    var collector = new ViewCollector(config);
    comparisons = RepeatedWork.thread("kserf-comparison", () -> compare(collector));
    comparisons.start();
  }

  private void compare(ViewCollector collector) throws InterruptedException {
    try {
      comparison = Optional.of(collector.compare());
    } catch (SerfException e) {
      // No member answers. The spectator reports the cause.
    }
    Thread.sleep(COMPARISON_INTERVAL);
  }

  /** The last known state of the cluster. It is unknown until a member has answered. */
  public ClusterView view() {
    var members =
        spectator.members().stream()
            .filter(member -> member.status() != MemberStatus.NONE)
            .map(ClusterSpectator::observation)
            .toList();
    // The spectator's view has an empty agent name, which no member can have.
    return ClusterView.merge(members.isEmpty() ? List.of() : List.of(AgentView.of("", members)));
  }

  /** Why no member answers. Empty if a member answers, or if the seeds have not been tried yet. */
  public Optional<String> outage() {
    return spectator.outage().map(Throwable::getMessage);
  }

  /**
   * The latest comparison of the members' views, which may be a few minutes old. Empty until the
   * first one has finished.
   */
  public Optional<ViewComparison> comparison() {
    return comparison;
  }

  @Override
  public void close() {
    comparisons.interrupt();
    spectator.close();
  }

  private static MemberObservation observation(SerfMember member) {
    var status = ObservedMemberStatus.valueOf(member.status().name());
    return new MemberObservation(
        member.name(), member.address().toString(), status, null, member.tags());
  }
}
