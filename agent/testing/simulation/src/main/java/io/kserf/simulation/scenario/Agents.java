package io.kserf.simulation.scenario;

import io.kserf.simulation.VirtualHost;
import io.kserf.simulation.cluster.SerfProcess;
import io.kserf.simulation.cluster.VirtualCluster;
import io.kserf.swim.SwimException;
import io.kserf.swim.membership.JoinTarget;
import io.kserf.swim.runtime.CompletionHandler;
import java.time.Duration;
import java.util.List;

/**
 * Starts members the way the operator's agents start: they join all seeds, retry if no seed answers
 * or if they are still alone, and keep looking for missing seeds.
 */
final class Agents {
  /** The retry interval that the operator sets. */
  private static final Duration RETRY_INTERVAL = Duration.ofSeconds(5);

  private Agents() {}

  /** Starts a member, which joins the seeds that answer. */
  static void start(
      VirtualCluster cluster,
      VirtualHost<SerfProcess> host,
      List<? extends VirtualHost<SerfProcess>> seeds) {
    host.start();
    var targets = seeds.stream().map(seed -> new JoinTarget("", seed.address())).toList();
    join(cluster, host, host.process(), targets);
  }

  private static void join(
      VirtualCluster cluster,
      VirtualHost<SerfProcess> host,
      SerfProcess process,
      List<JoinTarget> targets) {
    if (!host.isRunning() || host.process() != process) {
      return;
    }
    process
        .serf()
        .join(
            targets,
            true,
            new CompletionHandler<>() {
              @Override
              public void succeeded(Integer contacts) {
                if (process.serf().members().size() > 1) {
                  process.serf().setSeeds(found -> found.accept(targets), true);
                } else {
                  retry();
                }
              }

              @Override
              public void failed(SwimException cause) {
                retry();
              }

              private void retry() {
                cluster
                    .time()
                    .after(RETRY_INTERVAL.toNanos(), () -> join(cluster, host, process, targets));
              }
            });
  }
}
