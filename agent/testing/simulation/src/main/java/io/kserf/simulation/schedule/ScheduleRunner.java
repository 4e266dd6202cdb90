package io.kserf.simulation.schedule;

import io.kserf.simulation.NetworkConditions;
import io.kserf.simulation.VirtualHost;
import io.kserf.simulation.cluster.ObservedStatuses;
import io.kserf.simulation.cluster.OracleViolatedException;
import io.kserf.simulation.cluster.SerfProcess;
import io.kserf.simulation.cluster.VirtualCluster;
import io.kserf.swim.membership.JoinTarget;
import java.time.Duration;
import java.util.List;

/**
 * Runs a schedule: forms the cluster, applies the steps, removes all faults, and checks that the
 * views converge within two push/pull periods. Oracles check the whole run.
 */
public final class ScheduleRunner {
  static final String CONVERGENCE_RULE =
      "views converge within two push/pull periods after the heal";
  private static final Duration FORMING_TIMEOUT = Duration.ofMinutes(10);
  private static final int SEEDS = 3;

  /** Clusters of this size or larger do not compress messages, which saves time. */
  private static final int LARGE = 100;

  /** Clusters of this size or larger start already established. */
  private static final int VERY_LARGE = 500;

  private final FaultSchedule schedule;
  private final VirtualCluster cluster;

  private ScheduleRunner(FaultSchedule schedule) {
    this.schedule = schedule;
    byte[][] keys = schedule.encrypted() ? new byte[][] {ScheduleKeys.key(0)} : new byte[0][];
    this.cluster =
        new VirtualCluster(
            schedule.seed(),
            schedule.nodes(),
            lan -> lan.withWireOptions(lan.wireOptions().withCompression(schedule.nodes() < LARGE)),
            keys);
    cluster.forgetEvents();
    cluster.keepSnapshots();
  }

  /**
   * Runs the schedule, and returns the time from the end of all faults until the views converged.
   *
   * @throws OracleViolatedException if an invariant is violated
   */
  public static Duration run(FaultSchedule schedule) {
    return new ScheduleRunner(schedule).run();
  }

  private void form() {
    if (schedule.nodes() >= VERY_LARGE) {
      cluster.settle();
      return;
    }
    for (var host : cluster.hosts()) {
      startIfStopped(cluster, host);
      cluster.run(Duration.ofMillis(5));
    }
    if (!cluster.runUntilViewsAgree(FORMING_TIMEOUT)) {
      throw new OracleViolatedException(
          "clusters form", "the views did not converge within " + FORMING_TIMEOUT);
    }
  }

  private Duration run() {
    form();
    long begin = cluster.time().nowNanos();
    for (Step step : schedule.steps()) {
      long due = begin + Duration.ofMillis(step.atMillis()).toNanos();
      cluster.run(Duration.ofNanos(due - cluster.time().nowNanos()));
      step.action().apply(cluster, step.arguments());
    }
    return healAndCheck();
  }

  private Duration healAndCheck() {
    cluster.network().heal();
    cluster.network().setConditions(NetworkConditions.lan());
    for (var host : cluster.hosts()) {
      host.setLag(Duration.ZERO);
      startIfStopped(cluster, host);
    }
    long healedAt = cluster.time().nowNanos();
    Duration limit = cluster.longestPushPullPeriod().multipliedBy(2);
    if (!cluster.runUntilViewsAgree(limit)) {
      throw new OracleViolatedException(CONVERGENCE_RULE, disagreement());
    }
    var converged = Duration.ofNanos(cluster.time().nowNanos() - healedAt);
    if (schedule.steps().stream().anyMatch(step -> step.action() == FaultAction.ATTACK)) {
      new RecoveryCheck(cluster).check();
    }
    return converged;
  }

  private String disagreement() {
    for (int i = 0; i < schedule.nodes(); i++) {
      for (int j = 0; j < schedule.nodes(); j++) {
        if (cluster.views().of(i, j) != ObservedStatuses.Status.ALIVE) {
          return "n%d is %s for n%d".formatted(j, cluster.views().of(i, j), i);
        }
      }
    }
    return "a member sees a stopped member as alive";
  }

  static void startIfStopped(VirtualCluster cluster, VirtualHost<SerfProcess> host) {
    if (host.isRunning()) {
      return;
    }
    List<JoinTarget> seeds =
        cluster.hosts().subList(0, Math.min(SEEDS, cluster.hosts().size())).stream()
            .map(seed -> new JoinTarget("", seed.address()))
            .toList();
    host.start();
    host.process().serf().setSeeds(found -> found.accept(seeds), true);
  }
}
